spring:
  kafka:
    bootstrap-servers: ${KAFKA_SERVERS}
    producer:
      transaction-id-prefix: wool-${HOSTNAME}-
    consumer:
      enable-auto-commit: false
      isolation-level: read_committed
---
spring:
  config.activate.on-profile: production
  kafka:
    consumer:
      enable-auto-commit: true # expect: auto-commit-in-transactional-loop (error)
