- name: adds acks to the binder
  fixture: cloud-stream-default-acks
  advice: spring.cloud.stream.kafka.binder.required-acks=all
  edits:
    - file: application.properties
      old: 'spring.cloud.stream.kafka.binder.producer-properties.enable.idempotence=true'
      new: "spring.cloud.stream.kafka.binder.producer-properties.enable.idempotence=true\nspring.cloud.stream.kafka.binder.required-acks=all"

- name: replaces retries in Streams
  fixture: streams-boot-retries-beside-idempotence
  advice: limit retrying
  edits:
    - {file: application.yml, old: 'retries: 0', new: 'delivery.timeout.ms: 60000'}

- name: replaces retries in code
  fixture: double-brace-map
  advice: limit retrying
  edits:
    - {file: HarvestRelay.java, old: 'RETRIES_CONFIG, 0', new: 'DELIVERY_TIMEOUT_MS_CONFIG, 60000'}

- name: changes acks in a client file
  fixture: client-properties-file
  advice: Set acks to all
  edits:
    - {file: producer.properties, old: 'acks = 1', new: 'acks = all'}

- name: changes the Boot property
  fixture: boot-yaml
  advice: 'acks: all'
  edits:
    - {file: application.yml, old: '"1"', new: 'all'}

- name: adds acks that the prefixed key overrides
  fixture: streams-acks-beside-idempotence
  advice: Set producer.acks
  stays: true
  edits:
    - {file: TroutPonds.java, old: '"1");', new: '"1"); settings.put("acks", "all");'}
