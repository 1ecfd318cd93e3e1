spring:
  kafka:
    producer:
      transaction-id-prefix: invoices-${TX} # expect: not-checked (error)
