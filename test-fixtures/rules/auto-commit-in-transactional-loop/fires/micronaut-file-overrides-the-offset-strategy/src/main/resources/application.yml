micronaut:
  application:
    name: orders
kafka:
  bootstrap:
    servers: ${KAFKA_SERVERS}
  consumers:
    pricing:
      enable.auto.commit: true # expect: auto-commit-in-transactional-loop (error)
