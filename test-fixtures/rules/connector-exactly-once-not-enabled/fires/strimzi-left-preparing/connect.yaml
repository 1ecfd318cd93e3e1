apiVersion: kafka.strimzi.io/v1beta2
kind: KafkaConnect
metadata:
  name: shop
spec:
  bootstrapServers: kafka:9092
  config:
    group.id: shop-connect
    exactly.once.source.support: preparing
---
apiVersion: kafka.strimzi.io/v1beta2
kind: KafkaConnector
metadata:
  name: orders
  labels:
    strimzi.io/cluster: shop
spec:
  class: io.debezium.connector.postgresql.PostgresConnector
  config:
    exactly.once.support: required # expect: connector-exactly-once-not-enabled (error)
