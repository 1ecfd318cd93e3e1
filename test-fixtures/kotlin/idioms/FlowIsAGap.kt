// verdict: Relay.records unknown
package idioms.flowisagap

import java.time.Duration
import org.apache.kafka.clients.consumer.KafkaConsumer
import org.apache.kafka.common.serialization.StringDeserializer
import kotlinx.coroutines.flow.buffer
import kotlinx.coroutines.flow.flow

class Relay {
    private val consumer = KafkaConsumer(mapOf<String, Any>("bootstrap.servers" to "kafka:9092", "group.id" to "relay"), StringDeserializer(), StringDeserializer())

    fun records() = flow {
        consumer.subscribe(listOf("orders"))
        while (true) {
            consumer.poll(Duration.ofSeconds(1)).forEach { emit(it.value()) } // gap
        }
    }.buffer()
}
