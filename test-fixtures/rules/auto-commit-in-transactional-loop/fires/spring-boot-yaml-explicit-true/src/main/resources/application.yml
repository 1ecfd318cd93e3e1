spring:
  application:
    name: pricing
  kafka:
    bootstrap-servers: kafka.brightcart.internal:9092
    consumer:
      group-id: pricing
      isolation-level: read_committed
      enable-auto-commit: true # expect: auto-commit-in-transactional-loop (error)
      auto-offset-reset: earliest
    producer:
      transaction-id-prefix: pricing-${HOSTNAME}-
