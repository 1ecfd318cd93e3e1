spring:
  application:
    name: miles-service
  kafka:
    bootstrap-servers: ${KAFKA_BROKERS}
    consumer:
      group-id: miles-service
      auto-offset-reset: earliest
      enable-auto-commit: false
      isolation-level: read_committed
      key-deserializer: org.apache.kafka.common.serialization.StringDeserializer
      value-deserializer: org.springframework.kafka.support.serializer.ErrorHandlingDeserializer
      properties:
        spring.deserializer.value.delegate.class: org.springframework.kafka.support.serializer.JsonDeserializer
        spring.json.use.type.headers: false
        spring.json.value.default.type: com.brightlane.miles.Flown
  datasource:
    url: jdbc:postgresql://${DB_HOST}/miles
    username: ${DB_USER}
    password: ${DB_PASSWORD}
