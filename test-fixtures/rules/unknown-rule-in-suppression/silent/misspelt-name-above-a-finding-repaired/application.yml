spring:
  kafka:
    producer:
      # eoslint:ignore[hardcoded-transactional-id] one instance
      transaction-id-prefix: locks-
