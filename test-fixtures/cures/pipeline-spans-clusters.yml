- name: removes the servers of the main consumer
  fixture: streams-main-consumer-elsewhere
  advice: 'then remove'
  edits:
    - file: SpeciesTopology.java
      old: 'config.put("main.consumer.bootstrap.servers", "field-kafka.birdwatch.example:9092");'
      new: ''

- name: uses one cluster
  fixture: spring-boot-two-clusters
  advice: 'one cluster'
  edits:
    - {file: application.yaml, old: 'hub-kafka', new: 'depot-kafka'}

- name: adds common servers that both clients override
  fixture: spring-boot-two-clusters
  advice: 'one cluster'
  stays: true
  edits:
    - {file: application.yaml, old: 'consumer:', new: "bootstrap-servers: depot-kafka.courier.example:9092\n    consumer:"}
