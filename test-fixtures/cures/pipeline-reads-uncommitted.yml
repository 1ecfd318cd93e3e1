- name: adds the key to a Strimzi mirror
  fixture: connect-strimzi-mirror
  advice: 'consumer.isolation.level: read_committed'
  edits:
    - file: mirror.yaml
      old: 'replication.factor: 3'
      new: "replication.factor: 3\n          consumer.isolation.level: read_committed"

- name: adds the key to MirrorMaker
  fixture: connect-mirror-maker
  advice: 'east->west.consumer.isolation.level=read_committed'
  edits:
    - file: mm2.properties
      old: 'west.exactly.once.source.support=enabled'
      new: "west.exactly.once.source.support=enabled\neast->west.consumer.isolation.level=read_committed"

- name: sets it for the target cluster
  fixture: connect-mirror-maker
  advice: isolation.level=read_committed
  stays: true
  edits:
    - file: mm2.properties
      old: 'west.exactly.once.source.support=enabled'
      new: "west.exactly.once.source.support=enabled\nwest.consumer.isolation.level=read_committed"

- name: adds the key to a client file
  fixture: ../../auto-commit-in-transactional-loop/fires/two-lines-in-one-file
  advice: isolation.level=read_committed
  edits:
    - file: application.properties
      old: 'enable.auto.commit=true'
      new: "enable.auto.commit=true\nisolation.level=read_committed"

- name: adds the key under the prefix of the file
  fixture: keys-under-own-prefixes
  advice: kafka.consumer.isolation.level=read_committed
  edits:
    - file: locks.properties
      old: 'kafka.consumer.enable.auto.commit=false'
      new: "kafka.consumer.enable.auto.commit=false\nkafka.consumer.isolation.level=read_committed"

- name: adds the default block of Micronaut
  fixture: micronaut-listener-without-isolation
  advice: 'kafka.consumers.default.isolation.level: read_committed'
  edits:
    - file: application.yml
      old: 'servers: ${KAFKA_SERVERS}'
      new: "servers: ${KAFKA_SERVERS}\nkafka.consumers.default.isolation.level: read_committed"

- name: adds the key to the block of a Micronaut listener
  fixture: micronaut-own-block-does-not-inherit-the-default
  advice: 'kafka.consumers.pricing.isolation.level: read_committed'
  edits:
    - file: application.yml
      old: 'fetch.min.bytes: 1024'
      new: "fetch.min.bytes: 1024\n      isolation.level: read_committed"

- name: adds the key to a channel in YAML
  fixture: quarkus-key-in-a-group
  advice: 'bookings.isolation.level: read_committed'
  edits:
    - file: application.yaml
      old: 'commit-strategy: ignore'
      new: "commit-strategy: ignore\n        isolation.level: read_committed"

- name: adds the key to a channel
  fixture: quarkus-default
  advice: mp.messaging.incoming.bookings.isolation.level=read_committed
  edits:
    - file: application.properties
      old: 'mp.messaging.outgoing.tickets.transactional.id=tickets-${HOSTNAME}'
      new: "mp.messaging.outgoing.tickets.transactional.id=tickets-${HOSTNAME}\nmp.messaging.incoming.bookings.isolation.level=read_committed"

- name: adds the key to the binder
  fixture: cloud-stream-transactional-binder
  advice: spring.cloud.stream.kafka.binder.consumer-properties.isolation.level=read_committed
  edits:
    - file: application.properties
      old: 'spring.cloud.stream.kafka.binder.transaction.transaction-id-prefix=settle-${HOSTNAME}-'
      new: "spring.cloud.stream.kafka.binder.transaction.transaction-id-prefix=settle-${HOSTNAME}-\nspring.cloud.stream.kafka.binder.consumer-properties.isolation.level=read_committed"

- name: adds the Boot property in YAML
  fixture: listener-sends-in-a-transaction-template
  advice: 'isolation-level: read_committed'
  edits:
    - file: application.yml
      old: 'group-id: scoreboard'
      new: "group-id: scoreboard\n      isolation-level: read_committed"

- name: adds the Boot property to the producer
  fixture: listener-sends-in-a-transaction-template
  advice: 'isolation-level: read_committed'
  stays: true
  edits:
    - file: application.yml
      old: 'transaction-id-prefix: scoreboard-${HOSTNAME}-'
      new: "transaction-id-prefix: scoreboard-${HOSTNAME}-\n      isolation-level: read_committed"

- name: adds the Boot property for tests only
  fixture: listener-sends-in-a-transaction-template
  advice: 'isolation-level: read_committed'
  stays: true
  edits:
    - file: src/main/resources/application-test.properties
      new: |
        spring.kafka.consumer.isolation-level=read_committed

