package com.cellarbook.repaired.transactions

import org.springframework.boot.autoconfigure.SpringBootApplication
import org.springframework.boot.runApplication

@SpringBootApplication
class AuctionApplication

fun main(args: Array<String>) {
    runApplication<AuctionApplication>(*args)
}
