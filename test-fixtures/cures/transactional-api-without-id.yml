- name: adds the prefix to the table
  fixture: flink-table-without-prefix
  advice: 'sink.transactional-id-prefix'
  edits:
    - file: ReadingsJob.java
      old: '''exactly-once'','
      new: '''exactly-once'', ''sink.transactional-id-prefix'' = ''meters-readings'','

- name: adds the prefix to the source table
  fixture: flink-table-without-prefix
  advice: 'sink.transactional-id-prefix'
  stays: true
  edits:
    - {file: ReadingsJob.java, old: '''meters'',', new: '''meters'', ''sink.transactional-id-prefix'' = ''meters-readings'','}

- name: adds the prefix to the sink
  fixture: flink-sink-without-prefix
  advice: 'setTransactionalIdPrefix'
  edits:
    - {file: ReadingsJob.java, old: 'EXACTLY_ONCE)', new: 'EXACTLY_ONCE).setTransactionalIdPrefix("meters-readings")'}

- name: sets the prefix on the factory
  fixture: manager-without-prefix
  advice: 'Call setTransactionIdPrefix()'
  edits:
    - file: Wiring.java
      old: 'return factory;'
      new: 'factory.setTransactionIdPrefix("ferry-" + System.getenv("HOSTNAME") + "-"); return factory;'

- name: sets the property that its own factory ignores
  fixture: manager-without-prefix
  advice: 'Call setTransactionIdPrefix()'
  stays: true
  edits:
    - file: application.properties
      old: '=kafka:9092'
      new: "=kafka:9092\nspring.kafka.producer.transaction-id-prefix=ferry-${HOSTNAME}-"

- name: sets the id after loading the file
  fixture: settings-of-a-file
  advice: 'in code'
  edits:
    - file: FerryTickets.java
      old: 'config.load(in);'
      new: 'config.load(in); config.put("transactional.id", "tickets-" + System.getenv("HOSTNAME"));'

- name: sets the id in the file
  fixture: settings-of-a-file
  advice: 'in code'
  stays: true
  edits:
    - {file: producer.properties, old: 'acks=all', new: "acks=all\ntransactional.id=tickets-1"}

- name: passes the property to the factory
  fixture: own-factory-drops-prefix
  advice: 'to setTransactionIdPrefix()'
  edits:
    - file: Wiring.java
      old: 'producers()'
      new: 'producers(@Value("${spring.kafka.producer.transaction-id-prefix}") String prefix)'
    - {file: Wiring.java, old: 'return factory;', new: 'factory.setTransactionIdPrefix(prefix); return factory;'}
    - file: Wiring.java
      old: 'package com.acme.ferry;'
      new: "package com.acme.ferry;\nimport org.springframework.beans.factory.annotation.Value;"

- name: sets the id in the code
  fixture: begin-under-a-condition
  advice: 'Call initTransactions() once'
  edits:
    - {file: Orders.java, old: '<>(props);', new: '<>(props); producer.initTransactions();'}
    - file: Orders.java
      old: '"kafka:9092");'
      new: '"kafka:9092"); props.put(ProducerConfig.TRANSACTIONAL_ID_CONFIG, "orders-" + System.getenv("HOSTNAME"));'
    - file: Orders.java
      old: 'package com.acme;'
      new: "package com.acme;\nimport org.apache.kafka.clients.producer.ProducerConfig;"

- name: sets the id after creating the producer
  fixture: begin-under-a-condition
  advice: 'Call initTransactions() once'
  stays: true
  edits:
    - file: Orders.java
      old: '<>(props);'
      new: '<>(props); props.put(ProducerConfig.TRANSACTIONAL_ID_CONFIG, "orders-" + System.getenv("HOSTNAME")); producer.initTransactions();'
    - file: Orders.java
      old: 'package com.acme;'
      new: "package com.acme;\nimport org.apache.kafka.clients.producer.ProducerConfig;"

- name: sets the prefix in the profile
  fixture: prefix-only-in-staging
  advice: 'in the profile ''prod'''
  edits:
    - file: application-prod.properties
      old: '=kafka:9092'
      new: "=kafka:9092\nspring.kafka.producer.transaction-id-prefix=ferry-${HOSTNAME}-"

- name: sets the prefix
  fixture: template-without-prefix
  advice: 'Set spring.kafka.producer.transaction-id-prefix'
  edits:
    - file: application.properties
      old: '=kafka:9092'
      new: "=kafka:9092\nspring.kafka.producer.transaction-id-prefix=ferry-${HOSTNAME}-"
