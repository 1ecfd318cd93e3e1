// verdict: Orders.on effectively-once
package idioms.awaitallwaits

import kotlinx.coroutines.CoroutineScope
import kotlinx.coroutines.Dispatchers
import kotlinx.coroutines.async
import kotlinx.coroutines.awaitAll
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
    private val scope = CoroutineScope(Dispatchers.IO)

    @KafkaListener(topics = ["orders"], batch = "true")
    open fun on(records: List<ConsumerRecord<String, String>>) {
        val writes = records.map { record ->
            scope.async { jdbc.update("UPDATE orders SET state = ? WHERE id = ?", record.value(), record.key()) }
        }
        runBlocking { writes.awaitAll() }
    }
}
