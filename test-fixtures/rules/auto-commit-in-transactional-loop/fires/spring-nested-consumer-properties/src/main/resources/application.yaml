cartiera:
  topics:
    bales: paper-bales
    grades: paper-grades

spring:
  kafka:
    bootstrap-servers: "kafka-0.kafka:9092,kafka-1.kafka:9092"
    producer:
      acks: all
      transaction-id-prefix: "paper-grading-${HOSTNAME}-"
    consumer:
      group-id: paper-grading
      properties:
        isolation:
          level: read_committed
        enable:
          auto:
            commit: true # expect: auto-commit-in-transactional-loop (error)
        max:
          poll:
            records: 50
