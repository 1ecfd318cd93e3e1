spring:
  kafka:
    streams:
      application-id: sessions
      properties:
        processing.guarantee: exactly_once_v2
    properties:
      acks: 1 # expect: streams-eos-producer-weakened (error)
