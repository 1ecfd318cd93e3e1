package com.cellarbook.mixed

import org.springframework.jdbc.core.JdbcTemplate
import org.springframework.stereotype.Repository

@Repository
class Stock(private val jdbc: JdbcTemplate) {
    fun removeBottle(wine: String) {
        jdbc.update("UPDATE stock SET bottles = bottles - 1 WHERE wine = ?", wine) // expect: external-effect-without-idempotency-key
    }
}
