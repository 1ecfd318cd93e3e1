spring:
  kafka:
    bootstrap-servers: kafka-1:9092
    streams:
      application-id: claims
      properties:
        processing.guarantee: exactly_once_v2
        commit.interval.ms: 30000 # expect: streams-commit-interval-above-transaction-timeout (error)
