spring:
  kafka:
    producer:
      transaction-id-prefix: locks-${HOSTNAME}-
    consumer:
      isolation-level: read_committed
      enable-auto-commit: true
