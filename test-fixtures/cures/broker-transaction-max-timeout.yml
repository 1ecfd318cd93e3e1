- name: raises the limit
  fixture: default-of-kafka-streams
  advice: '10000 or more'
  edits:
    - {file: server.properties, old: '=5000', new: '=10000'}

- name: lowers the timeout
  fixture: default-of-kafka-streams
  advice: 'Set transaction.max.timeout.ms to 10000 or more'
  edits:
    - file: Ropes.java
      old: 'EXACTLY_ONCE_V2);'
      new: 'EXACTLY_ONCE_V2); config.put("producer.transaction.timeout.ms", 5000);'
