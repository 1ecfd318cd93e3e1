// verdict: Orders.on effectively-once
package idioms.functionargument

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
        var rows = 0
        timed { rows = jdbc.update("UPDATE orders SET state = ? WHERE id = ?", record.value(), record.key()) }
        each(listOf(record), ::store)
        println(rows)
    }

    private fun store(record: ConsumerRecord<String, String>) {
        jdbc.update("UPDATE orders SET state = ? WHERE id = ?", record.value(), record.key())
    }

    private fun <T> each(items: List<T>, work: (T) -> Unit) = items.forEach(work)

    private fun timed(work: () -> Unit) {
        val start = System.nanoTime()
        work()
        println(System.nanoTime() - start)
    }
}
