services:
  east:
    image: example/locks
    environment:
      SPRING_KAFKA_PRODUCER_TRANSACTION_ID_PREFIX: locks- # expect: hardcoded-transactional-id
  west:
    image: example/locks
    environment:
      SPRING_KAFKA_PRODUCER_TRANSACTION_ID_PREFIX: locks-
