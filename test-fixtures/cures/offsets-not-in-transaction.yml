- name: tracks the offset of each record
  fixture: lazy-consumer-and-commit-on-revocation
  advice: 'Before every commit'
  edits:
    - file: Sieve.java
      old: 'it -> producer.send(new ProducerRecord<>("sand", it.key(), it.value()))'
      new: 'it -> { producer.send(new ProducerRecord<>("sand", it.key(), it.value())); offsets.put(new TopicPartition(it.topic(), it.partition()), new OffsetAndMetadata(it.offset() + 1)); }'
    - {file: Sieve.java, old: 'offsets.putAll(batch.nextOffsets());', new: ''}

- name: sends the offsets before the commit
  fixture: committed-by-consumer-afterwards
  advice: 'Call producer.sendOffsetsToTransaction'
  edits:
    - {file: ParcelLabels.java, old: 'parcels.commitSync();', new: ''}
    - file: ParcelLabels.java
      old: 'labels.commitTransaction();'
      new: 'labels.sendOffsetsToTransaction(batch.nextOffsets(), parcels.groupMetadata()); labels.commitTransaction();'

- name: sends the offsets after the commit
  fixture: committed-by-consumer-afterwards
  advice: 'Call producer.sendOffsetsToTransaction'
  stays: true
  edits:
    - file: ParcelLabels.java
      old: 'parcels.commitSync();'
      new: 'labels.sendOffsetsToTransaction(batch.nextOffsets(), parcels.groupMetadata());'

- name: sends no offsets in the map
  fixture: committed-by-consumer-afterwards
  advice: 'Call producer.sendOffsetsToTransaction'
  stays: true
  edits:
    - {file: ParcelLabels.java, old: 'parcels.commitSync();', new: ''}
    - file: ParcelLabels.java
      old: 'labels.commitTransaction();'
      new: 'labels.sendOffsetsToTransaction(new HashMap<>(), parcels.groupMetadata()); labels.commitTransaction();'
    - {file: ParcelLabels.java, old: 'package uk.packline.label;', new: "package uk.packline.label;\nimport java.util.HashMap;"}

- name: declares the manager for objects
  fixture: spring-typed-manager
  advice: 'exactly KafkaTransactionManager<Object, Object>'
  edits:
    - file: Wiring.java
      old: '<String, String> manager(ProducerFactory<String, String>'
      new: '<Object, Object> manager(ProducerFactory<Object, Object>'

- name: sets the manager and sends directly
  fixture: spring-acknowledged-in-transaction
  advice: 'replace executeInTransaction()'
  edits:
    - {file: LiftContainers.java, old: '> consumers', new: '> consumers, KafkaTransactionManager<?, ?> manager'}
    - file: LiftContainers.java
      old: 'return factory;'
      new: 'factory.getContainerProperties().setKafkaAwareTransactionManager(manager); return factory;'
    - file: GatePasses.java
      old: 'template.executeInTransaction(operations -> count(operations, pass, acknowledgment))'
      new: 'count(template, pass, acknowledgment)'
    - file: LiftContainers.java
      old: 'package at.gondel.lift;'
      new: "package at.gondel.lift;\nimport org.springframework.kafka.transaction.KafkaTransactionManager;"

- name: sets the manager but keeps the local transaction
  fixture: spring-acknowledged-in-transaction
  advice: 'replace executeInTransaction()'
  stays: true
  edits:
    - {file: LiftContainers.java, old: '> consumers', new: '> consumers, KafkaTransactionManager<?, ?> manager'}
    - file: LiftContainers.java
      old: 'return factory;'
      new: 'factory.getContainerProperties().setKafkaAwareTransactionManager(manager); return factory;'
    - file: LiftContainers.java
      old: 'package at.gondel.lift;'
      new: "package at.gondel.lift;\nimport org.springframework.kafka.transaction.KafkaTransactionManager;"

- name: sets the manager
  fixture: spring-transactional-service
  advice: 'setKafkaAwareTransactionManager()'
  edits:
    - {file: ContainerSetup.java, old: '> consumers', new: '> consumers, KafkaTransactionManager<?, ?> manager'}
    - file: ContainerSetup.java
      old: 'return factory;'
      new: 'factory.getContainerProperties().setKafkaAwareTransactionManager(manager); return factory;'
    - file: ContainerSetup.java
      old: 'package no.fjordmart.till;'
      new: "package no.fjordmart.till;\nimport org.springframework.kafka.transaction.KafkaTransactionManager;"

