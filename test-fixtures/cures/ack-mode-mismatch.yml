- name: commits after each poll
  fixture: loop-never-commits
  advice: Call commitSync() after
  edits:
    - file: Orders.java
      old: |-
        billing.charge(record.value());
                }
      new: |-
        billing.charge(record.value());
                }
                  consumer.commitSync();

- name: commits the whole poll after its first record
  fixture: loop-never-commits
  advice: Call commitSync() after
  stays: true
  edits:
    - file: Orders.java
      old: 'billing.charge(record.value());'
      new: |-
        billing.charge(record.value());
                  consumer.commitSync();

- name: acknowledges in the subscriber
  fixture: reactor-flux-bean-is-never-acknowledged
  advice: receiverOffset().acknowledge()
  edits:
    - file: Returns.java
      old: 'ledger.book(record.value());'
      new: |-
        ledger.book(record.value());
                  record.receiverOffset().acknowledge();

- name: removes the parameter
  fixture: own-factory-ignores-the-property
  advice: Remove the parameter
  edits:
    - {file: Returns.java, old: ', Acknowledgment ack', new: ''}
    - {file: Returns.java, old: 'ack.acknowledge();', new: ''}

- name: sets the mode on the factory
  fixture: own-factory-ignores-the-property
  advice: setAckMode(AckMode.MANUAL)
  edits:
    - file: Setup.java
      old: 'return factory;'
      new: |-
        factory.getContainerProperties().setAckMode(AckMode.MANUAL);
            return factory;
    - file: Setup.java
      old: 'package example.library;'
      new: |-
        package example.library;
        import org.springframework.kafka.listener.ContainerProperties.AckMode;

- name: changes the property that the factory ignores
  fixture: own-factory-ignores-the-property
  advice: setAckMode(AckMode.MANUAL)
  stays: true
  edits:
    - {file: application.properties, old: '=manual', new: '=manual_immediate'}

- name: sets the Boot property
  fixture: default-mode
  advice: set spring.kafka.listener.ack-mode to manual
  edits:
    - file: application.properties
      old: '=earliest'
      new: |-
        =earliest
        spring.kafka.listener.ack-mode=manual

- name: turns auto-commit off
  fixture: manual-with-auto-commit
  advice: Set this value to false
  edits:
    - {file: Returns.java, old: 'commit=true', new: 'commit=false'}

- name: takes the parameter and acknowledges
  fixture: manual-without-parameter
  advice: Take an Acknowledgment parameter
  edits:
    - {file: Returns.java, old: 'String id', new: 'String id, Acknowledgment ack'}
    - file: Returns.java
      old: ', id);'
      new: |-
        , id);
            ack.acknowledge();
    - file: Returns.java
      old: 'package example.library;'
      new: |-
        package example.library;
        import org.springframework.kafka.support.Acknowledgment;

- name: only takes the parameter
  fixture: manual-without-parameter
  advice: Take an Acknowledgment parameter
  stays: true
  edits:
    - {file: Returns.java, old: 'String id', new: 'String id, Acknowledgment ack'}
    - file: Returns.java
      old: 'package example.library;'
      new: |-
        package example.library;
        import org.springframework.kafka.support.Acknowledgment;

- name: passes the acknowledgment on
  fixture: quarkus-new-message
  advice: message.withPayload(result)
  edits:
    - {file: Bookings.java, old: 'Message.of', new: 'booking.withPayload'}

- name: sets the commit strategy
  fixture: quarkus-never-commits
  advice: commit-strategy=throttled
  edits:
    - {file: application.properties, old: '=ignore', new: '=throttled'}

- name: sets the mode of the binding
  fixture: cloud-stream-header-is-null
  advice: 'Set spring.cloud.stream.kafka.bindings.settle-in-0.consumer.ack-mode to MANUAL'
  edits:
    - file: application.properties
      old: '=settlement'
      new: |-
        =settlement
        spring.cloud.stream.kafka.bindings.settle-in-0.consumer.ack-mode=MANUAL

- name: removes the acknowledgment
  fixture: cloud-stream-header-is-null
  advice: 'Set spring.cloud.stream.kafka.bindings.settle-in-0.consumer.ack-mode to MANUAL'
  edits:
    - file: Functions.java
      old: 'message.getHeaders().get(KafkaHeaders.ACKNOWLEDGMENT, Acknowledgment.class).acknowledge();'
      new: ''

- name: acknowledges the header
  fixture: cloud-stream-never-acknowledges
  advice: Take a Message
  edits:
    - {file: Functions.java, old: 'Consumer<String>', new: 'Consumer<Message<String>>'}
    - {file: Functions.java, old: 'charge ->', new: 'charge -> {'}
    - file: Functions.java
      old: ', charge);'
      new: |-
        , charge.getPayload());
            charge.getHeaders().get(KafkaHeaders.ACKNOWLEDGMENT, Acknowledgment.class).acknowledge();
          };
    - file: Functions.java
      old: 'package com.acme;'
      new: |-
        package com.acme;
        import org.springframework.kafka.support.Acknowledgment;
        import org.springframework.kafka.support.KafkaHeaders;
        import org.springframework.messaging.Message;

- name: leaves the mode at its default
  fixture: cloud-stream-never-acknowledges
  advice: Take a Message
  edits:
    - file: application.properties
      old: 'spring.cloud.stream.kafka.bindings.settle-in-0.consumer.ack-mode=MANUAL'
      new: ''

- name: acknowledges in Micronaut
  fixture: micronaut-never-commits
  advice: 'Take an Acknowledgement parameter and call ack() when the record has been processed'
  edits:
    - {file: Billing.java, old: 'String order', new: 'String order, Acknowledgement acknowledgement'}
    - file: Billing.java
      old: 'invoices.send(id, order);'
      new: |-
        invoices.send(id, order);
            acknowledgement.ack();
    - file: Billing.java
      old: 'package com.acme;'
      new: |-
        package com.acme;
        import io.micronaut.messaging.Acknowledgement;

- name: lets Micronaut commit
  fixture: micronaut-never-commits
  advice: 'Take an Acknowledgement parameter and call ack() when the record has been processed'
  edits:
    - {file: Billing.java, old: 'DISABLED', new: 'SYNC'}
