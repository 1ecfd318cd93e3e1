// verdict: Orders.on unknown
package idioms.unknownbuilderisagap

import kotlinx.coroutines.launch
import kotlinx.coroutines.runBlocking
import kotlinx.coroutines.supervisorScope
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
        runBlocking {
            supervisorScope { // gap
                launch { jdbc.update("UPDATE orders SET state = ? WHERE id = ?", record.value(), record.key()) }
            }
        }
    }
}
