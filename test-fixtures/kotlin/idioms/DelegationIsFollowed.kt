// verdict: DelegationIsFollowed.main none
package idioms.delegationisfollowed

import java.time.Duration
import org.apache.kafka.clients.consumer.KafkaConsumer
import org.apache.kafka.clients.producer.KafkaProducer
import org.apache.kafka.clients.producer.Producer
import org.apache.kafka.clients.producer.ProducerRecord
import org.apache.kafka.common.serialization.StringDeserializer
import org.apache.kafka.common.serialization.StringSerializer

interface Outlet {
    fun publish(value: String)
}

class TopicOutlet(private val producer: Producer<String, String>) : Outlet {
    override fun publish(value: String) {
        producer.send(ProducerRecord("invoices", value)) // expect: unchecked-send
    }
}

class NamedOutlet(val name: String, outlet: Outlet) : Outlet by outlet

fun main() {
    val settings = mapOf<String, Any>("bootstrap.servers" to "kafka:9092")
    val consumer = KafkaConsumer(settings + ("group.id" to "relay"), StringDeserializer(), StringDeserializer())
    val outlet: Outlet = NamedOutlet("billing", TopicOutlet(KafkaProducer(settings, StringSerializer(), StringSerializer())))
    consumer.subscribe(listOf("orders"))
    while (true) {
        consumer.poll(Duration.ofSeconds(1)).asSequence().map { it.value() }.distinct().forEach(outlet::publish)
    }
}
