package com.cellarbook.repaired.transactions

import org.apache.kafka.clients.consumer.ConsumerRecord
import org.springframework.http.HttpEntity
import org.springframework.http.HttpHeaders
import org.springframework.kafka.annotation.KafkaListener
import org.springframework.kafka.core.KafkaTemplate
import org.springframework.stereotype.Component
import org.springframework.web.client.RestTemplate
import org.springframework.web.client.postForObject

/** Charges the buyer of each sold lot, and publishes the receipt. */
@Component
class SaleListener(private val kafka: KafkaTemplate<String, String>) {
    private val payments = RestTemplate()

    @KafkaListener(topics = ["lots-sold-v2"], groupId = "auction-v2")
    fun onSale(sale: ConsumerRecord<String, String>) {
        val headers = HttpHeaders().apply {
            set("Idempotency-Key", "${sale.topic()}-${sale.partition()}-${sale.offset()}")
        }
        val receipt = payments.postForObject<String>(CHARGES, HttpEntity(sale.value(), headers))
        kafka.send("lots-paid-v2", sale.key(), receipt)
    }

    private companion object {
        const val CHARGES = "https://payments.example.com/charges"
    }
}
