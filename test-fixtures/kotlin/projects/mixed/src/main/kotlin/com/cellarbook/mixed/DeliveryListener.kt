package com.cellarbook.mixed

import org.springframework.kafka.annotation.KafkaListener
import org.springframework.stereotype.Component

@Component
class DeliveryListener(private val invoices: Invoices) {
    @KafkaListener(topics = ["crates-delivered"], groupId = "deliveries")
    fun onDelivery(delivery: String) = invoices.request(delivery)
}
