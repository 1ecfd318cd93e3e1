package com.cellarbook.listeners

import org.apache.kafka.clients.consumer.ConsumerRecord
import org.springframework.kafka.annotation.KafkaListener
import org.springframework.kafka.core.KafkaTemplate
import org.springframework.stereotype.Component

@Component
class CrateListener(private val kafka: KafkaTemplate<String, String>) {
    @KafkaListener(topics = ["members-billed"], groupId = "crates")
    fun onBill(bill: ConsumerRecord<String, String>) {
        val plan = bill.value()?.trim() ?: return
        kafka.send("crates-ordered", bill.key(), plan) // expect: unchecked-send
    }
}
