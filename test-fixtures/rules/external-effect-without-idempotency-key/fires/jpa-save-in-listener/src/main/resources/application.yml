spring:
  kafka:
    bootstrap-servers: kafka:9092
    consumer:
      value-deserializer: org.springframework.kafka.support.serializer.JsonDeserializer
      properties:
        spring.json.value.default.type: com.cobbleton.reviews.ReviewListener$ReviewMessage
