package idioms.defaultofaproperty

import org.springframework.boot.autoconfigure.SpringBootApplication
import org.springframework.boot.context.properties.ConfigurationProperties
import org.springframework.boot.context.properties.ConfigurationPropertiesScan
import org.springframework.context.annotation.Bean
import org.springframework.context.annotation.Configuration
import org.springframework.kafka.core.DefaultKafkaProducerFactory
import org.springframework.kafka.core.KafkaTemplate
import org.springframework.kafka.core.ProducerFactory
import org.springframework.stereotype.Service

@SpringBootApplication
@ConfigurationPropertiesScan
open class App

@ConfigurationProperties("billing")
data class Billing(val servers: String = "kafka:9092", val prefix: String = "billing-tx-") // expect: hardcoded-transactional-id

@Configuration
open class KafkaSetup {
    @Bean
    open fun producers(billing: Billing): ProducerFactory<String, String> {
        val factory = DefaultKafkaProducerFactory<String, String>(mapOf("bootstrap.servers" to billing.servers))
        factory.setTransactionIdPrefix(billing.prefix)
        return factory
    }

    @Bean
    open fun template(producers: ProducerFactory<String, String>) = KafkaTemplate(producers)
}

@Service
open class Invoices(private val kafka: KafkaTemplate<String, String>) {
    open fun issue(invoice: String) = kafka.executeInTransaction { it.send("invoices", invoice) }
}
