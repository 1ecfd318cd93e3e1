spring:
  kafka:
    producer:
      transaction-id-prefix: billing-
      value-serializer: org.springframework.kafka.support.serializer.JsonSerializer
    consumer:
      group-id: billing
      auto-offset-reset: earliest
      enable-auto-commit: true
      value-deserializer: org.springframework.kafka.support.serializer.JsonDeserializer
      properties:
        spring.json.value.default.type: com.acme.billing.Order
  sql:
    init:
      schema-locations: classpath:db/*.sql
