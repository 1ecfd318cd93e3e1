- name: commits more often
  fixture: timer-slower-than-timeout
  advice: every 30000 ms
  edits:
    - {file: Batcher.java, old: '90, 90', new: '30, 30'}

- name: shortens only the first delay
  fixture: timer-slower-than-timeout
  advice: every 30000 ms
  stays: true
  edits:
    - {file: Batcher.java, old: '90, 90', new: '30, 90'}

- name: raises the timeout
  fixture: timer-slower-than-timeout
  advice: 'Commit every 30000 ms or more often'
  edits:
    - {file: Batcher.java, old: '"kafka:9092");', new: '"kafka:9092"); config.put("transaction.timeout.ms", 180_000);'}

- name: polls fewer records
  fixture: batch-listener-of-payloads
  advice: Lower max.poll.records
  edits:
    - file: application.properties
      old: 'spring.kafka.listener.type=batch'
      new: "spring.kafka.listener.type=batch\nspring.kafka.consumer.max-poll-records=100"

- name: shortens the wait for each record
  fixture: batch-listener-of-payloads
  advice: 'Lower max.poll.records until a transaction ends well within its timeout'
  edits:
    - {file: Returns.java, old: 'sleep(200)', new: 'sleep(20)'}

- name: moves the wait before the first send
  fixture: long-pause-in-a-template
  advice: Move the wait
  edits:
    - {file: LockPassage.java, old: 'fill();', new: ''}
    - {file: LockPassage.java, old: 'gates -> {', new: 'gates -> { fill();'}

- name: shortens the wait
  fixture: long-pause-in-a-template
  advice: 'Move the wait before the transaction''s first send'
  edits:
    - {file: LockPassage.java, old: 'MINUTES', new: 'SECONDS'}

- name: lowers the interval of a connector
  fixture: connect-default-interval
  advice: to 30000 or less
  edits:
    - file: orders-source.properties
      old: 'transaction.boundary=interval'
      new: "transaction.boundary=interval\ntransaction.boundary.interval.ms=30000"

- name: raises the timeout of a connector
  fixture: connect-default-interval
  advice: 'Set transaction.boundary.interval.ms to 30000 or less'
  edits:
    - file: orders-source.properties
      old: 'transaction.boundary=interval'
      new: "transaction.boundary=interval\nproducer.override.transaction.timeout.ms=120000"

- name: asks before the first send
  fixture: listener-that-asks
  advice: Cap the total wait
  edits:
    - {file: TurfApproval.java, old: 'kafka.send("turf-approvals", request);', new: ''}
    - file: TurfApproval.java
      old: 'keyboard.readLine();'
      new: 'keyboard.readLine(); kafka.send("turf-approvals", request);'

- name: caps the wait for records
  fixture: ../../oversized-transaction/fires/half-a-million-counted-records
  advice: Cap the total wait
  edits:
    - file: SnowDepths.java
      old: 'count >= 500_000'
      new: 'count >= 500_000 || System.nanoTime() - started > 10_000_000_000L'

- name: caps the wait for an answer
  fixture: listener-that-asks
  advice: Cap the total wait
  edits:
    - {file: TurfApproval.java, old: 'throws IOException', new: 'throws Exception'}
    - file: TurfApproval.java
      old: 'keyboard.readLine();'
      new: 'ForkJoinPool.commonPool().submit(() -> keyboard.readLine()).get(10, TimeUnit.SECONDS);'
    - file: TurfApproval.java
      old: 'import java.io.BufferedReader;'
      new: "import java.io.BufferedReader;\nimport java.util.concurrent.*;"
