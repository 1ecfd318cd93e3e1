spring:
  kafka:
    bootstrap-servers: kafka:9092
    producer:
      acks: "1" # expect: idempotence-config-conflict (error)
      properties:
        enable.idempotence: true
