// verdict: Orders.on at-most-once
package idioms.callofitselfwithelvis

import org.apache.kafka.clients.consumer.ConsumerRecord
import org.springframework.boot.autoconfigure.SpringBootApplication
import org.springframework.jdbc.core.JdbcTemplate
import org.springframework.kafka.annotation.KafkaListener
import org.springframework.stereotype.Component
import org.springframework.transaction.annotation.Transactional

@SpringBootApplication
open class App

@Component
open class Orders(private val jdbc: JdbcTemplate) {
    @KafkaListener(topics = ["orders"])
    open fun on(record: ConsumerRecord<String, String>) {
        book(record.key(), record.value() ?: "0")
    }

    @Transactional
    open fun book(id: String, amount: String) {
        if (jdbc.update("INSERT INTO inbox (id) VALUES (?) ON CONFLICT DO NOTHING", id) == 1) {
            jdbc.update("UPDATE accounts SET balance = balance + ? WHERE id = 1", amount)
        }
    }
}
