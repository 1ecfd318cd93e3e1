// verdict: SettingsWithElvis.main at-least-once
package idioms.settingswithelvis

import java.time.Duration
import org.apache.kafka.clients.consumer.ConsumerConfig
import org.apache.kafka.clients.consumer.ConsumerRecord
import org.apache.kafka.clients.consumer.KafkaConsumer
import org.apache.kafka.common.serialization.StringDeserializer

fun settings(env: Map<String, String>) = mapOf(
    ConsumerConfig.BOOTSTRAP_SERVERS_CONFIG to (env["SERVERS"] ?: "kafka:9092"),
    ConsumerConfig.GROUP_ID_CONFIG to env.getValue("GROUP"),
    ConsumerConfig.ISOLATION_LEVEL_CONFIG to "read-committed", // expect: invalid-guarantee-value
    ConsumerConfig.ENABLE_AUTO_COMMIT_CONFIG to "false",
).toProperties()

sealed interface Event {
    data class Paid(val id: String) : Event
    object Unknown : Event
}

@JvmInline
value class OrderId(val value: String)

class Ledger(private val connection: java.sql.Connection) {
    internal fun book(id: OrderId) {
        connection.prepareStatement("INSERT INTO bookings (id) VALUES (?)").use { statement ->
            statement.setString(1, id.value)
            statement.executeUpdate() // gap
        }
    }
}

private fun ConsumerRecord<String, String>.toEvent(): Event = when (key()) {
    "paid", "settled" -> Event.Paid(value())
    else -> Event.Unknown
}

fun main() {
    val ledger = Ledger(java.sql.DriverManager.getConnection("jdbc:postgresql://db/ledger"))
    val consumer = KafkaConsumer(settings(System.getenv()), StringDeserializer(), StringDeserializer())
    consumer.subscribe(listOf("payments"))
    while (true) {
        val (known, _) = consumer.poll(Duration.ofSeconds(1)).asSequence().map { it.toEvent() }.partition { it is Event.Paid }
        for ((index, event) in known.withIndex()) {
            when (event) {
                is Event.Paid -> ledger.book(OrderId(event.id))
                Event.Unknown -> println(index)
            }
        }
        consumer.commitSync()
    }
}
