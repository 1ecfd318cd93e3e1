- name: marks after a write that is safe to repeat
  fixture: ../../external-effect-in-transaction/fires/redis-key-guards-database-write
  advice: only after its processing has succeeded
  edits:
    - file: UsageBooker.java
      old: 'if (redis.setnx("booked:" + reading.key() + ":" + reading.offset(), "") == 1)'
      new: |-
        String eventId = reading.topic() + "-" + reading.partition() + "-" + reading.offset();
            if (!redis.exists("booked:" + eventId))
    - file: UsageBooker.java
      old: |-
        jdbc.update(
                  "update meter set used = used + ? where number = ?",
                  Long.valueOf(reading.value()),
                  reading.key());
      new: |-
        jdbc.update("insert into usage (event_id, used) values (?, ?) on conflict do nothing", eventId, reading.value());
              redis.set("booked:" + eventId, "");

- name: splits the check and still marks first
  fixture: ../../external-effect-in-transaction/fires/redis-key-guards-database-write
  advice: only after its processing has succeeded
  stays: true
  edits:
    - file: UsageBooker.java
      old: 'if (redis.setnx("booked:" + reading.key() + ":" + reading.offset(), "") == 1)'
      new: |-
        String eventId = reading.topic() + "-" + reading.partition() + "-" + reading.offset();
            if (!redis.exists("booked:" + eventId))
    - file: UsageBooker.java
      old: 'jdbc.update('
      new: |-
        redis.set("booked:" + eventId, "");
              jdbc.update(

- name: marks and writes in one transaction
  fixture: ../../external-effect-in-transaction/fires/redis-key-guards-database-write
  advice: do both in one transaction
  edits:
    - file: UsageBooker.java
      old: 'redis.setnx("booked:" + reading.key() + ":" + reading.offset(), "")'
      new: 'jdbc.update("insert into booked (id) values (?) on conflict do nothing", reading.topic() + "-" + reading.partition() + "-" + reading.offset())'
    - file: UsageBooker.java
      old: 'book(reading);'
      new: 'new TransactionTemplate(new JdbcTransactionManager(jdbc.getDataSource())).executeWithoutResult(status -> book(reading));'
    - file: UsageBooker.java
      old: 'package se.norrsken.meters;'
      new: |-
        package se.norrsken.meters;
        import org.springframework.jdbc.support.JdbcTransactionManager;
        import org.springframework.transaction.support.TransactionTemplate;

- name: remembers the id after the commit
  fixture: mark-in-memory-before-the-commit
  advice: 'The processed ids are in memory, outside any transaction'
  edits:
    - file: OrderListener.java
      old: |-
        @Transactional
          public
      new: 'public'
    - file: OrderListener.java
      old: 'JdbcTemplate jdbc;'
      new: |-
        JdbcTemplate jdbc;
          private final TransactionTemplate database;
    - file: OrderListener.java
      old: 'jdbc.update("INSERT INTO orders (id) VALUES (?) ON CONFLICT DO NOTHING", id)'
      new: 'database.executeWithoutResult(status -> jdbc.update("INSERT INTO orders (id) VALUES (?) ON CONFLICT DO NOTHING", id))'
    - file: OrderListener.java
      old: 'package com.acme;'
      new: |-
        package com.acme;
        import org.springframework.transaction.support.TransactionTemplate;

- name: stores the id with the other writes
  fixture: mark-in-memory-before-the-commit
  advice: in the same database transaction
  edits:
    - file: OrderListener.java
      old: '!done.contains(id)'
      new: 'jdbc.update("INSERT INTO inbox (id) VALUES (?) ON CONFLICT DO NOTHING", id) == 1'
    - {file: OrderListener.java, old: 'done.add(id);', new: ''}

- name: adds the topic and partition to the offset
  fixture: offset-as-key-in-a-transaction
  advice: add the topic and partition
  edits:
    - file: OrderListener.java
      old: 'String.valueOf(order.offset())'
      new: 'order.topic() + "-" + order.partition() + "-" + order.offset()'

- name: adds only the topic to the offset
  fixture: offset-as-key-in-a-transaction
  advice: add the topic and partition
  stays: true
  edits:
    - {file: OrderListener.java, old: 'String.valueOf(order.offset())', new: 'order.topic() + "-" + order.offset()'}

- name: turns the check around
  fixture: ../../../delivery/faulty-duplicate-check/sp-inverted-check-beside-a-transactional-send
  advice: if the insert has changed a row
  edits:
    - {file: PaymentService.java, old: 'if (fresh)', new: 'if (!fresh)'}

- name: rolls back on a checked exception
  fixture: checked-exception-of-the-jdk
  advice: Add rollbackFor = Exception.class to the @Transactional of Returns.onReturn
  edits:
    - {file: Returns.java, old: '@Transactional', new: '@Transactional(rollbackFor = Exception.class)'}

- name: rolls back on a checked exception under JTA
  fixture: checked-exception-under-jta
  advice: Add rollbackOn = Exception.class
  edits:
    - {file: Returns.java, old: 'transaction.Transactional', new: 'transaction.Transactional(rollbackOn = Exception.class)'}

- name: ends the exemption of a checked exception
  fixture: checked-exception-exempted
  advice: remove its noRollbackFor
  edits:
    - {file: Returns.java, old: ', noRollbackFor = IOException.class', new: ''}

- name: gives the second inbox call its own step
  fixture: inbox-calls-with-one-id
  advice: its own step
  edits:
    - file: Returns.java
      old: |-
        });
            inbox.runOnce("Returns.on:"
      new: |-
        });
            inbox.runOnce("Returns.count:"
