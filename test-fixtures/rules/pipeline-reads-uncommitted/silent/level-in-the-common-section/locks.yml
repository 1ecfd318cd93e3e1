kafka:
  isolation-level: read_committed
  producer:
    transactional-id: locks-${HOSTNAME}
  consumer:
    enable-auto-commit: false
