- name: assigns the changed options
  fixture: reactor-drops-the-changed-options
  advice: Assign the result
  edits:
    - {file: KafkaConfiguration.java, old: 'options.consumerProperty', new: 'options = options.consumerProperty'}

- name: adds the Streams property
  fixture: streams-guarantee-as-field
  advice: spring.kafka.streams.properties.processing.guarantee=exactly_once_v2
  edits:
    - file: application.properties
      old: 'spring.kafka.streams.processing-guarantee=exactly_once_v2'
      new: "spring.kafka.streams.processing-guarantee=exactly_once_v2\nspring.kafka.streams.properties.processing.guarantee=exactly_once_v2"

- name: overrides it in the connector
  fixture: connect-worker-without-prefix
  advice: consumer.override.isolation.level=read_committed
  edits:
    - file: orders-sink.properties
      old: 'pk.mode=record_key'
      new: "pk.mode=record_key\nconsumer.override.isolation.level=read_committed"

- name: adds the default block of Micronaut
  fixture: micronaut-key-outside-a-block
  advice: 'kafka.consumers.default.isolation.level: read_committed'
  edits:
    - file: application.yml
      old: 'isolation.level: read_committed # expect: ignored-guarantee-setting'
      new: "isolation.level: read_committed # expect: ignored-guarantee-setting\nkafka.consumers.default.isolation.level: read_committed"

- name: adds the key to a channel
  fixture: quarkus-prefix
  advice: mp.messaging.outgoing.tickets.acks=all
  edits:
    - file: application.properties
      old: 'mp.messaging.outgoing.tickets.topic=tickets'
      new: "mp.messaging.outgoing.tickets.topic=tickets\nmp.messaging.outgoing.tickets.acks=all"

- name: adds the key to the binder
  fixture: cloud-stream-acks-beside-configuration
  advice: spring.cloud.stream.kafka.binder.required-acks=all
  edits:
    - file: application.properties
      old: 'spring.cloud.stream.kafka.bindings.tickets.producer.acks=all'
      new: "spring.cloud.stream.kafka.bindings.tickets.producer.acks=all\nspring.cloud.stream.kafka.binder.required-acks=all"

- name: adds the key to the Streams binder
  fixture: cloud-stream-guarantee-in-message-binder
  advice: spring.cloud.stream.kafka.streams.binder.configuration.processing.guarantee=exactly_once_v2
  edits:
    - file: application.properties
      old: 'spring.cloud.stream.kafka.binder.configuration.processing.guarantee=exactly_once_v2'
      new: "spring.cloud.stream.kafka.binder.configuration.processing.guarantee=exactly_once_v2\nspring.cloud.stream.kafka.streams.binder.configuration.processing.guarantee=exactly_once_v2"

- name: adds the Boot property
  fixture: dotted-isolation
  advice: spring.kafka.consumer.isolation-level=read_committed
  edits:
    - file: application.properties
      old: 'spring.kafka.consumer.isolation.level=read_committed'
      new: "spring.kafka.consumer.isolation.level=read_committed\nspring.kafka.consumer.isolation-level=read_committed"

- name: moves it to another place that Boot does not bind
  fixture: dotted-isolation
  advice: spring.kafka.consumer.isolation-level=read_committed
  stays: true
  edits:
    - {file: application.properties, old: 'consumer.isolation.level', new: 'isolation-level'}

- name: moves it to the binding
  fixture: cloud-stream-dead-letters-under-topic-name
  advice: Move it to
  edits:
    - {file: application.properties, old: 'bindings.charges.', new: 'bindings.settle-in-0.'}

- name: moves it to the Kafka block
  fixture: cloud-stream-sync-in-common-block
  advice: Move it to
  edits:
    - file: application.properties
      old: 'stream.bindings.tickets.producer'
      new: 'stream.kafka.bindings.tickets.producer'

