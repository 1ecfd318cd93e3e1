auction:
  brokers: localhost:9092
