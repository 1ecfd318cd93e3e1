- name: names a group for auto-commit
  fixture: auto-commit-without-group
  advice: 'Set ConsumerConfig.GROUP_ID_CONFIG to "<group name>" in FleeceLog.java'
  edits:
    - {file: FleeceLog.java, old: '"kafka:9092");', new: '"kafka:9092"); in.put(ConsumerConfig.GROUP_ID_CONFIG, "log");'}
    - file: FleeceLog.java
      old: 'package pe.andes.alpaca;'
      new: "package pe.andes.alpaca;\nimport org.apache.kafka.clients.consumer.ConsumerConfig;"

- name: removes auto-commit
  fixture: auto-commit-without-group
  advice: 'Set ConsumerConfig.GROUP_ID_CONFIG to "<group name>" in FleeceLog.java'
  edits:
    - {file: FleeceLog.java, old: 'in.put("enable.auto.commit", "true");', new: ''}

- name: names a group to subscribe
  fixture: subscribe-without-group
  advice: 'Set ConsumerConfig.GROUP_ID_CONFIG to "<group name>" in PondLog.java'
  edits:
    - {file: PondLog.java, old: '"kafka:9092");', new: '"kafka:9092"); in.put(ConsumerConfig.GROUP_ID_CONFIG, "log");'}
    - file: PondLog.java
      old: 'package cl.salar.lithium;'
      new: "package cl.salar.lithium;\nimport org.apache.kafka.clients.consumer.ConsumerConfig;"

- name: assigns the partitions
  fixture: subscribe-without-group
  advice: 'Set ConsumerConfig.GROUP_ID_CONFIG to "<group name>" in PondLog.java'
  edits:
    - {file: PondLog.java, old: 'subscribe(List.of("ponds"))', new: 'assign(List.of(new TopicPartition("ponds", 0)))'}
    - file: PondLog.java
      old: 'package cl.salar.lithium;'
      new: "package cl.salar.lithium;\nimport org.apache.kafka.common.TopicPartition;"

- name: names the group after creating the consumer
  fixture: subscribe-without-group
  advice: 'Set ConsumerConfig.GROUP_ID_CONFIG to "<group name>" in PondLog.java'
  stays: true
  edits:
    - {file: PondLog.java, old: 'ponds.subscribe', new: 'in.put("group.id", "log"); ponds.subscribe'}

- name: fills in the blank group
  fixture: blank-group-on-new-client
  advice: 'Set group.id'
  edits:
    - {file: JarLog.java, old: '""', new: '"jars"'}

- name: names the group of the binding
  fixture: cloud-stream-anonymous-binding
  advice: 'settle-in-0.group'
  edits:
    - file: application.properties
      old: '=charges'
      new: "=charges\nspring.cloud.stream.bindings.settle-in-0.group=settlement"

- name: names the group of the function
  fixture: cloud-stream-anonymous-binding
  advice: 'settle-in-0.group'
  stays: true
  edits:
    - {file: application.properties, old: '=charges', new: "=charges\nspring.cloud.stream.bindings.settle.group=settlement"}
