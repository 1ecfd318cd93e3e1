- name: removes the key from YAML
  fixture: boot-yaml
  advice: Remove spring.kafka
  edits:
    - {file: application.yml, old: 'isolation.level: read_uncommitted', new: ''}

- name: removes the key from code
  fixture: global-consumer
  advice: Remove global.consumer
  edits:
    - file: TariffStreamsConfiguration.java
      old: 'settings.put(StreamsConfig.globalConsumerPrefix(ConsumerConfig.ISOLATION_LEVEL_CONFIG), "read_uncommitted");'
      new: ''

- name: adds a key that the main consumer overrides
  fixture: client-properties-file
  advice: Remove main.consumer
  stays: true
  edits:
    - file: ticket.properties
      old: 'main.consumer.isolation.level=read_uncommitted'
      new: "main.consumer.isolation.level=read_uncommitted\nconsumer.isolation.level=read_committed"
