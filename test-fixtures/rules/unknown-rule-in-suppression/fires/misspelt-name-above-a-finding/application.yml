spring:
  kafka:
    producer:
      # eoslint:ignore[hardcoded-transaction-id] one instance # expect: unknown-rule-in-suppression
      transaction-id-prefix: locks- # expect: hardcoded-transactional-id
