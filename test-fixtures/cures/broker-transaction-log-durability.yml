- name: lowers the factor to the number of brokers
  fixture: more-copies-than-brokers
  advice: FACTOR to 2
  edits:
    - {file: docker-compose.yml, old: 'FACTOR: 3', new: 'FACTOR: 2'}

- name: adds a broker
  fixture: more-copies-than-brokers
  advice: 'Set KAFKA_TRANSACTION_STATE_LOG_REPLICATION_FACTOR to 2 and keep transaction.state.log.min.isr no higher'
  edits:
    - file: docker-compose.yml
      old: 'services:'
      new: "services:\n  tram-kafka-3:\n    image: confluentinc/cp-kafka:7.5.0\n    environment:\n      KAFKA_BROKER_ID: 3\n      KAFKA_ZOOKEEPER_CONNECT: zookeeper:2181"

- name: lowers the factor on one broker only
  fixture: more-copies-than-brokers
  advice: FACTOR to 2
  stays: true
  edits:
    - {file: docker-compose.yml, old: 'FACTOR: 3  #', new: 'FACTOR: 2  #'}

- name: lowers the minimum
  fixture: minimum-above-copies-before-3-7
  advice: ISR to 2
  edits:
    - {file: docker-compose.yml, old: 'ISR: 3', new: 'ISR: 2'}

- name: raises the minimum
  fixture: one-file-per-broker
  advice: isr to 2
  edits:
    - {file: server-1.properties, old: 'isr=1', new: 'isr=2'}
    - {file: server-2.properties, old: 'isr=1', new: 'isr=2'}
    - {file: server-3.properties, old: 'isr=1', new: 'isr=2'}

- name: raises only the factor
  fixture: values-for-bitnami-chart
  advice: factor to 3
  stays: true
  edits:
    - {file: values.yaml, old: 'factor: 1', new: 'factor: 3'}

- name: raises the factor and the minimum
  fixture: values-for-bitnami-chart
  advice: After that, set transaction.state.log.min.isr to 2
  edits:
    - {file: values.yaml, old: 'isr: 1', new: 'isr: 2'}
    - {file: values.yaml, old: 'factor: 1', new: 'factor: 3'}

- name: lowers the factor of the offsets
  fixture: more-copies-of-offsets-than-brokers
  advice: FACTOR to 2
  edits:
    - {file: docker-compose.yml, old: 'FACTOR: 3', new: 'FACTOR: 2'}

- name: lowers the factor of the offsets on one broker only
  fixture: more-copies-of-offsets-than-brokers
  advice: FACTOR to 2
  stays: true
  edits:
    - {file: docker-compose.yml, old: 'FACTOR: 3  #', new: 'FACTOR: 2  #'}

- name: adds a broker for the offsets
  fixture: more-copies-of-offsets-than-brokers
  advice: 'Set KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR to 2'
  edits:
    - file: docker-compose.yml
      old: 'services:'
      new: "services:\n  tram-kafka-3:\n    image: confluentinc/cp-kafka:7.5.0\n    environment:\n      KAFKA_BROKER_ID: 3\n      KAFKA_ZOOKEEPER_CONNECT: zookeeper:2181\n      KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 3"

- name: raises the factor of the offsets
  fixture: one-copy-of-offsets
  advice: offsets.topic.replication.factor
  edits:
    - {file: server.properties, old: 'factor=1', new: 'factor=3'}

- name: lowers the minimum on brokers of any version
  fixture: minimum-above-copies
  advice: transaction.state.log.min.isr
  edits:
    - {file: server.properties, old: 'isr=4', new: 'isr=2'}
