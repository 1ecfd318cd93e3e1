spring:
  cloud:
    function:
      definition: triage
    stream:
      bindings:
        triage-in-0:
          destination: claims
          group: claim-triage
          consumer:
            max-attempts: 5
        reviews-out-0:
          destination: claim-reviews
      kafka:
        binder:
          brokers: kafka:9092
          required-acks: all
          consumer-properties:
            isolation.level: read_committed
          producer-properties:
            enable.idempotence: true
        bindings:
          triage-in-0:
            consumer:
              start-offset: earliest
              enable-dlq: true
              dlq-name: claims-dlq
          reviews-out-0:
            producer:
              sync: true
              configuration:
                key.serializer: org.apache.kafka.common.serialization.StringSerializer
