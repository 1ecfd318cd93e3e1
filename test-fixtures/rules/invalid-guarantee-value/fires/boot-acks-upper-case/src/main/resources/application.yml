spring:
  kafka:
    bootstrap-servers: kafka:9092
    producer:
      acks: ALL # expect: invalid-guarantee-value (error)
