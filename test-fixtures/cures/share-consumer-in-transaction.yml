- name: uses a transactional container
  fixture: spring-share-listener
  advice: 'Read in a consumer group'
  edits:
    - file: application.properties
      old: '${HOSTNAME}-'
      new: "${HOSTNAME}-\nspring.kafka.consumer.isolation-level=read_committed"
    - {file: Jobs.java, old: ', containerFactory = "queue"', new: ''}
    - {file: Jobs.java, old: 'executeInTransaction(operations -> operations.send("results", job))', new: 'send("results", job)'}

- name: reads in a group and sends the offsets
  fixture: service-with-interface-types
  advice: 'Read in a consumer group'
  edits:
    - {file: TriageWorker.java, old: 'ShareConsumer', new: 'Consumer'}
    - file: TriageWorker.java
      old: 'desk.commitTransaction();'
      new: 'desk.sendOffsetsToTransaction(waiting.nextOffsets(), calls.groupMetadata()); desk.commitTransaction();'

- name: removes the keys of consumer groups
  fixture: keys-of-consumer-groups-in-map
  advice: 'Remove enable.auto.commit'
  edits:
    - {file: BaleScale.java, old: 'config.put(ConsumerConfig.ENABLE_AUTO_COMMIT_CONFIG, false);', new: ''}
    - {file: BaleScale.java, old: 'config.put(ConsumerConfig.AUTO_OFFSET_RESET_CONFIG, "earliest");', new: ''}

- name: removes the isolation level
  fixture: isolation-level-set
  advice: 'Remove isolation.level'
  edits:
    - {file: SeatQueue.java, old: 'in.put(ConsumerConfig.ISOLATION_LEVEL_CONFIG, "read_committed");', new: ''}
