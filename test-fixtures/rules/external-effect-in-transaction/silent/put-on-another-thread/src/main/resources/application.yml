spring:
  kafka:
    bootstrap-servers: ${KAFKA_BOOTSTRAP}
    consumer:
      group-id: telemetry
      isolation-level: read_committed
    producer:
      transaction-id-prefix: telemetry-${HOSTNAME}-
