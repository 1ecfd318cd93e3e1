spring:
  kafka:
    bootstrap-servers: kafka:9092
    consumer:
      properties:
        group.instance.id: harvests-view # expect: static-member-id-shared (error)
