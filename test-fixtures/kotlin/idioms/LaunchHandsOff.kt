// verdict: Orders.on at-most-once
package idioms.launchhandsoff

import kotlinx.coroutines.CoroutineScope
import kotlinx.coroutines.Dispatchers
import kotlinx.coroutines.delay
import kotlinx.coroutines.launch
import org.apache.kafka.clients.consumer.ConsumerRecord
import org.springframework.boot.autoconfigure.SpringBootApplication
import org.springframework.jdbc.core.JdbcTemplate
import org.springframework.kafka.annotation.KafkaListener
import org.springframework.stereotype.Component

@SpringBootApplication
open class App

@Component
open class Orders(private val jdbc: JdbcTemplate) {
    private val scope = CoroutineScope(Dispatchers.IO)

    @KafkaListener(topics = ["orders"])
    open fun on(record: ConsumerRecord<String, String>) {
        scope.launch { // expect: auto-commit-with-async-processing
            delay(10)
            jdbc.update("UPDATE orders SET state = ? WHERE id = ?", record.value(), record.key())
        }
    }
}
