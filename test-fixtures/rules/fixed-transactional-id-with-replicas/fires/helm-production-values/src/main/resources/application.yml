spring:
  kafka:
    producer:
      transaction-id-prefix: parcel-scan- # expect: fixed-transactional-id-with-replicas (error)
