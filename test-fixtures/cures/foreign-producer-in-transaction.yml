- name: sets the prefix of the binder
  fixture: cloud-stream-manager-only-on-input
  advice: 'Give input and output the same'
  edits:
    - file: application.properties
      old: 'required-acks=all'
      new: "required-acks=all\nspring.cloud.stream.kafka.binder.transaction.transaction-id-prefix=settle-${HOSTNAME}-"

- name: names one manager in both bindings
  fixture: cloud-stream-manager-only-on-input
  advice: 'Give input and output the same'
  edits:
    - file: application.properties
      old: '=kafkaTransactions'
      new: "=kafkaTransactions\nspring.cloud.stream.kafka.bindings.tickets.producer.transaction-manager=kafkaTransactions"

- name: uses one binder
  fixture: cloud-stream-two-binders
  advice: 'send through one of them'
  edits:
    - {file: application.properties, old: 'binder=west', new: 'binder=east'}

- name: sends directly
  fixture: local-transaction-under-container
  advice: 'Remove executeInTransaction'
  edits:
    - {file: Returns.java, old: 'executeInTransaction(tx -> tx.send("loans-closed", id))', new: 'send("loans-closed", id)'}

- name: returns the record
  fixture: micronaut-client-in-a-transactional-listener
  advice: 'Return the record'
  edits:
    - {file: Pricing.java, old: 'invoices.send(id, order);', new: ''}
    - {file: Pricing.java, old: '@SendTo("priced-orders")', new: '@SendTo({"priced-orders", "invoices"})'}

- name: sends with the owner
  fixture: other-value-type-other-producer
  advice: 'the producer that owns'
  edits:
    - {file: DiveLogs.java, old: 'profiles.send(', new: 'dives.send('}
    - {file: DiveLogs.java, old: 'diver, profile)', new: 'diver, Base64.getEncoder().encodeToString(profile))'}
    - {file: DiveLogs.java, old: 'package com.kelpforest.dive;', new: "package com.kelpforest.dive;\nimport java.util.Base64;"}

- name: flushes the other producer
  fixture: other-value-type-other-producer
  advice: 'the producer that owns'
  stays: true
  edits:
    - {file: DiveLogs.java, old: 'dives.commitTransaction();', new: 'profiles.flush(); dives.commitTransaction();'}

- name: sends with the emitter of the transaction
  fixture: quarkus-emitter
  advice: 'Send with the emitter'
  edits:
    - file: Bookings.java
      old: 'invoices.send(booking.getPayload());'
      new: 'emitter.send(Message.of(booking.getPayload()).addMetadata(OutgoingKafkaRecordMetadata.builder().withTopic("invoices").build()));'
    - file: Bookings.java
      old: 'package ferry;'
      new: "package ferry;\nimport io.smallrye.reactive.messaging.kafka.api.OutgoingKafkaRecordMetadata;"

- name: builds the template on the factory of the manager
  fixture: plain-template-under-container
  advice: 'on the producer factory of the transaction manager'
  edits:
    - {file: Setup.java, old: 'kafka()', new: 'kafka(ProducerFactory<String, String> producers)'}
    - file: Setup.java
      old: "new DefaultKafkaProducerFactory<>(\n            Map.of(\"bootstrap.servers\", System.getenv(\"KAFKA_SERVERS\")))"
      new: 'producers'
    - file: Setup.java
      old: 'package example.library;'
      new: "package example.library;\nimport org.springframework.kafka.core.ProducerFactory;"
