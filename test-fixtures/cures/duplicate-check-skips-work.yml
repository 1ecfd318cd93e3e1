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
