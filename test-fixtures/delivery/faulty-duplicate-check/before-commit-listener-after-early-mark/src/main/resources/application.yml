spring:
  kafka:
    bootstrap-servers: kafka:9092
    consumer:
      group-id: billing
      auto-offset-reset: earliest
      isolation-level: read_committed
      value-deserializer: org.springframework.kafka.support.serializer.JsonDeserializer
      properties:
        spring.json.value.default.type: com.acme.billing.Payment
    producer:
      value-serializer: org.springframework.kafka.support.serializer.JsonSerializer
