reader:
  bootstrap.servers: kafka:9092
  group.id: scales
  enable.auto.commit: false
