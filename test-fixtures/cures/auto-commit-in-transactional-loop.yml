- name: adds the key to a client file
  fixture: only-producer-and-consumer-file
  advice: enable.auto.commit=false
  edits:
    - file: consumer.properties
      old: 'isolation.level=read_committed'
      new: "isolation.level=read_committed\nenable.auto.commit=false"

- name: adds the key to the file of the producer
  fixture: only-producer-and-consumer-file
  advice: enable.auto.commit=false
  stays: true
  edits:
    - file: producer.properties
      old: 'transactional.id=locks-${HOSTNAME}'
      new: "transactional.id=locks-${HOSTNAME}\nenable.auto.commit=false"

- name: adds the Boot property
  fixture: taken-from-factory-without-container
  advice: spring.kafka.consumer.enable-auto-commit=false
  edits:
    - file: application.properties
      old: 'spring.kafka.producer.transaction-id-prefix=mill-${HOSTNAME}-'
      new: "spring.kafka.producer.transaction-id-prefix=mill-${HOSTNAME}-\nspring.kafka.consumer.enable-auto-commit=false"

- name: adds a dotted property that Boot does not bind
  fixture: taken-from-factory-without-container
  advice: enable-auto-commit=false
  stays: true
  edits:
    - file: application.properties
      old: 'spring.kafka.producer.transaction-id-prefix=mill-${HOSTNAME}-'
      new: "spring.kafka.producer.transaction-id-prefix=mill-${HOSTNAME}-\nspring.kafka.consumer.enable.auto.commit=false"

- name: adds the key in code
  fixture: loop-without-servers
  advice: Set ConsumerConfig.ENABLE_AUTO_COMMIT_CONFIG
  edits:
    - file: Locks.java
      old: 'in.put("group.id", "locks");'
      new: 'in.put("group.id", "locks"); in.put(ConsumerConfig.ENABLE_AUTO_COMMIT_CONFIG, "false");'
    - file: Locks.java
      old: 'import java.time.Duration;'
      new: "import java.time.Duration;\nimport org.apache.kafka.clients.consumer.ConsumerConfig;"

- name: adds the key after the consumer is created
  fixture: loop-without-servers
  advice: Set ConsumerConfig.ENABLE_AUTO_COMMIT_CONFIG
  stays: true
  edits:
    - file: Locks.java
      old: 'producer.initTransactions();'
      new: 'producer.initTransactions(); in.put("enable.auto.commit", "false");'

- name: changes the variable of a manifest
  fixture: manifest-alone
  advice: ENABLE_AUTO_COMMIT to false
  edits:
    - {file: deployment.yaml, old: '"true"', new: '"false"'}

- name: changes the value in a Quarkus profile
  fixture: quarkus-shared-key-in-production
  advice: enable.auto.commit
  edits:
    - {file: application.properties, old: 'commit=true', new: 'commit=false'}

- name: changes the value in the common properties
  fixture: spring-common-client-properties
  advice: enable.auto.commit
  edits:
    - {file: application.properties, old: 'commit=true', new: 'commit=false'}

- name: changes the value in a client file
  fixture: only-file-of-an-outside-consumer
  advice: enable.auto.commit
  edits:
    - {file: consumer.properties, old: 'commit=true', new: 'commit=false'}

- name: changes the value in a file without code
  fixture: two-lines-in-one-file
  advice: enable.auto.commit
  edits:
    - {file: application.properties, old: 'commit=true', new: 'commit=false'}

- name: changes the value in a binding
  fixture: cloud-stream-binding-configuration
  advice: enable.auto.commit
  edits:
    - {file: application.properties, old: 'commit=true', new: 'commit=false'}

- name: changes the value in Boot YAML
  fixture: boot-settings-alone
  advice: 'commit: false'
  edits:
    - {file: application.yml, old: 'commit: true', new: 'commit: false'}