- name: adds the Boot property to a file without code
  fixture: file-of-a-configuration-server
  advice: spring.kafka.consumer.isolation-level=read_committed
  edits:
    - file: locks.properties
      old: 'spring.kafka.consumer.group-id=locks'
      new: "spring.kafka.consumer.group-id=locks\nspring.kafka.consumer.isolation-level=read_committed"

- name: adds a table option in a script
  fixture: flink-script
  advice: "'properties.isolation.level' = 'read_committed'"
  edits:
    - file: readings.sql
      old: "'topic' = 'raw-readings',"
      new: "'topic' = 'raw-readings', 'properties.isolation.level' = 'read_committed',"

- name: adds a table option in code
  fixture: flink-table
  advice: properties.isolation.level
  edits:
    - file: ReadingsJob.java
      old: "'topic' = 'raw-readings',"
      new: "'topic' = 'raw-readings', 'properties.isolation.level' = 'read_committed',"

- name: adds the option to the sink table
  fixture: flink-table
  advice: properties.isolation.level
  stays: true
  edits:
    - file: ReadingsJob.java
      old: "'topic' = 'readings',"
      new: "'topic' = 'readings', 'properties.isolation.level' = 'read_committed',"

- name: adds the key to a factory
  fixture: factories-without-listeners
  advice: Set ConsumerConfig.ISOLATION_LEVEL_CONFIG
  edits:
    - file: LockConfig.java
      old: 'settings.put("group.id", "locks");'
      new: 'settings.put("group.id", "locks"); settings.put(ConsumerConfig.ISOLATION_LEVEL_CONFIG, "read_committed");'
    - file: LockConfig.java
      old: 'import java.util.*;'
      new: "import java.util.*;\nimport org.apache.kafka.clients.consumer.ConsumerConfig;"

- name: adds the Boot property that the factory ignores
  fixture: factories-without-listeners
  advice: Set ConsumerConfig.ISOLATION_LEVEL_CONFIG
  stays: true
  edits:
    - file: src/main/resources/application.properties
      new: |
        spring.kafka.consumer.isolation-level=read_committed

- name: adds the key to a plain consumer
  fixture: ../../auto-commit-in-transactional-loop/fires/loop-without-servers
  advice: Set ConsumerConfig.ISOLATION_LEVEL_CONFIG
  edits:
    - file: Locks.java
      old: 'in.put("group.id", "locks");'
      new: 'in.put("group.id", "locks"); in.put(ConsumerConfig.ISOLATION_LEVEL_CONFIG, "read_committed");'
    - file: Locks.java
      old: 'import java.time.Duration;'
      new: "import java.time.Duration;\nimport org.apache.kafka.clients.consumer.ConsumerConfig;"

- name: adds the key to the producer
  fixture: ../../auto-commit-in-transactional-loop/fires/loop-without-servers
  advice: Set ConsumerConfig.ISOLATION_LEVEL_CONFIG
  stays: true
  edits:
    - file: Locks.java
      old: 'Properties out = new Properties();'
      new: 'Properties out = new Properties(); out.put("isolation.level", "read_committed");'

- name: changes the variable of a container
  fixture: compose-sets-it
  advice: ISOLATION_LEVEL to read_committed
  edits:
    - {file: compose.yaml, old: 'read_uncommitted', new: 'read_committed'}

- name: adds the property that the variable overrides
  fixture: compose-sets-it
  advice: ISOLATION_LEVEL to read_committed
  stays: true
  edits:
    - file: application.properties
      old: 'spring.kafka.producer.transaction-id-prefix=locks-${HOSTNAME}-'
      new: "spring.kafka.producer.transaction-id-prefix=locks-${HOSTNAME}-\nspring.kafka.consumer.isolation-level=read_committed"

- name: adds the key to a Flink source
  fixture: flink-source
  advice: Set isolation.level
  edits:
    - file: ReadingsJob.java
      old: '.setGroupId("meters")'
      new: '.setGroupId("meters").setProperty("isolation.level", "read_committed")'

- name: changes the property of a listener
  fixture: spring-listener-property-overrides
  advice: Set isolation.level to read_committed
  edits:
    - {file: SoilMoisture.java, old: 'read_uncommitted', new: 'read_committed'}

- name: changes a Micronaut environment
  fixture: micronaut-environment-overrides-the-annotation
  advice: 'kafka.isolation.level: read_committed'
  edits:
    - {file: application-prod.yml, old: 'read_uncommitted', new: 'read_committed'}

- name: changes the default of a placeholder
  fixture: spring-placeholder-default
  advice: spring.kafka.consumer.isolation-level=read_committed
  edits:
    - {file: application.properties, old: 'READ_UNCOMMITTED', new: 'read_committed'}