- name: sets the manager with the older setter
  fixture: spring-transactional-service
  advice: 'setKafkaAwareTransactionManager()'
  edits:
    - {file: ContainerSetup.java, old: '> consumers', new: '> consumers, KafkaTransactionManager<?, ?> manager'}
    - file: ContainerSetup.java
      old: 'return factory;'
      new: 'factory.getContainerProperties().setTransactionManager(manager); return factory;'
    - file: ContainerSetup.java
      old: 'package no.fjordmart.till;'
      new: "package no.fjordmart.till;\nimport org.springframework.kafka.transaction.KafkaTransactionManager;"

- name: only injects the manager
  fixture: spring-transactional-service
  advice: 'setKafkaAwareTransactionManager()'
  stays: true
  edits:
    - {file: ContainerSetup.java, old: '> consumers', new: '> consumers, KafkaTransactionManager<?, ?> manager'}
    - file: ContainerSetup.java
      old: 'package no.fjordmart.till;'
      new: "package no.fjordmart.till;\nimport org.springframework.kafka.transaction.KafkaTransactionManager;"

- name: receives exactly once
  fixture: reactor-send-transactionally
  advice: 'receiveExactlyOnce'
  edits:
    - {file: Pricing.java, old: '.receive()', new: '.receiveExactlyOnce(sender.transactionManager())'}
    - {file: Pricing.java, old: 'order ->', new: 'poll ->'}
    - file: Pricing.java
      old: 'sendTransactionally(Mono.just(Mono.just(priced(order, order.key()))))'
      new: 'send(poll.map(order -> priced(order, order.key())))'
    - file: Pricing.java
      old: 'then(order.receiverOffset().commit())'
      new: 'concatWith(sender.transactionManager().commit())'

- name: returns the output in Micronaut
  fixture: ../../auto-commit-in-transactional-loop/fires/micronaut-default-strategy-with-transactional-client
  advice: 'Return the output with @SendTo'
  edits:
    - file: Billing.java
      old: '"billing",'
      new: '"billing", offsetStrategy = OffsetStrategy.SEND_TO_TRANSACTION, producerTransactionalId = "billing-${HOSTNAME}", properties = @Property(name = "max.poll.records", value = "1"),'
    - {file: Billing.java, old: 'void bill', new: '@SendTo("invoices") String bill'}
    - {file: Billing.java, old: 'invoices.send(id, order);', new: 'return order;'}
    - file: Billing.java
      old: 'package com.acme;'
      new: "package com.acme;\nimport io.micronaut.configuration.kafka.annotation.OffsetStrategy;\nimport io.micronaut.context.annotation.Property;\nimport io.micronaut.messaging.annotation.SendTo;"

- name: passes the message to the transaction
  fixture: quarkus-transaction-without-message
  advice: 'withTransactionAndAck'
  edits:
    - file: application.properties
      old: '=read_committed'
      new: "=read_committed\nmp.messaging.incoming.bookings.commit-strategy=ignore"
    - {file: Bookings.java, old: 'String booking', new: 'Message<String> booking'}
    - {file: Bookings.java, old: 'withTransaction(', new: 'withTransactionAndAck(booking,'}
    - {file: Bookings.java, old: 'send(booking)', new: 'send(booking.getPayload())'}
    - file: Bookings.java
      old: 'package ferry;'
      new: "package ferry;\nimport org.eclipse.microprofile.reactive.messaging.Message;"

- name: only turns off the commits of the channel
  fixture: quarkus-transaction-without-message
  advice: 'withTransactionAndAck'
  stays: true
  edits:
    - file: application.properties
      old: '=read_committed'
      new: "=read_committed\nmp.messaging.incoming.bookings.commit-strategy=ignore"

- name: sets the prefix of the binder
  fixture: cloud-stream-id-only-on-producer
  advice: 'transaction-id-prefix'
  edits:
    - file: application.properties
      old: 'required-acks=all'
      new: "required-acks=all\nspring.cloud.stream.kafka.binder.transaction.transaction-id-prefix=settle-${HOSTNAME}-"
