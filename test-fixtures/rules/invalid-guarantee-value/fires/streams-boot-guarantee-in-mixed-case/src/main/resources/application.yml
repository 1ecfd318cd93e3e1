spring:
  kafka:
    bootstrap-servers: kafka:9092
    streams:
      application-id: chalet-nights
      properties:
        "[processing.guarantee]": Exactly_Once # expect: invalid-guarantee-value (error)
