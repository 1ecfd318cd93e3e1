spring:
  application:
    name: payment-service
  kafka:
    bootstrap-servers: ${KAFKA_BOOTSTRAP_SERVERS}
    consumer:
      group-id: payments
      auto-offset-reset: earliest
      isolation-level: read_committed
    producer:
      acks: all
      transaction-id-prefix: payments- # expect: fixed-transactional-id-with-replicas (error)

payment:
  url: https://payments.example.com
