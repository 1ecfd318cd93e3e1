// verdict: Orders.on none
package idioms.suppressedandpromised

import org.apache.kafka.clients.consumer.ConsumerRecord
import org.springframework.boot.autoconfigure.SpringBootApplication
import org.springframework.kafka.annotation.KafkaListener
import org.springframework.kafka.core.KafkaTemplate
import org.springframework.stereotype.Component

@SpringBootApplication
open class App

@Component
open class Orders(private val kafka: KafkaTemplate<String, String>) {
    // eoslint:guarantee[at-least-once]
    @KafkaListener(topics = ["orders"]) // expect: unmet-guarantee
    open fun on(record: ConsumerRecord<String, String>) {
        // eoslint:ignore[unchecked-send] The next record replaces this one.
        kafka.send(
            "invoices",
            record.value(),
        )
    }
}
