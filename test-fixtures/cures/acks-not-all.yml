- name: adds the key to a channel
  fixture: quarkus-default
  advice: mp.messaging.outgoing.tickets.acks=all
  edits:
    - file: application.properties
      old: 'mp.messaging.outgoing.tickets.topic=tickets'
      new: "mp.messaging.outgoing.tickets.topic=tickets\nmp.messaging.outgoing.tickets.acks=all"

- name: adds the key to the incoming channel
  fixture: quarkus-default
  advice: mp.messaging.outgoing.tickets.acks=all
  stays: true
  edits:
    - file: application.properties
      old: 'mp.messaging.outgoing.tickets.topic=tickets'
      new: "mp.messaging.outgoing.tickets.topic=tickets\nmp.messaging.incoming.bookings.acks=all"

- name: adds the key to the binder
  fixture: cloud-stream-default-of-binder
  advice: spring.cloud.stream.kafka.binder.required-acks=all
  edits:
    - file: application.properties
      old: 'spring.cloud.stream.kafka.default.producer.sync=true'
      new: "spring.cloud.stream.kafka.default.producer.sync=true\nspring.cloud.stream.kafka.binder.required-acks=all"

- name: changes the value in code
  fixture: offset-of-the-result-without-answers
  advice: Set acks to all
  edits:
    - {file: KayakTours.java, old: '"0"', new: '"all"'}

- name: changes the Boot property
  fixture: acks-one-in-a-promised-pipeline
  advice: acks=all
  edits:
    - {file: application.properties, old: 'acks=1', new: 'acks=all'}
