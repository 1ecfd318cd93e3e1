spring:
  kafka:
    bootstrap-servers: broker-1:9092,broker-2:9092
    consumer:
      group-id: tickets
      isolation-level: read_committed
    producer:
      transaction-id-prefix: tickets-${HOSTNAME}-
