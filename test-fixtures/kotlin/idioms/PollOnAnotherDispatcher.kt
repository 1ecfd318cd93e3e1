// verdict: PollOnAnotherDispatcher.main at-least-once
package idioms.pollonanotherdispatcher

import java.time.Duration
import kotlinx.coroutines.Dispatchers
import kotlinx.coroutines.isActive
import kotlinx.coroutines.runBlocking
import kotlinx.coroutines.withContext
import org.apache.kafka.clients.consumer.KafkaConsumer
import org.apache.kafka.clients.producer.KafkaProducer
import org.apache.kafka.clients.producer.ProducerRecord
import org.apache.kafka.common.serialization.StringDeserializer
import org.apache.kafka.common.serialization.StringSerializer

fun main() = runBlocking {
    val settings = mapOf<String, Any>("bootstrap.servers" to "kafka:9092")
    val consumer = KafkaConsumer(settings + mapOf("group.id" to "relay", "enable.auto.commit" to false), StringDeserializer(), StringDeserializer())
    val producer = KafkaProducer(settings, StringSerializer(), StringSerializer())
    consumer.subscribe(listOf("orders"))
    while (isActive) {
        val records = withContext(Dispatchers.IO) { consumer.poll(Duration.ofSeconds(1)) }
        for (chunk in records.sortedBy { it.timestamp() }.chunked(20)) {
            chunk.map { producer.send(ProducerRecord("invoices", it.value())) }.forEach { it.get() }
        }
        consumer.commitSync()
    }
}