- name: leaves the id to the workers
  fixture: connect-own-transactional-id
  advice: Remove it, and enable
  edits:
    - {file: orders-source.properties, old: 'producer.override.transactional.id=orders', new: ''}
    - file: connect-distributed.properties
      new: |
        bootstrap.servers=kafka:9092
        group.id=shop-connect
        config.storage.topic=configs
        offset.storage.topic=offsets
        status.storage.topic=status
        exactly.once.source.support=enabled

- name: removes the prefix of the binder
  fixture: cloud-stream-prefix-outside-transaction-block
  advice: Remove it
  edits:
    - file: application.properties
      old: 'spring.cloud.stream.kafka.binder.transaction-id-prefix=settle-${HOSTNAME}-'
      new: ''

- name: sets the prefix of the binder
  fixture: cloud-stream-prefix-outside-transaction-block
  advice: Consumers then need
  edits:
    - file: application.properties
      old: 'spring.cloud.stream.kafka.binder.transaction-id-prefix=settle-${HOSTNAME}-'
      new: "spring.cloud.stream.kafka.binder.transaction-id-prefix=settle-${HOSTNAME}-\nspring.cloud.stream.kafka.binder.consumer-properties.isolation.level=read_committed"
    - {file: application.properties, old: 'binder.transaction-id', new: 'binder.transaction.transaction-id'}

- name: removes the id
  fixture: transactional-id-as-field
  advice: Remove it
  edits:
    - {file: application.properties, old: 'spring.kafka.producer.transactional-id=ferry-${HOSTNAME}', new: ''}

- name: sets the prefix and sends in a transaction
  fixture: transactional-id-as-field
  advice: send only inside transactions
  edits:
    - file: application.properties
      old: 'spring.kafka.producer.transactional-id=ferry-${HOSTNAME}'
      new: "spring.kafka.producer.transactional-id=ferry-${HOSTNAME}\nspring.kafka.producer.transaction-id-prefix=ferry-${HOSTNAME}-"
    - file: Timetable.java
      old: 'kafka.send("departures", "next").join()'
      new: 'kafka.executeInTransaction(it -> it.send("departures", "next"))'

- name: sets the prefix and sends as before
  fixture: transactional-id-as-field
  advice: send only inside transactions
  stays: true
  edits:
    - {file: application.properties, old: 'transactional-id=', new: 'transaction-id-prefix='}

- name: renames the key
  fixture: connect-sink-without-override-prefix
  advice: Rename the key
  edits:
    - {file: orders-sink.properties, old: 'consumer.isolation', new: 'consumer.override.isolation'}

- name: adds the key to the factory
  fixture: own-factory-drops-isolation
  advice: Set ConsumerConfig.ISOLATION_LEVEL_CONFIG
  edits:
    - file: Wiring.java
      old: '"earliest");'
      new: '"earliest"); config.put(ConsumerConfig.ISOLATION_LEVEL_CONFIG, "read_committed");'
    - file: Wiring.java
      old: 'import java.util.HashMap;'
      new: "import java.util.HashMap;\nimport org.apache.kafka.clients.consumer.ConsumerConfig;"

- name: sends the offsets to the transaction in Micronaut
  fixture: micronaut-id-without-send-to-transaction
  advice: SEND_TO_TRANSACTION
  edits:
    - file: Pricing.java
      old: 'groupId = "pricing",'
      new: 'groupId = "pricing", offsetStrategy = OffsetStrategy.SEND_TO_TRANSACTION, properties = @Property(name = "max.poll.records", value = "1"),'
    - file: Pricing.java
      old: 'import io.micronaut.configuration.kafka.annotation.ErrorStrategy;'
      new: "import io.micronaut.configuration.kafka.annotation.ErrorStrategy;\nimport io.micronaut.configuration.kafka.annotation.OffsetStrategy;\nimport io.micronaut.context.annotation.Property;"

