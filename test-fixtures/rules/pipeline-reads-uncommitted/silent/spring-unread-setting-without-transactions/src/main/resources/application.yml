spring:
  kafka:
    bootstrap-servers: owl-kafka:9092
    consumer:
      group-id: owls
      isolation-level: read_committed # expect: ignored-guarantee-setting
