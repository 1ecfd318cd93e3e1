- name: renames a Boot property
  fixture: boot-consumer-properties
  advice: isolation.level
  edits:
    - {file: application.yml, old: 'isolation_level', new: 'isolation.level'}

- name: renames a Streams property
  fixture: streams-boot-yaml
  advice: processing.guarantee
  edits:
    - {file: application.yml, old: 'processing.guarentee', new: 'processing.guarantee'}

- name: renames a key in code
  fixture: missing-dot-in-auto-commit
  advice: enable.auto.commit
  edits:
    - {file: SeedLotView.java, old: 'enable.autocommit', new: 'enable.auto.commit'}

- name: renames a key in a client file
  fixture: client-properties-file
  advice: isolation.level
  edits:
    - {file: consumer.properties, old: 'isolation-level', new: 'isolation.level'}

- name: renames a key behind a prefix
  fixture: streams-isolation-of-the-main-consumer
  advice: isolation.level
  edits:
    - {file: AmberFinds.java, old: 'isolation_level', new: 'isolation.level'}

- name: uses the spelling of a Boot field among the properties
  fixture: boot-consumer-properties
  advice: Rename the key
  stays: true
  edits:
    - {file: application.yml, old: 'isolation_level', new: 'isolation-level'}

- name: removes the id
  fixture: transaction-for-transactional
  advice: or remove it
  edits:
    - {file: StoneGradePublisher.java, old: 'config.put("transaction.id", "gate-" + System.getenv("POD_NAME"));', new: ''}

- name: renames the id and sends as before
  fixture: transaction-for-transactional
  advice: send only inside transactions
  stays: true
  edits:
    - {file: StoneGradePublisher.java, old: 'transaction.id', new: 'transactional.id'}

- name: renames the id and sends in a transaction
  fixture: transaction-for-transactional
  advice: send only inside transactions
  edits:
    - {file: StoneGradePublisher.java, old: 'transaction.id', new: 'transactional.id'}
    - file: StoneGradePublisher.java
      old: 'new StringSerializer());'
      new: 'new StringSerializer()); producer.initTransactions();'
    - {file: StoneGradePublisher.java, old: 'String state) {', new: 'String state) { producer.beginTransaction();'}
    - {file: StoneGradePublisher.java, old: '});', new: '}); producer.commitTransaction();'}
