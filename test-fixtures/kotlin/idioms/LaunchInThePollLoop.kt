// verdict: Relay.run at-most-once
package idioms.launchinthepollloop

import java.time.Duration
import kotlinx.coroutines.Dispatchers
import kotlinx.coroutines.delay
import kotlinx.coroutines.isActive
import kotlinx.coroutines.launch
import kotlinx.coroutines.runBlocking
import org.apache.kafka.clients.consumer.ConsumerRecord
import org.apache.kafka.clients.consumer.KafkaConsumer
import org.apache.kafka.common.serialization.StringDeserializer

class Relay(private val jdbc: java.sql.Connection) {
    private val consumer = KafkaConsumer(mapOf<String, Any>("bootstrap.servers" to "kafka:9092", "group.id" to "relay", "enable.auto.commit" to false), StringDeserializer(), StringDeserializer())

    fun run() = runBlocking {
        consumer.subscribe(listOf("orders"))
        while (isActive) {
            for (record in consumer.poll(Duration.ofSeconds(1))) {
                launch(Dispatchers.IO) { store(record) } // expect: auto-commit-with-async-processing
            }
            consumer.commitSync()
        }
    }

    private suspend fun store(record: ConsumerRecord<String, String>) {
        repeat(3) { attempt ->
            try {
                jdbc.prepareStatement("UPDATE orders SET state = ?").apply { setString(1, record.value()) }.executeUpdate()
                return
            } catch (e: java.sql.SQLException) {
                if (attempt == 2) throw e
                delay(100)
            }
        }
    }
}
