spring:
  kafka:
    streams:
      application-id: consumption
      properties:
        processing.guarantee: at_least_once
        producer.transactional.id: consumption-${HOSTNAME} # expect: streams-transactional-id-set (error)
