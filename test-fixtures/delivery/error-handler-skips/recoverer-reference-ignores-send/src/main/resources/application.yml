spring:
  application:
    name: claims-service
  kafka:
    bootstrap-servers: ${KAFKA_BROKERS}
    consumer:
      group-id: claims-service
      auto-offset-reset: earliest
      enable-auto-commit: false
      isolation-level: read_committed
      key-deserializer: org.apache.kafka.common.serialization.StringDeserializer
      value-deserializer: org.springframework.kafka.support.serializer.ErrorHandlingDeserializer
      properties:
        spring.deserializer.value.delegate.class: org.springframework.kafka.support.serializer.JsonDeserializer
        spring.json.use.type.headers: false
        spring.json.value.default.type: io.northwind.claims.ClaimFiled
    producer:
      acks: all
      key-serializer: org.apache.kafka.common.serialization.StringSerializer
      value-serializer: org.springframework.kafka.support.serializer.JsonSerializer
  datasource:
    url: jdbc:postgresql://${DB_HOST}/claims
    username: ${DB_USER}
    password: ${DB_PASSWORD}
  sql:
    init:
      mode: always
