spring:
  kafka:
    bootstrap-servers: kafka:9092
    streams:
      application-id: cheese-wheels
      properties:
        processing.guarantee: exactly_once_v2
        producer.transaction.timeout.ms: 120000 # expect: transaction-timeout-out-of-range (error)
