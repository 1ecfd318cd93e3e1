- name: removes the id
  fixture: at-least-once-by-default
  advice: Remove producer.transactional.id
  edits:
    - file: OrderStreams.java
      old: 'settings.put(StreamsConfig.producerPrefix(ProducerConfig.TRANSACTIONAL_ID_CONFIG), "orders");'
      new: ''

- name: replaces the id by the guarantee
  fixture: boot-yaml
  advice: For transactions
  edits:
    - {file: application.yml, old: 'producer.transactional.id: consumption-${HOSTNAME}', new: ''}
    - {file: application.yml, old: 'at_least_once', new: 'exactly_once_v2'}

- name: only drops the prefix
  fixture: boot-yaml
  advice: Remove spring.kafka
  stays: true
  edits:
    - {file: application.yml, old: 'producer.transactional', new: 'transactional'}
