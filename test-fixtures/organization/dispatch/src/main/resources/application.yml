spring:
  kafka:
    bootstrap-servers: kafka:9092
    consumer:
      group-id: dispatch
      auto-offset-reset: earliest
      isolation-level: read_committed
