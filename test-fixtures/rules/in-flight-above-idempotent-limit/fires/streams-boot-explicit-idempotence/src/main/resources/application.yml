spring:
  kafka:
    bootstrap-servers: kafka:9092
    streams:
      application-id: fig-crates
      properties:
        processing.guarantee: at_least_once
        producer.enable.idempotence: true
        producer.max.in.flight.requests.per.connection: 20 # expect: in-flight-above-idempotent-limit (error)
