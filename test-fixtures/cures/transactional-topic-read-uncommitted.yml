- name: overrides it in a Strimzi connector
  fixture: connect-strimzi-sink
  advice: 'consumer.override.isolation.level: read_committed'
  edits:
    - file: connect.yaml
      old: 'topics: readings'
      new: "topics: readings\n    consumer.override.isolation.level: read_committed"

- name: overrides it in a connector
  fixture: connect-sink-after-exactly-once-source
  advice: consumer.override.isolation.level=read_committed
  edits:
    - file: orders-sink.properties
      old: 'pk.mode=record_key'
      new: "pk.mode=record_key\nconsumer.override.isolation.level=read_committed"

- name: leaves out the override prefix
  fixture: connect-sink-after-exactly-once-source
  advice: consumer.override.isolation.level=read_committed
  stays: true
  edits:
    - {file: orders-sink.properties, old: 'pk.mode=record_key', new: "pk.mode=record_key\nisolation.level=read_committed"}

- name: overrides it in JSON
  fixture: connect-json-sink
  advice: '"consumer.override.isolation.level": "read_committed"'
  edits:
    - {file: orders.json, old: '"config": {', new: '"config": { "consumer.override.isolation.level": "read_committed",'}

- name: adds the key to a channel
  fixture: quarkus-channels
  advice: mp.messaging.incoming.issued.isolation.level=read_committed
  edits:
    - file: application.properties
      old: 'mp.messaging.incoming.issued.topic=tickets'
      new: "mp.messaging.incoming.issued.topic=tickets\nmp.messaging.incoming.issued.isolation.level=read_committed"

- name: names the topic instead of the channel
  fixture: quarkus-channels
  advice: isolation.level=read_committed
  stays: true
  edits:
    - file: application.properties
      old: 'mp.messaging.incoming.issued.topic=tickets'
      new: "mp.messaging.incoming.issued.topic=tickets\nmp.messaging.incoming.tickets.isolation.level=read_committed"

- name: adds the key to the binder
  fixture: cloud-stream-consumer-of-bridge-output
  advice: spring.cloud.stream.kafka.binder.consumer-properties.isolation.level=read_committed
  edits:
    - file: application.properties
      old: 'spring.cloud.stream.kafka.binder.transaction.transaction-id-prefix=settle-${HOSTNAME}-'
      new: "spring.cloud.stream.kafka.binder.transaction.transaction-id-prefix=settle-${HOSTNAME}-\nspring.cloud.stream.kafka.binder.consumer-properties.isolation.level=read_committed"

- name: adds the Boot property
  fixture: spring-list-of-topics
  advice: spring.kafka.consumer.isolation-level=read_committed
  edits:
    - file: application.properties
      old: 'board.topics=arrivals,departures'
      new: "board.topics=arrivals,departures\nspring.kafka.consumer.isolation-level=read_committed"

- name: adds the key in code
  fixture: pattern-matches-numbered-topics
  advice: Set ConsumerConfig.ISOLATION_LEVEL_CONFIG
  edits:
    - file: Viewer.java
      old: '"group.id", "viewer"'
      new: '"group.id", "viewer", ConsumerConfig.ISOLATION_LEVEL_CONFIG, "read_committed"'
    - file: Viewer.java
      old: 'import java.time.Duration;'
      new: "import java.time.Duration;\nimport org.apache.kafka.clients.consumer.ConsumerConfig;"

- name: adds the Boot property for a plain consumer
  fixture: pattern-matches-numbered-topics
  advice: Set ConsumerConfig.ISOLATION_LEVEL_CONFIG
  stays: true
  edits:
    - file: application.properties
      old: 'spring.kafka.producer.transaction-id-prefix=stock-${HOSTNAME}-'
      new: "spring.kafka.producer.transaction-id-prefix=stock-${HOSTNAME}-\nspring.kafka.consumer.isolation-level=read_committed"

- name: adds the key to a Flink source
  fixture: flink-jobs-in-a-row
  advice: Set isolation.level
  edits:
    - file: AuditJob.java
      old: '.setTopics("readings")'
      new: '.setTopics("readings").setProperty("isolation.level", "read_committed")'

- name: changes the property of a listener
  fixture: observer-beside-a-writing-listener
  advice: Set isolation.level to read_committed
  edits:
    - file: Boards.java
      old: '"boards", properties = "isolation.level=read_uncommitted'
      new: '"boards", properties = "isolation.level=read_committed'

- name: changes the module that reads
  fixture: spring-reader-module-explicit
  advice: 'isolation-level: read_committed'
  edits:
    - {file: statistics/src/main/resources/application.yml, old: 'read_uncommitted', new: 'read_committed'}
