spring:
  kafka:
    producer:
      properties:
        transactional:
          id: claim-triage # expect: fixed-transactional-id-with-replicas (error)
        max.block.ms: 20000
