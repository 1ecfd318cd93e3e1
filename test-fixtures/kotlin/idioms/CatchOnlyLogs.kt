// verdict: Orders.on at-most-once
package idioms.catchonlylogs

import org.apache.kafka.clients.consumer.ConsumerRecord
import org.slf4j.LoggerFactory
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
        try {
            jdbc.update("UPDATE orders SET state = ? WHERE id = ?", record.value(), record.key())
        } catch (e: Exception) { // expect: failure-skipped-then-committed
            log.warn("Order ${record.key()} was not stored", e)
        }
    }

    companion object {
        private val log = LoggerFactory.getLogger(Orders::class.java)
    }
}
