spring.kafka:
  bootstrap-servers: kafka:9092
  consumer:
    group-id: tracking
    isolation-level: read_committed
  producer:
    transaction-id-prefix: tracking-${POD_NAME}-
