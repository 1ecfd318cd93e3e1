// verdict: Relay.run at-least-once
package idioms.loopinacoroutine

import java.time.Duration
import kotlin.coroutines.resume
import kotlin.coroutines.resumeWithException
import kotlinx.coroutines.coroutineScope
import kotlinx.coroutines.isActive
import kotlinx.coroutines.runBlocking
import kotlinx.coroutines.suspendCancellableCoroutine
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener
import org.apache.kafka.clients.consumer.KafkaConsumer
import org.apache.kafka.clients.producer.KafkaProducer
import org.apache.kafka.clients.producer.Producer
import org.apache.kafka.clients.producer.ProducerRecord
import org.apache.kafka.clients.producer.RecordMetadata
import org.apache.kafka.common.TopicPartition
import org.apache.kafka.common.serialization.StringDeserializer
import org.apache.kafka.common.serialization.StringSerializer

class Relay {
    private val consumer = KafkaConsumer(
        mapOf<String, Any>("bootstrap.servers" to "kafka:9092", "group.id" to "relay", "enable.auto.commit" to false),
        StringDeserializer(),
        StringDeserializer(),
    )
    private val producer = KafkaProducer(mapOf<String, Any>("bootstrap.servers" to "kafka:9092"), StringSerializer(), StringSerializer())

    suspend fun run() = coroutineScope {
        consumer.subscribe(
            listOf("orders"),
            object : ConsumerRebalanceListener {
                override fun onPartitionsRevoked(partitions: Collection<TopicPartition>) = producer.flush()

                override fun onPartitionsAssigned(partitions: Collection<TopicPartition>) = println(partitions.joinToString())
            },
        )
        try {
            while (isActive) {
                consumer.poll(Duration.ofSeconds(1))
                    .filter { !it.value().isNullOrBlank() }
                    .map { ProducerRecord("invoices", it.key(), it.value()) }
                    .forEach { producer.sendAndWait(it) }
                consumer.commitSync()
            }
        } finally {
            consumer.close()
        }
    }
}

suspend fun Producer<String, String>.sendAndWait(record: ProducerRecord<String, String>): RecordMetadata =
    suspendCancellableCoroutine { continuation ->
        send(record) { metadata, failure ->
            if (failure == null) continuation.resume(metadata) else continuation.resumeWithException(failure)
        }
    }

fun main() = runBlocking { Relay().run() }
