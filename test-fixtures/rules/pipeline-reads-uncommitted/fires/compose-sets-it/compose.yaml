services:
  locks:
    build: .
    environment:
      SPRING_KAFKA_CONSUMER_ISOLATION_LEVEL: read_uncommitted # expect: pipeline-reads-uncommitted
