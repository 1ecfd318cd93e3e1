// verdict: Relay.run none
package idioms.channelisaqueue

import java.time.Duration
import kotlinx.coroutines.Dispatchers
import kotlinx.coroutines.channels.Channel
import kotlinx.coroutines.isActive
import kotlinx.coroutines.launch
import kotlinx.coroutines.runBlocking
import org.apache.kafka.clients.consumer.ConsumerRecord
import org.apache.kafka.clients.consumer.KafkaConsumer
import org.apache.kafka.common.serialization.StringDeserializer

class Relay(private val jdbc: java.sql.Connection) {
    private val consumer = KafkaConsumer(mapOf<String, Any>("bootstrap.servers" to "kafka:9092", "group.id" to "relay"), StringDeserializer(), StringDeserializer())
    private val waiting = Channel<ConsumerRecord<String, String>>(100)

    fun run() = runBlocking {
        launch(Dispatchers.IO) {
            for (record in waiting) {
                jdbc.prepareStatement("UPDATE orders SET state = ?").apply { setString(1, record.value()) }.executeUpdate()
            }
        }
        consumer.subscribe(listOf("orders"))
        while (isActive) {
            consumer.poll(Duration.ofSeconds(1)).forEach { waiting.send(it) } // gap expect: commit-before-processing
        }
    }
}
