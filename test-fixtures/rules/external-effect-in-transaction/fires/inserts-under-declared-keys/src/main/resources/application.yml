spring:
  kafka:
    consumer:
      group-id: weighbridge
      isolation-level: read_committed
    producer:
      transaction-id-prefix: weighbridge-${HOSTNAME}-
