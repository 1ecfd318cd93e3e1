spring:
  kafka:
    streams:
      application-id: exposures
      properties:
        processing.guarantee: exactly_once_v2
        main:
          consumer:
            isolation.level: read_uncommitted # expect: streams-eos-isolation-bypassed (error)
