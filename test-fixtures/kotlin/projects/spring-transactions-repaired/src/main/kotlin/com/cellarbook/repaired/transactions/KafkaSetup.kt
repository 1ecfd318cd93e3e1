package com.cellarbook.repaired.transactions

import org.apache.kafka.clients.consumer.ConsumerConfig
import org.apache.kafka.clients.producer.ProducerConfig
import org.apache.kafka.common.serialization.StringDeserializer
import org.apache.kafka.common.serialization.StringSerializer
import org.springframework.beans.factory.annotation.Value
import org.springframework.context.annotation.Bean
import org.springframework.context.annotation.Configuration
import org.springframework.kafka.config.ConcurrentKafkaListenerContainerFactory
import org.springframework.kafka.core.ConsumerFactory
import org.springframework.kafka.core.DefaultKafkaConsumerFactory
import org.springframework.kafka.core.DefaultKafkaProducerFactory
import org.springframework.kafka.core.KafkaTemplate
import org.springframework.kafka.core.ProducerFactory
import org.springframework.kafka.transaction.KafkaTransactionManager

@Configuration
class KafkaSetup(@param:Value("\${auction.brokers}") private val brokers: String) {
    @Bean
    fun consumerFactory(): ConsumerFactory<String, String> {
        val settings = mapOf(
            ConsumerConfig.BOOTSTRAP_SERVERS_CONFIG to brokers,
            ConsumerConfig.KEY_DESERIALIZER_CLASS_CONFIG to StringDeserializer::class.java,
            ConsumerConfig.VALUE_DESERIALIZER_CLASS_CONFIG to StringDeserializer::class.java,
            ConsumerConfig.AUTO_OFFSET_RESET_CONFIG to "earliest",
            ConsumerConfig.ENABLE_AUTO_COMMIT_CONFIG to false,
            ConsumerConfig.ISOLATION_LEVEL_CONFIG to "read_committed",
        )
        return DefaultKafkaConsumerFactory(settings)
    }

    @Bean
    fun producerFactory(@Value("\${HOSTNAME}") instance: String): ProducerFactory<String, String> {
        val settings = mapOf(
            ProducerConfig.BOOTSTRAP_SERVERS_CONFIG to brokers,
            ProducerConfig.KEY_SERIALIZER_CLASS_CONFIG to StringSerializer::class.java,
            ProducerConfig.VALUE_SERIALIZER_CLASS_CONFIG to StringSerializer::class.java,
        )
        return DefaultKafkaProducerFactory<String, String>(settings).apply {
            setTransactionIdPrefix("auction-$instance-")
        }
    }

    @Bean
    fun kafkaTemplate(producers: ProducerFactory<String, String>) = KafkaTemplate(producers)

    @Bean
    fun kafkaListenerContainerFactory(
        consumers: ConsumerFactory<String, String>,
        producers: ProducerFactory<String, String>,
    ) = ConcurrentKafkaListenerContainerFactory<String, String>().also {
        it.consumerFactory = consumers
        it.containerProperties.kafkaAwareTransactionManager = KafkaTransactionManager(producers)
    }
}
