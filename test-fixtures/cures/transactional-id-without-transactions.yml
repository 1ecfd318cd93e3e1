- name: removes the id
  fixture: id-for-idempotence
  advice: 'Call initTransactions() once'
  edits:
    - file: CraneEvents.java
      old: 'config.put(ProducerConfig.TRANSACTIONAL_ID_CONFIG, "crane-events-" + System.getenv("POD_NAME"));'
      new: ''

- name: sends in a transaction
  fixture: id-for-idempotence
  advice: 'Call initTransactions() once'
  edits:
    - file: CraneEvents.java
      old: 'producer.send(new ProducerRecord<>("crane-events", args[1], args[2]));'
      new: 'producer.initTransactions(); producer.beginTransaction(); producer.send(new ProducerRecord<>("crane-events", args[1], args[2])); producer.commitTransaction();'

- name: only initializes
  fixture: id-for-idempotence
  advice: 'Call initTransactions() once'
  stays: true
  edits:
    - file: CraneEvents.java
      old: 'producer.send(new ProducerRecord<>("crane-events", args[1], args[2]));'
      new: 'producer.initTransactions(); producer.send(new ProducerRecord<>("crane-events", args[1], args[2]));'
