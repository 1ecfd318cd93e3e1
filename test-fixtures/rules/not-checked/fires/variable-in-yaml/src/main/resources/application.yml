spring:
  kafka:
    producer:
      transaction-id-prefix: ${TX} # expect: not-checked (error)
