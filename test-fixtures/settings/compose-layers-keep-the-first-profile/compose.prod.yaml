services:
  kiln:
    deploy: {replicas: 2}
    env_file: [ops/prod.env]
    environment:
      JAVA_OPTS: -Dspring.kafka.producer.transaction-id-prefix=kiln-$$HOSTNAME-
