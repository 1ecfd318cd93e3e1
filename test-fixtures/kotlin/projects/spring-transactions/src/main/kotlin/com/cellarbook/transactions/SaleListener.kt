package com.cellarbook.transactions

import org.apache.kafka.clients.consumer.ConsumerRecord
import org.springframework.kafka.annotation.KafkaListener
import org.springframework.kafka.core.KafkaTemplate
import org.springframework.stereotype.Component
import org.springframework.web.client.RestTemplate
import org.springframework.web.client.postForObject

/** Charges the buyer of each sold lot, and publishes the receipt. */
@Component
class SaleListener(private val kafka: KafkaTemplate<String, String>) {
    private val payments = RestTemplate()

    @KafkaListener(topics = ["lots-sold"], groupId = "auction")
    fun onSale(sale: ConsumerRecord<String, String>) {
        val receipt = payments.postForObject<String>(CHARGES, sale.value()) // expect: external-effect-in-transaction
        kafka.send("lots-paid", sale.key(), receipt)
    }

    private companion object {
        const val CHARGES = "https://payments.example.com/charges"
    }
}
