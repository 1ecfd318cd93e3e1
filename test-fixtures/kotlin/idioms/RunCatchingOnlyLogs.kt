// verdict: Orders.on at-most-once
package idioms.runcatchingonlylogs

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
        runCatching { // expect: failure-skipped-then-committed
            jdbc.update("UPDATE orders SET state = ? WHERE id = ?", record.value(), record.key())
        }.onSuccess {
            log.debug("Stored")
        }.onFailure {
            log.warn("Not stored", it)
        }
    }

    companion object {
        private val log = LoggerFactory.getLogger(Orders::class.java)
    }
}
