- name: commits after the last send
  fixture: closed-without-any-commit
  advice: 'after the last send'
  edits:
    - {file: Shipper.java, old: "crate));\n      }", new: "crate));\n      } writer.commitTransaction();"}

- name: flushes after the last send
  fixture: closed-without-any-commit
  advice: 'after the last send'
  stays: true
  edits:
    - {file: Shipper.java, old: "crate));\n      }", new: "crate));\n      } writer.flush();"}

- name: commits on the path
  fixture: guarded-begin-without-any-commit
  advice: 'on every path'
  edits:
    - {file: Orders.java, old: 'order));', new: 'order)); producer.commitTransaction();'}

- name: commits each poll
  fixture: reactor-commits-after-the-last-poll
  advice: 'Inside the concatMap()'
  edits:
    - {file: Pricing.java, old: '.concatWith(transactions.commit())', new: ''}
    - {file: Pricing.java, old: '.then()', new: '.then(transactions.commit())'}

- name: aborts or closes on failure
  fixture: static-field-of-main
  advice: 'On failure, call abortTransaction()'
  edits:
    - file: StampImport.java
      old: 'producer.beginTransaction();'
      new: 'for (int attempt = 1; ; attempt++) { try { producer.beginTransaction();'
    - file: StampImport.java
      old: 'producer.commitTransaction();'
      new: 'producer.commitTransaction(); break; } catch (ProducerFencedException | OutOfOrderSequenceException | AuthorizationException fatal) { producer.close(); throw fatal; } catch (KafkaException | IOException e) { producer.abortTransaction(); if (attempt == 3) { throw e; } } }'
    - file: StampImport.java
      old: 'package com.example;'
      new: "package com.example;\nimport org.apache.kafka.common.KafkaException;\nimport org.apache.kafka.common.errors.AuthorizationException;\nimport org.apache.kafka.common.errors.OutOfOrderSequenceException;\nimport org.apache.kafka.common.errors.ProducerFencedException;"

- name: sends in a local transaction
  fixture: send-in-after-commit-listener
  advice: 'Send in executeInTransaction'
  edits:
    - file: Returns.java
      old: 'kafka.send("loans-closed", id);'
      new: 'kafka.executeInTransaction(tx -> tx.send("loans-closed", id));'

- name: writes to an outbox
  fixture: send-in-after-commit-listener
  advice: 'Send in executeInTransaction'
  edits:
    - file: Returns.java
      old: 'kafka.send("loans-closed", id);'
      new: 'jdbc.update("INSERT INTO outbox (id) VALUES (?)", id);'
    - {file: Returns.java, old: 'KafkaTemplate<String, String> kafka', new: 'JdbcTemplate jdbc'}
    - {file: Returns.java, old: 'this.kafka = kafka', new: 'this.jdbc = jdbc'}
    - {file: Returns.java, old: '@TransactionalEventListener', new: '@org.springframework.context.event.EventListener'}
    - file: Returns.java
      old: 'package example.library;'
      new: "package example.library;\nimport org.springframework.jdbc.core.JdbcTemplate;"
