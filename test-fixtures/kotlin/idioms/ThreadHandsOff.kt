// verdict: Orders.on at-most-once
package idioms.threadhandsoff

import kotlin.concurrent.thread
import org.apache.kafka.clients.consumer.ConsumerRecord
import org.springframework.boot.autoconfigure.SpringBootApplication
import org.springframework.jdbc.core.JdbcTemplate
import org.springframework.kafka.annotation.KafkaListener
import org.springframework.stereotype.Component

@SpringBootApplication
open class App

@Component
open class Orders(private val jdbc: JdbcTemplate) {
    @KafkaListener(topics = ["orders"])
    open fun on(record: ConsumerRecord<String, String>) {
        thread { // expect: auto-commit-with-async-processing
            jdbc.update("UPDATE orders SET state = ? WHERE id = ?", record.value(), record.key())
        }
    }
}
