// verdict: Orders.on effectively-once
package idioms.runblockingwaits

import kotlinx.coroutines.Dispatchers
import kotlinx.coroutines.delay
import kotlinx.coroutines.runBlocking
import kotlinx.coroutines.withContext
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
    open fun on(record: ConsumerRecord<String, String>): Unit = runBlocking {
        store(record)
    }

    private suspend fun store(record: ConsumerRecord<String, String>) {
        delay(10)
        withContext(Dispatchers.IO) {
            jdbc.update("UPDATE orders SET state = ? WHERE id = ?", record.value(), record.key())
        }
        delay(10)
    }
}
