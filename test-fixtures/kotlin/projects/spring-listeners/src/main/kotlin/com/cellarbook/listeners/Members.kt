package com.cellarbook.listeners

import org.springframework.jdbc.core.JdbcTemplate
import org.springframework.stereotype.Repository

@Repository
class Members(private val jdbc: JdbcTemplate) {
    fun changeAddress(member: String, address: String) {
        jdbc.update("UPDATE member SET address = ? WHERE id = ?", address, member)
    }

    fun changePlan(member: String, plan: String = "standard") {
        jdbc.update("UPDATE member SET plan = ? WHERE id = ?", plan, member)
    }
}
