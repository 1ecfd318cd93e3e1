- name: adds the key in code
  fixture: default-of-clients-2-8
  advice: 'REPLICATION_FACTOR_CONFIG to "3"'
  edits:
    - file: LedgerStreams.java
      old: '"ledger");'
      new: '"ledger"); settings.put(StreamsConfig.REPLICATION_FACTOR_CONFIG, "3");'

- name: changes the Boot field
  fixture: boot-field-in-yaml
  advice: 'factor: 3'
  edits:
    - {file: application.yml, old: 'factor: 1', new: 'factor: 3'}

- name: adds the value that the profile overrides
  fixture: production-profile
  advice: 'factor: 3'
  stays: true
  edits:
    - {file: application.yml, old: 'application-id: trips', new: "application-id: trips\n      replication-factor: 3"}
