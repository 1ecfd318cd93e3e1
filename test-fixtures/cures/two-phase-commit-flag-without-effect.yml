- name: removes the flag
  fixture: client-properties-file
  advice: Remove transaction.two.phase.commit.enable
  edits:
    - {file: producer.properties, old: 'transaction.two.phase.commit.enable=true', new: ''}

- name: removes the flag beside a timeout
  fixture: flag-beside-timeout
  advice: Remove transaction.two.phase
  edits:
    - file: SailingImport.java
      old: 'config.put(ProducerConfig.TRANSACTION_TWO_PHASE_COMMIT_ENABLE_CONFIG, true);'
      new: ''

- name: removes the timeout instead
  fixture: flag-beside-timeout
  advice: Remove transaction.two.phase
  stays: true
  edits:
    - {file: SailingImport.java, old: 'config.put(ProducerConfig.TRANSACTION_TIMEOUT_CONFIG, 30_000);', new: ''}
