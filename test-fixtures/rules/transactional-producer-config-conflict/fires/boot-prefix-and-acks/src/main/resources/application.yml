spring:
  application:
    name: hive-weights-service
  kafka:
    bootstrap-servers: kafka:9092
    producer:
      transaction-id-prefix: hive-weights-${HOSTNAME}-
      acks: 1 # expect: transactional-producer-config-conflict (error)
      compression-type: lz4
