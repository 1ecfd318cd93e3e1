- name: removes retries
  fixture: quarkus-profile
  advice: to use the Kafka Streams default
  edits:
    - {file: application.properties, old: '%prod.kafka-streams.producer.retries=0', new: ''}

- name: removes acks
  fixture: boot-yaml
  advice: to use the Kafka Streams default
  edits:
    - {file: application.yml, old: 'acks: 1', new: ''}

- name: removes the requests in flight
  fixture: ten-in-flight
  advice: to use the Kafka Streams default
  edits:
    - {file: ClaimStreams.java, old: 'settings.put(ProducerConfig.MAX_IN_FLIGHT_REQUESTS_PER_CONNECTION, 10);', new: ''}

- name: removes the delivery timeout
  fixture: impatient-delivery
  advice: to use the Kafka Streams default
  edits:
    - file: MeterJob.java
      old: 'settings.put(StreamsConfig.producerPrefix(ProducerConfig.DELIVERY_TIMEOUT_MS_CONFIG), 30_000);'
      new: ''

- name: only drops the prefix
  fixture: quarkus-profile
  advice: 'Remove %prod'
  stays: true
  edits:
    - {file: application.properties, old: 'producer.retries', new: 'retries'}

- name: moves acks to the other producers
  fixture: boot-common-properties
  advice: to the configuration of the producers
  edits:
    - {file: application.yml, old: "properties:\n      acks", new: "producer:\n      acks"}
