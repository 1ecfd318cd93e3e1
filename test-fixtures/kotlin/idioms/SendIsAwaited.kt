// verdict: Orders.on at-least-once
package idioms.sendisawaited

import kotlinx.coroutines.future.await
import kotlinx.coroutines.runBlocking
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
        runBlocking { kafka.send("invoices", record.key(), record.value()).await() }
    }
}
