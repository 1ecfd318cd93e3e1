- name: adds acks to a channel
  fixture: smallrye-without-quarkus
  advice: mp.messaging.outgoing.tickets.acks=all
  edits:
    - file: microprofile-config.properties
      old: 'mp.messaging.outgoing.tickets.transactional.id=tickets-${HOSTNAME}'
      new: "mp.messaging.outgoing.tickets.transactional.id=tickets-${HOSTNAME}\nmp.messaging.outgoing.tickets.acks=all"

- name: adds acks to the binder
  fixture: cloud-stream-default-acks
  advice: spring.cloud.stream.kafka.binder.required-acks=all
  edits:
    - file: application.properties
      old: 'spring.cloud.stream.kafka.binder.transaction.transaction-id-prefix=settle-${HOSTNAME}-'
      new: "spring.cloud.stream.kafka.binder.transaction.transaction-id-prefix=settle-${HOSTNAME}-\nspring.cloud.stream.kafka.binder.required-acks=all"

- name: replaces retries
  fixture: no-retries-as-text
  advice: limit retrying
  edits:
    - {file: SailingWriter.java, old: '"retries", "0"', new: '"delivery.timeout.ms", "45000"'}

- name: turns idempotence on
  fixture: boot-free-properties
  advice: idempotence=true
  edits:
    - {file: application.properties, old: '=false', new: '=true'}

- name: changes acks in a client file
  fixture: client-properties-file
  advice: Set acks to all
  edits:
    - {file: producer.properties, old: 'acks=1', new: 'acks=all'}

- name: changes acks of a connector
  fixture: connect-exactly-once-source
  advice: override.acks=all
  edits:
    - {file: orders-source.properties, old: 'acks=1', new: 'acks=all'}

- name: sets acks on the worker that the connector overrides
  fixture: connect-exactly-once-source
  advice: override.acks=all
  stays: true
  edits:
    - file: connect-distributed.properties
      old: 'exactly.once.source.support=enabled'
      new: "exactly.once.source.support=enabled\nproducer.acks=all"
