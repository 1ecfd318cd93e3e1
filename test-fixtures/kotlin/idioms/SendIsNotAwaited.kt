// verdict: Orders.on none
package idioms.sendisnotawaited

import org.apache.kafka.clients.consumer.ConsumerRecord
import org.springframework.boot.autoconfigure.SpringBootApplication
import org.springframework.kafka.annotation.KafkaListener
import org.springframework.kafka.core.KafkaTemplate
import org.springframework.stereotype.Component

@SpringBootApplication
open class App

@Component
open class Orders(private val kafka: KafkaTemplate<String, String>) {
    @KafkaListener(topics = ["orders"])
    open fun on(record: ConsumerRecord<String, String>) {
        record.value()?.let { forward(it, key = record.key()) }
    }

    private fun forward(value: String, topic: String = "invoices", key: String? = null) {
        kafka.send(topic, key ?: value, value) // expect: unchecked-send
    }
}
