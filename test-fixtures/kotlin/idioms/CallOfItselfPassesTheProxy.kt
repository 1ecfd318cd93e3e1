// verdict: Orders.on at-most-once
package idioms.callofitselfpassestheproxy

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
        book(record.key() ?: return, record.value() ?: "0")
    }

    @Transactional
    open fun book(id: String, amount: String, account: String = "main") {
        if (jdbc.update("INSERT INTO inbox (id) VALUES (?) ON CONFLICT DO NOTHING", id) == 1) { // expect: duplicate-check-skips-work
            jdbc.update("UPDATE accounts SET balance = balance + ? WHERE id = ?", amount, account)
        }
    }
}