- name: removes the id in Micronaut
  fixture: micronaut-id-without-send-to-transaction
  advice: 'Set offsetStrategy = OffsetStrategy.SEND_TO_TRANSACTION and max.poll.records=1'
  edits:
    - {file: Pricing.java, old: 'producerTransactionalId = "pricing-${HOSTNAME}",', new: ''}

- name: sets the group of the binding instead
  fixture: cloud-stream-group-of-boot
  advice: group instead
  edits:
    - file: application.properties
      old: 'spring.kafka.consumer.group-id'
      new: 'spring.cloud.stream.bindings.settle-in-0.group'

- name: sets the prefix of the binder instead
  fixture: cloud-stream-prefix-of-boot
  advice: instead. Consumers then need
  edits:
    - file: application.properties
      old: 'spring.kafka.producer.transaction-id-prefix=settle-${HOSTNAME}-'
      new: "spring.kafka.producer.transaction-id-prefix=settle-${HOSTNAME}-\nspring.cloud.stream.kafka.binder.consumer-properties.isolation.level=read_committed"
    - {file: application.properties, old: 'spring.kafka.producer.', new: 'spring.cloud.stream.kafka.binder.transaction.'}

- name: copies the key to the worker
  fixture: connect-override-forbidden
  advice: Move the key to the worker
  stays: true
  edits:
    - file: connect-distributed.properties
      old: 'connector.client.config.override.policy=None'
      new: "connector.client.config.override.policy=None\nconsumer.isolation.level=read_committed"

- name: moves the key to the worker
  fixture: connect-override-forbidden
  advice: Move the key to the worker
  edits:
    - {file: orders-sink.properties, old: 'consumer.override.isolation.level=read_committed', new: ''}
    - file: connect-distributed.properties
      old: 'connector.client.config.override.policy=None'
      new: "connector.client.config.override.policy=None\nconsumer.isolation.level=read_committed"

- name: allows the override
  fixture: connect-override-forbidden
  advice: or allow it
  edits:
    - {file: connect-distributed.properties, old: '=None', new: '=All'}

- name: upgrades the binder for retryable exceptions
  fixture: cloud-stream-retryable-exceptions-with-transactions
  advice: '4.2.1 or later'
  edits:
    - {file: pom.xml, old: '4.1.3', new: '4.2.1'}
    - {file: pom.xml, old: '3.3.5', new: '3.4.5'}

- name: upgrades the binder for dead letters
  fixture: cloud-stream-dead-letters-for-batches-on-old-binder
  advice: Upgrade the binder
  edits:
    - {file: pom.xml, old: '3.2.10', new: '4.2.1'}
    - {file: pom.xml, old: '2.7.18', new: '3.4.5'}

- name: gives the container an error handler
  fixture: cloud-stream-dead-letters-for-batches-on-old-binder
  advice: 'Upgrade the binder to 4.0.2 or later'
  edits:
    - file: application.properties
      old: 'spring.cloud.stream.kafka.bindings.settle-in-0.consumer.enable-dlq=true'
      new: ''
    - file: Functions.java
      old: 'class Functions {'
      new: "class Functions {\n  @Bean\n  ListenerContainerCustomizer<AbstractMessageListenerContainer<?, ?>> deadLetters(KafkaTemplate<Object, Object> kafka) {\n    return (container, topic, group) -> container.setCommonErrorHandler(new DefaultErrorHandler(new DeadLetterPublishingRecoverer(kafka)));\n  }"
    - file: Functions.java
      old: 'import java.util.List;'
      new: "import java.util.List;\nimport org.springframework.cloud.stream.config.ListenerContainerCustomizer;\nimport org.springframework.kafka.core.KafkaTemplate;\nimport org.springframework.kafka.listener.*;"

- name: removes the error function
  fixture: cloud-stream-dead-letters-beside-error-function
  advice: Remove error-handler-definition
  edits:
    - file: application.properties
      old: 'spring.cloud.stream.bindings.settle-in-0.error-handler-definition=onFailure'
      new: ''

