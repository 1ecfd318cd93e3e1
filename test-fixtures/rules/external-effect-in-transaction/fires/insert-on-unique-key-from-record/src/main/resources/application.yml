spring:
  kafka:
    bootstrap-servers: kafka:9092
    consumer:
      group-id: geology
      isolation-level: read_committed
      value-deserializer: org.springframework.kafka.support.serializer.JsonDeserializer
      properties:
        spring.json.value.default.type: com.marrowstone.geology.CoreSampleListener$CoreSample
    producer:
      transaction-id-prefix: geology-${HOSTNAME}-
      value-serializer: org.springframework.kafka.support.serializer.JsonSerializer
