package com.cellarbook.repaired.listeners

import kotlinx.coroutines.future.await
import kotlinx.coroutines.runBlocking
import org.apache.kafka.clients.consumer.ConsumerRecord
import org.springframework.kafka.annotation.KafkaListener
import org.springframework.kafka.core.KafkaTemplate
import org.springframework.stereotype.Component

@Component
class CrateListener(private val kafka: KafkaTemplate<String, String>) {
    @KafkaListener(topics = ["members-billed-v2"], groupId = "crates-v2")
    fun onBill(bill: ConsumerRecord<String, String>) {
        val plan = bill.value()?.trim() ?: return
        runBlocking { kafka.send("crates-ordered-v2", bill.key(), plan).await() }
    }
}
