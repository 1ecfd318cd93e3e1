package com.cellarbook.plain

import org.apache.kafka.clients.consumer.KafkaConsumer
import org.apache.kafka.clients.producer.KafkaProducer
import org.apache.kafka.common.serialization.StringDeserializer
import org.apache.kafka.common.serialization.StringSerializer

private val cluster = mapOf("bootstrap.servers" to "localhost:9092")

fun consumerOf(group: String, autoCommit: Boolean = false): KafkaConsumer<String, String> {
    val settings = cluster + mapOf(
        "group.id" to group,
        "auto.offset.reset" to "earliest",
        "enable.auto.commit" to autoCommit,
    )
    return KafkaConsumer(settings, StringDeserializer(), StringDeserializer())
}

fun newProducer(): KafkaProducer<String, String> = KafkaProducer(cluster, StringSerializer(), StringSerializer())
