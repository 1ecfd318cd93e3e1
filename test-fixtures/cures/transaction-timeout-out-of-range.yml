- name: removes the timeout
  fixture: streams-minus-one
  advice: to use the default
  edits:
    - file: WallStones.java
      old: 'settings.put(StreamsConfig.producerPrefix(ProducerConfig.TRANSACTION_TIMEOUT_CONFIG), -1);'
      new: ''

- name: lowers it to the limit of the broker
  fixture: client-file-and-compose
  advice: '60000 or less'
  edits:
    - {file: producer.properties, old: '120000', new: '60000'}

- name: raises the limit of the broker
  fixture: client-file-and-compose
  advice: 'Set transaction.timeout.ms to 60000 or less'
  edits:
    - {file: docker-compose.yml, old: 'MS: 60000', new: 'MS: 120000'}

- name: raises the limit in the producer
  fixture: client-file-and-compose
  advice: 'Set transaction.timeout.ms to 60000 or less'
  stays: true
  edits:
    - file: producer.properties
      old: 'transaction.timeout.ms=120000'
      new: "transaction.timeout.ms=120000\ntransaction.max.timeout.ms=120000"

- name: lowers it in Boot
  fixture: boot-properties
  advice: '300000 or less'
  edits:
    - {file: application.yml, old: '1_200_000', new: '300000'}

- name: raises the limit among the Boot properties
  fixture: streams-above-the-broker-of-the-project
  advice: 'Set spring.kafka.streams.properties.producer.transaction.timeout.ms: 60000 or less'
  stays: true
  edits:
    - {file: application.yml, old: 'exactly_once_v2', new: "exactly_once_v2\n        transaction.max.timeout.ms: 120000"}

- name: lowers it in Streams
  fixture: streams-one-hour
  advice: '900000 or less'
  edits:
    - {file: GoatHerds.java, old: '3_600_000', new: '900_000'}

- name: sets it in Flink
  fixture: flink-default
  advice: 'to "900000"'
  edits:
    - file: ReadingsJob.java
      old: 'DeliveryGuarantee.EXACTLY_ONCE)'
      new: 'DeliveryGuarantee.EXACTLY_ONCE).setProperty("transaction.timeout.ms", "900000")'

- name: raises the limit for Flink
  fixture: flink-default
  advice: 'Set transaction.timeout.ms to "900000" in ReadingsJob.java'
  edits:
    - file: server.properties
      new: |
        process.roles=broker,controller
        node.id=1
        log.dirs=/var/lib/kafka
        transaction.max.timeout.ms=3600000
