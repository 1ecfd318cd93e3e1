kafka:
  brokers: broker-1:9092,broker-2:9092
  tx:
    prefix: wagon-tracking- # expect: transactional-id-shared-in-process (error)
    timeout: 20s
