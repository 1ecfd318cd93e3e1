// verdict: Orders.on at-most-once
// Spring logs the failure of a suspending listener, as of one that returns a future, and acknowledges the record.
package idioms.suspendinglistener

import kotlinx.coroutines.delay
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
    open suspend fun on(record: ConsumerRecord<String, String>) { // expect: failure-skipped-then-committed
        delay(10)
        jdbc.update("UPDATE orders SET state = ? WHERE id = ?", record.value(), record.key())
    }
}