- name: changes the value in Micronaut
  fixture: micronaut-file-overrides-the-offset-strategy
  advice: 'commit: false'
  edits:
    - {file: application.yml, old: 'commit: true', new: 'commit: false'}

- name: sets the Boot field that the properties override
  fixture: spring-nested-consumer-properties
  advice: 'commit: false'
  stays: true
  edits:
    - file: application.yaml
      old: 'group-id: paper-grading'
      new: "group-id: paper-grading\n      enable-auto-commit: false"

- name: commits synchronously in Micronaut
  fixture: micronaut-default-strategy-with-transactional-client
  advice: OffsetStrategy.SYNC
  edits:
    - {file: Billing.java, old: 'groupId = "billing",', new: 'groupId = "billing", offsetStrategy = OffsetStrategy.SYNC,'}
    - file: Billing.java
      old: 'import io.micronaut.configuration.kafka.annotation.ErrorStrategy;'
      new: "import io.micronaut.configuration.kafka.annotation.ErrorStrategy;\nimport io.micronaut.configuration.kafka.annotation.OffsetStrategy;"

- name: sends the offsets to the transaction in Micronaut
  fixture: micronaut-default-strategy-with-transactional-client
  advice: 'return the output with @SendTo'
  edits:
    - file: Billing.java
      old: 'groupId = "billing",'
      new: 'groupId = "billing", offsetStrategy = OffsetStrategy.SEND_TO_TRANSACTION, producerTransactionalId = "billing-${HOSTNAME}", properties = @Property(name = "max.poll.records", value = "1"),'
    - {file: Billing.java, old: 'void bill', new: '@SendTo("invoices") String bill'}
    - {file: Billing.java, old: 'invoices.send(id, order);', new: 'return order;'}
    - file: Billing.java
      old: 'import io.micronaut.configuration.kafka.annotation.ErrorStrategy;'
      new: "import io.micronaut.configuration.kafka.annotation.ErrorStrategy;\nimport io.micronaut.configuration.kafka.annotation.OffsetStrategy;\nimport io.micronaut.context.annotation.Property;\nimport io.micronaut.messaging.annotation.SendTo;"

- name: turns it off and sends the offsets
  fixture: only-commit-of-the-loop
  advice: and call sendOffsetsToTransaction
  edits:
    - {file: Locks.java, old: '"read_committed");', new: '"read_committed"); in.put("enable.auto.commit", "false");'}
    - file: Locks.java
      old: 'boat.value())));'
      new: 'boat.value()))); producer.sendOffsetsToTransaction(boats.nextOffsets(), consumer.groupMetadata());'

- name: turns it off in the transactional mode
  fixture: only-commit-of-another-mode
  advice: only in the transactional mode
  edits:
    - file: Locks.java
      old: '"read_committed");'
      new: '"read_committed"); if (eos) in.put("enable.auto.commit", "false");'

- name: turns it off for the transactional loop
  fixture: only-commit-of-another-loop
  advice: Leave it on for the other loop
  edits:
    - file: Locks.java
      old: '"read_committed");'
      new: '"read_committed"); if (manual) in.put("enable.auto.commit", "false");'
    - {file: Locks.java, old: '> open()', new: '> open(boolean manual)'}
    - {file: Locks.java, old: 'watcher = open(', new: 'watcher = open(false'}
    - {file: Locks.java, old: 'consumer = open(', new: 'consumer = open(true'}

- name: turns it off for the other loop
  fixture: only-commit-of-another-loop
  advice: Leave it on for the other loop
  stays: true
  edits:
    - file: Locks.java
      old: '"read_committed");'
      new: '"read_committed"); if (manual) in.put("enable.auto.commit", "false");'
    - {file: Locks.java, old: '> open()', new: '> open(boolean manual)'}
    - {file: Locks.java, old: 'watcher = open(', new: 'watcher = open(true'}
    - {file: Locks.java, old: 'consumer = open(', new: 'consumer = open(false'}
