// verdict: Orders.on at-most-once
package idioms.resultofahelperisignored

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
        store(record).onFailure { println(it) }
    }

    private fun store(record: ConsumerRecord<String, String>): Result<Int> =
        runCatching { // expect: failure-skipped-then-committed
            jdbc.update("UPDATE orders SET state = ? WHERE id = ?", record.value(), record.key())
        }
}
