- name: changes a profile
  fixture: boot-properties-file-in-profile
  advice: processing.guarantee=exactly_once_v2
  edits:
    - {file: application-production.properties, old: 'exactly_once_beta', new: 'exactly_once_v2'}

- name: adds the value that the profile overrides
  fixture: boot-properties-file-in-profile
  advice: processing.guarantee=exactly_once_v2
  stays: true
  edits:
    - file: application.properties
      old: 'spring.kafka.bootstrap-servers=${KAFKA_SERVERS}'
      new: "spring.kafka.bootstrap-servers=${KAFKA_SERVERS}\nspring.kafka.streams.properties.processing.guarantee=exactly_once_v2"

- name: changes a client file
  fixture: client-properties-file
  advice: to exactly_once_v2
  edits:
    - {file: ledger-streams.properties, old: '=exactly_once', new: '=exactly_once_v2'}

- name: changes the binder
  fixture: binder-configuration
  advice: exactly_once_v2
  edits:
    - {file: application.yaml, old: ': exactly_once', new: ': exactly_once_v2'}
