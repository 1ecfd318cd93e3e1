// property: app.servers=kafka:9092
package idioms.beanswithscopefunctions

import org.apache.kafka.clients.producer.ProducerConfig
import org.springframework.beans.factory.annotation.Autowired
import org.springframework.beans.factory.annotation.Value
import org.springframework.boot.autoconfigure.SpringBootApplication
import org.springframework.boot.runApplication
import org.springframework.context.annotation.Bean
import org.springframework.context.annotation.Configuration
import org.springframework.kafka.annotation.KafkaListener
import org.springframework.kafka.core.DefaultKafkaProducerFactory
import org.springframework.kafka.core.KafkaTemplate
import org.springframework.kafka.core.ProducerFactory
import org.springframework.stereotype.Service
import org.springframework.web.client.RestTemplate
import org.springframework.web.client.postForObject

@SpringBootApplication
open class App

fun main(args: Array<String>) {
    runApplication<App>(*args)
}

@Configuration
open class KafkaSetup(@Value("\${app.servers}") private val servers: String) {
    @Bean
    open fun producers(): ProducerFactory<String, String> =
        DefaultKafkaProducerFactory<String, String>(mapOf(ProducerConfig.BOOTSTRAP_SERVERS_CONFIG to servers)).apply {
            setTransactionIdPrefix("billing-tx-") // expect: hardcoded-transactional-id
        }

    @Bean
    open fun template(producers: ProducerFactory<String, String>) = KafkaTemplate(producers)
}

@Service
open class Payments {
    @Autowired
    private lateinit var kafka: KafkaTemplate<String, String>

    private val http = RestTemplate()

    @KafkaListener(topics = [TOPIC]) // expect: pipeline-reads-uncommitted
    open fun on(payment: String) {
        kafka.executeInTransaction { // expect: offsets-not-in-transaction
            http.postForObject<String>("http://bank/charges", payment) // expect: external-effect-in-transaction
            it.send("receipts", payment)
        }
    }

    companion object {
        const val TOPIC = "payments"
    }
}
