ferry:
  writer:
    properties:
      bootstrap.servers: kafka:9092
      acks: "1"
