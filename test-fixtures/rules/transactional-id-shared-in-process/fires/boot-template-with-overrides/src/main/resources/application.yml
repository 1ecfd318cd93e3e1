spring:
  application:
    name: exam-results
  kafka:
    bootstrap-servers: ${KAFKA_BOOTSTRAP}
    producer:
      transaction-id-prefix: exam-results- # expect: transactional-id-shared-in-process (error)
