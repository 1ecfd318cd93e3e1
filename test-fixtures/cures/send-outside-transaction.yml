- name: declares a manager for objects
  fixture: id-as-free-property
  advice: 'exactly KafkaTransactionManager<Object, Object>'
  edits:
    - file: src/main/java/com/acme/ferry/Wiring.java
      new: |
        package com.acme.ferry;
        import org.springframework.context.annotation.Bean;
        import org.springframework.context.annotation.Configuration;
        import org.springframework.kafka.core.ProducerFactory;
        import org.springframework.kafka.transaction.KafkaTransactionManager;
        @Configuration
        class Wiring {
          @Bean
          KafkaTransactionManager<Object, Object> manager(ProducerFactory<Object, Object> producers) {
            return new KafkaTransactionManager<>(producers);
          }
        }

- name: declares a manager for strings
  fixture: id-as-free-property
  advice: 'exactly KafkaTransactionManager<Object, Object>'
  stays: true
  edits:
    - file: src/main/java/com/acme/ferry/Wiring.java
      new: |
        package com.acme.ferry;
        import org.springframework.context.annotation.Bean;
        import org.springframework.context.annotation.Configuration;
        import org.springframework.kafka.core.ProducerFactory;
        import org.springframework.kafka.transaction.KafkaTransactionManager;
        @Configuration
        class Wiring {
          @Bean
          KafkaTransactionManager<String, String> manager(ProducerFactory<String, String> producers) {
            return new KafkaTransactionManager<>(producers);
          }
        }

- name: sends in withTransaction
  fixture: quarkus-emitter-with-transactional-id
  advice: 'Inject KafkaTransactions'
  edits:
    - {file: Bookings.java, old: 'Emitter<String>', new: 'KafkaTransactions<String>'}
    - file: Bookings.java
      old: 'tickets.send(booking)'
      new: 'tickets.withTransaction(emitter -> { emitter.send(booking); return Uni.createFrom().voidItem(); }).subscribeAsCompletionStage()'
    - file: Bookings.java
      old: 'package ferry;'
      new: "package ferry;\nimport io.smallrye.mutiny.Uni;\nimport io.smallrye.reactive.messaging.kafka.transactions.KafkaTransactions;"

- name: removes the id of the channel
  fixture: quarkus-emitter-with-transactional-id
  advice: 'Inject KafkaTransactions'
  edits:
    - {file: application.properties, old: 'mp.messaging.outgoing.tickets.transactional.id=tickets-${HOSTNAME}', new: ''}

- name: moves the id to the client
  fixture: micronaut-id-only-in-the-file
  advice: 'Move the id'
  edits:
    - {file: application.yml, old: 'transactional.id: invoices-${HOSTNAME}', new: 'acks: all'}
    - file: InvoiceController.java
      old: 'invoices.send(id, invoice);'
      new: 'synchronized (invoices) { invoices.send(id, invoice); }'
    - file: InvoiceClient.java
      old: 'Client("invoices")'
      new: 'Client(id = "invoices", transactionalId = "invoices-${HOSTNAME}")'

- name: removes the id of the client
  fixture: micronaut-id-only-in-the-file
  advice: 'Move the id'
  edits:
    - {file: application.yml, old: 'transactional.id: invoices-${HOSTNAME}', new: 'acks: all'}

- name: wraps the send
  fixture: private-producer-never-begins
  advice: 'Move the send'
  edits:
    - file: Orders.java
      old: 'producer.send(new ProducerRecord<>("orders", order));'
      new: 'producer.beginTransaction(); producer.send(new ProducerRecord<>("orders", order)); producer.commitTransaction();'

- name: begins without committing
  fixture: private-producer-never-begins
  advice: 'Move the send'
  stays: true
  edits:
    - file: Orders.java
      old: 'producer.send(new ProducerRecord<>("orders", order));'
      new: 'producer.beginTransaction(); producer.send(new ProducerRecord<>("orders", order));'

- name: sets the manager
  fixture: container-without-manager
  advice: 'setKafkaAwareTransactionManager()'
  edits:
    - {file: Wiring.java, old: '> consumers', new: '> consumers, KafkaTransactionManager<?, ?> manager'}
    - file: Wiring.java
      old: 'return factory;'
      new: 'factory.getContainerProperties().setKafkaAwareTransactionManager(manager); return factory;'
    - file: Wiring.java
      old: 'package com.acme.ferry;'
      new: "package com.acme.ferry;\nimport org.springframework.kafka.transaction.KafkaTransactionManager;"

- name: sends in a local transaction
  fixture: scheduled-template
  advice: 'Send inside executeInTransaction()'
  edits:
    - file: Timetable.java
      old: 'kafka.send("departures", "next")'
      new: 'kafka.executeInTransaction(tx -> tx.send("departures", "next"))'

- name: annotates the scheduled method
  fixture: scheduled-template
  advice: 'Send inside executeInTransaction()'
  edits:
    - {file: Timetable.java, old: 'public void', new: '@Transactional public void'}
    - file: Timetable.java
      old: 'package com.acme.ferry;'
      new: "package com.acme.ferry;\nimport org.springframework.transaction.annotation.Transactional;"

- name: annotates a method that is called on this
  fixture: scheduled-template
  advice: 'Send inside executeInTransaction()'
  stays: true
  edits:
    - {file: Timetable.java, old: 'publish() {', new: 'publish() { send(); } @Transactional public void send() {'}
    - file: Timetable.java
      old: 'package com.acme.ferry;'
      new: "package com.acme.ferry;\nimport org.springframework.transaction.annotation.Transactional;"

- name: sends on the calling thread
  fixture: template-on-another-thread
  advice: 'Send on the calling thread'
  edits:
    - file: Returns.java
      old: "pool.submit( // expect: unchecked-send (info)\n        () -> {\n          // expect: send-outside-transaction\n          kafka.send(\"loans-closed\", id);\n        });"
      new: 'kafka.send("loans-closed", id);'

- name: gives the task its own transaction
  fixture: template-on-another-thread
  advice: 'Send on the calling thread'
  edits:
    - file: Returns.java
      old: 'kafka.send("loans-closed", id);'
      new: 'kafka.executeInTransaction(tx -> tx.send("loans-closed", id));'
