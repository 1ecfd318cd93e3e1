// verdict: Relay.run exactly-once
package idioms.transactionallooprepaired

import java.time.Duration
import org.apache.kafka.clients.consumer.KafkaConsumer
import org.apache.kafka.clients.consumer.OffsetAndMetadata
import org.apache.kafka.clients.producer.KafkaProducer
import org.apache.kafka.clients.producer.ProducerRecord
import org.apache.kafka.common.TopicPartition
import org.apache.kafka.common.serialization.StringDeserializer
import org.apache.kafka.common.serialization.StringSerializer

data class Settings(val instance: String, val isolation: String = "read_committed", val autoCommit: Boolean = false)

class Relay(private val settings: Settings) {
    private val consumer = KafkaConsumer(
        mutableMapOf<String, Any>("bootstrap.servers" to "kafka:9092", "group.id" to "relay").also {
            it["enable.auto.commit"] = settings.autoCommit
            it += "isolation.level" to settings.isolation
        },
        StringDeserializer(),
        StringDeserializer(),
    )
    private val producer = KafkaProducer(
        buildMap<String, Any> {
            put("bootstrap.servers", "kafka:9092")
            put("transactional.id", "relay-${settings.instance}")
        },
        StringSerializer(),
        StringSerializer(),
    )

    fun run(): Unit = producer.use {
        producer.initTransactions()
        consumer.subscribe(setOf("orders"))
        while (true) {
            val records = consumer.poll(Duration.ofSeconds(1))
            producer.beginTransaction()
            val offsets = mutableMapOf<TopicPartition, OffsetAndMetadata>()
            for (record in records) {
                producer.send(ProducerRecord("invoices", record.key(), record.value().trim().uppercase()))
                offsets[TopicPartition(record.topic(), record.partition())] = OffsetAndMetadata(record.offset() + 1)
            }
            producer.sendOffsetsToTransaction(offsets, consumer.groupMetadata())
            producer.commitTransaction()
        }
    }
}

fun main() = Relay(Settings(instance = System.getenv("HOSTNAME") ?: error("No host name"))).run()
