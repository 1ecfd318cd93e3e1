spring:
  kafka:
    bootstrap-servers: kafka:9092
    producer:
      acks: all
      properties:
        delivery.timeout.ms: 15000 # expect: delivery-timeout-too-small (error)