- name: leaves the record to the error function
  fixture: cloud-stream-dead-letters-beside-error-function
  advice: 'Remove error-handler-definition'
  edits:
    - file: application.properties
      old: 'spring.cloud.stream.kafka.bindings.settle-in-0.consumer.enable-dlq=true'
      new: ''

- name: takes one record
  fixture: cloud-stream-dead-letters-of-reactive-function
  advice: Take one record
  edits:
    - {file: Functions.java, old: 'Flux<String>, Flux<Long>', new: 'String, Long'}
    - {file: Functions.java, old: 'charges -> charges.map(Long::valueOf)', new: 'Long::valueOf'}

- name: sends failed records on
  fixture: cloud-stream-dead-letters-of-reactive-function
  advice: 'Take one record instead of a Flux'
  edits:
    - file: application.properties
      old: 'spring.cloud.stream.kafka.bindings.settle-in-0.consumer.enable-dlq=true'
      new: ''
    - {file: Functions.java, old: 'settle()', new: 'settle(StreamBridge bridge)'}
    - file: Functions.java
      old: 'map(Long::valueOf)'
      new: 'concatMap(charge -> Mono.just(charge).map(Long::valueOf).onErrorResume(failure -> bridge.send("charges-dead", charge) ? Mono.empty() : Mono.error(failure)))'
    - file: Functions.java
      old: 'publisher.Flux;'
      new: "publisher.Flux;\nimport reactor.core.publisher.Mono;\nimport org.springframework.cloud.stream.function.StreamBridge;"

- name: replaces auto-commit-offset
  fixture: cloud-stream-dropped-auto-commit-offset
  advice: to MANUAL instead
  edits:
    - file: application.properties
      old: 'spring.cloud.stream.kafka.bindings.settle-in-0.consumer.auto-commit-offset=false'
      new: 'spring.cloud.stream.kafka.bindings.settle-in-0.consumer.ack-mode=MANUAL'

- name: sets the ack-mode of the binding instead
  fixture: cloud-stream-ack-mode-of-boot
  advice: to MANUAL instead
  edits:
    - file: application.properties
      old: 'spring.kafka.listener.ack-mode=manual'
      new: 'spring.cloud.stream.kafka.bindings.settle-in-0.consumer.ack-mode=MANUAL'

- name: sets the ack-mode outside the Kafka block
  fixture: cloud-stream-ack-mode-of-boot
  advice: to MANUAL instead
  stays: true
  edits:
    - file: application.properties
      old: 'spring.kafka.listener.ack-mode=manual'
      new: 'spring.cloud.stream.bindings.settle-in-0.consumer.ack-mode=MANUAL'

- name: replaces the prefix by the guarantee
  fixture: cloud-stream-prefix-for-a-topology
  advice: Remove it, and set
  edits:
    - file: application.properties
      old: 'binder.transaction.transaction-id-prefix=settle-${HOSTNAME}-'
      new: 'streams.binder.configuration.processing.guarantee=exactly_once_v2'

- name: sets the guarantee of the message binder
  fixture: cloud-stream-prefix-for-a-topology
  advice: Remove it, and set
  stays: true
  edits:
    - file: application.properties
      old: 'binder.transaction.transaction-id-prefix=settle-${HOSTNAME}-'
      new: 'binder.configuration.processing.guarantee=exactly_once_v2'

- name: keys the rows by offset
  fixture: connect-upsert-without-key
  advice: pk.mode to kafka
  edits:
    - {file: orders-sink.properties, old: '=upsert', new: "=upsert\npk.mode=kafka"}

- name: keys the rows by record key
  fixture: connect-upsert-without-key
  advice: or to record_key
  edits:
    - {file: orders-sink.properties, old: '=upsert', new: "=upsert\npk.mode=record_key\npk.fields=id"}
