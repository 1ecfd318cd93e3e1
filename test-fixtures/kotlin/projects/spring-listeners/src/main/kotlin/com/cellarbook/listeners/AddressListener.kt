package com.cellarbook.listeners

import org.apache.kafka.clients.consumer.ConsumerRecord
import org.slf4j.LoggerFactory
import org.springframework.kafka.annotation.KafkaListener
import org.springframework.stereotype.Component

@Component
class AddressListener(private val members: Members) {
    private val log = LoggerFactory.getLogger(javaClass)

    @KafkaListener(topics = ["members-moved"], groupId = "addresses")
    fun onMove(move: ConsumerRecord<String, String>) {
        runCatching { members.changeAddress(move.key(), move.value()) } // expect: failure-skipped-then-committed
            .onFailure { log.warn("Cannot change the address of {}", move.key(), it) }
    }
}
