spring:
  application:
    name: invoice-posting
  kafka:
    bootstrap-servers: ${KAFKA_BOOTSTRAP}
    producer:
      transaction-id-prefix: invoice-posting- # expect: fixed-transactional-id-with-replicas (error)
    consumer:
      group-id: invoice-posting
      enable-auto-commit: false
      isolation-level: read_committed
