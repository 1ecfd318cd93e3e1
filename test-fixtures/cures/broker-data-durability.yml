- name: requires two of three replicas
  fixture: stateful-set
  advice: REPLICAS to 2
  edits:
    - {file: kafka.yaml, old: '"2"', new: '"3"'}
    - {file: kafka.yaml, old: '"1"', new: '"2"'}

- name: raises the default factor
  fixture: property-file-with-another-factor
  advice: factor to 3
  edits:
    - {file: broker.properties, old: 'factor=1', new: 'factor=3'}

- name: requires two replicas of a topic
  fixture: strimzi-topic-with-one-in-sync
  advice: replicas to 2
  edits:
    - {file: claims.yaml, old: 'replicas: 1', new: 'replicas: 2'}

- name: only adds replicas
  fixture: strimzi-topic-with-one-in-sync
  advice: replicas to 2
  stays: true
  edits:
    - {file: claims.yaml, old: 'replicas: 3', new: 'replicas: 5'}

- name: raises the replicas in code
  fixture: topic-builder-with-one-replica
  advice: replicas to 3
  edits:
    - {file: MeterTopics.java, old: 'replicas(1)', new: 'replicas(3)'}

- name: raises the replicas of a Strimzi topic
  fixture: strimzi-topic-with-one-copy
  advice: replicas to 3
  edits:
    - {file: topics.yaml, old: 'replicas: 1', new: 'replicas: 3'}
