spring:
  kafka:
    bootstrap-servers: kafka:9092
    streams:
      application-id: reed-beds
      properties:
        processing.guarantee: at_least_once
        enable.idempotence: true
        producer.retries: 0 # expect: idempotence-config-conflict (error)
