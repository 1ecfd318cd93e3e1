package com.cellarbook.repaired.plain

import java.net.URI
import java.net.http.HttpClient
import java.net.http.HttpRequest
import java.net.http.HttpResponse
import java.time.Duration
import java.util.Properties
import org.apache.kafka.clients.consumer.ConsumerConfig
import org.apache.kafka.clients.consumer.ConsumerRecord
import org.apache.kafka.clients.consumer.KafkaConsumer
import org.apache.kafka.clients.producer.KafkaProducer
import org.apache.kafka.clients.producer.ProducerConfig
import org.apache.kafka.clients.producer.ProducerRecord
import org.apache.kafka.common.serialization.StringDeserializer
import org.apache.kafka.common.serialization.StringSerializer

/** Charges each booked tasting and confirms it, in one transaction per poll. */
class TastingRelay(private val brokers: String = "localhost:9092") {
    private val http = HttpClient.newHttpClient()

    fun run() {
        consumer().use { consumer ->
            producer().use { producer ->
                producer.initTransactions()
                consumer.subscribe(listOf(BOOKED))
                while (true) {
                    val bookings = consumer.poll(Duration.ofSeconds(1))
                    if (bookings.isEmpty) continue
                    producer.beginTransaction()
                    for (booking in bookings) {
                        charge(booking)
                        producer.send(ProducerRecord(CONFIRMED, booking.key(), booking.value()))
                    }
                    producer.sendOffsetsToTransaction(bookings.nextOffsets(), consumer.groupMetadata())
                    producer.commitTransaction()
                }
            }
        }
    }

    private fun charge(booking: ConsumerRecord<String, String>) {
        val request = HttpRequest.newBuilder(URI.create("https://payments.example.com/charges"))
            .header("Idempotency-Key", "${booking.topic()}-${booking.partition()}-${booking.offset()}")
            .POST(HttpRequest.BodyPublishers.ofString(booking.value()))
            .build()
        val response = http.send(request, HttpResponse.BodyHandlers.discarding())
        check(response.statusCode() == 200) { "The charge for ${booking.key()} failed" }
    }

    private fun consumer(): KafkaConsumer<String, String> {
        val settings = mapOf(
            ConsumerConfig.BOOTSTRAP_SERVERS_CONFIG to brokers,
            ConsumerConfig.GROUP_ID_CONFIG to "tasting-relay-v2",
            ConsumerConfig.AUTO_OFFSET_RESET_CONFIG to "earliest",
            ConsumerConfig.ENABLE_AUTO_COMMIT_CONFIG to false,
            ConsumerConfig.ISOLATION_LEVEL_CONFIG to "read_committed",
        )
        return KafkaConsumer(settings, StringDeserializer(), StringDeserializer())
    }

    private fun producer(): KafkaProducer<String, String> {
        val settings = Properties().apply {
            put(ProducerConfig.BOOTSTRAP_SERVERS_CONFIG, brokers)
            put(ProducerConfig.TRANSACTIONAL_ID_CONFIG, "tasting-relay-${System.getenv("HOSTNAME")}")
        }
        return KafkaProducer(settings, StringSerializer(), StringSerializer())
    }

    companion object {
        const val BOOKED = "tastings-booked-v2"
        const val CONFIRMED = "tastings-confirmed-v2"
    }
}

fun main() = TastingRelay().run()
