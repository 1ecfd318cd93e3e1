spring:
  kafka:
    producer:
      # eoslint:ignore # expect: unknown-rule-in-suppression
      transaction-id-prefix: locks- # expect: hardcoded-transactional-id
