// verdict: Orders.on effectively-once
package idioms.runblockingwaitsforitschildren

import kotlinx.coroutines.Dispatchers
import kotlinx.coroutines.launch
import kotlinx.coroutines.runBlocking
import org.apache.kafka.clients.consumer.ConsumerRecord
import org.springframework.boot.autoconfigure.SpringBootApplication
import org.springframework.jdbc.core.JdbcTemplate
import org.springframework.kafka.annotation.KafkaListener
import org.springframework.stereotype.Component

@SpringBootApplication
open class App

@Component
open class Orders(private val jdbc: JdbcTemplate) {
    @KafkaListener(topics = ["orders"], batch = "true")
    open fun on(records: List<ConsumerRecord<String, String>>) {
        runBlocking(Dispatchers.IO) {
            records.forEach { record ->
                launch { jdbc.update("UPDATE orders SET state = ? WHERE id = ?", record.value(), record.key()) }
            }
        }
    }
}
