- name: lowers the interval
  fixture: boot-yaml
  advice: 'ms: 100'
  edits:
    - {file: application.yml, old: '30000', new: '100'}

- name: raises the timeout
  fixture: boot-yaml
  advice: 'Set spring.kafka.streams.properties.commit.interval.ms: 100'
  edits:
    - file: application.yml
      old: 'exactly_once_v2'
      new: "exactly_once_v2\n        producer.transaction.timeout.ms: 90000"

- name: raises the timeout of the Boot producer
  fixture: boot-yaml
  advice: 'Set spring.kafka.streams.properties.commit.interval.ms: 100'
  stays: true
  edits:
    - file: application.yml
      old: 'kafka-1:9092'
      new: "kafka-1:9092\n    producer.properties.transaction.timeout.ms: 90000"

- name: gives the timeout in milliseconds
  fixture: timeout-in-seconds
  advice: to 10000
  edits:
    - {file: GeyserHeights.java, old: ', 60)', new: ', 10000)'}
