- name: raises the timeout
  fixture: boot-properties
  advice: '120000'
  edits:
    - {file: application.yml, old: '15000', new: '120000'}

- name: lowers the request timeout
  fixture: boot-properties
  advice: 'Set spring.kafka.producer.properties.delivery.timeout.ms: 120000'
  edits:
    - {file: application.yml, old: 'properties:', new: "properties:\n        request.timeout.ms: 10000"}

- name: lowers the request timeout of the consumer
  fixture: boot-properties
  advice: 'Set spring.kafka.producer.properties.delivery.timeout.ms: 120000'
  stays: true
  edits:
    - {file: application.yml, old: 'kafka:9092', new: "kafka:9092\n    consumer.properties.request.timeout.ms: 10000"}
