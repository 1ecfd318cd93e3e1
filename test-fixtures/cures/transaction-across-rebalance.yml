- name: commits before each poll
  fixture: begun-before-loop-and-after-commit
  advice: 'Commit the transaction before each poll()'
  edits:
    - {file: BoatTolls.java, old: 'tolls.beginTransaction();', new: ''}
    - file: BoatTolls.java
      old: 'batch.forEach'
      new: 'if (batch.isEmpty()) { continue; } tolls.beginTransaction(); batch.forEach'
    - {file: BoatTolls.java, old: 'if (count > 1000) ', new: ''}
    - {file: BoatTolls.java, old: "count = 0;\n                    \n                }", new: 'next.clear(); }'}

- name: ends the transaction in a listener
  fixture: begun-before-loop-and-after-commit
  advice: 'Commit the transaction before each poll()'
  edits:
    - {file: BoatTolls.java, old: 'passages.subscribe(List.of("passages"));', new: ''}
    - file: BoatTolls.java
      old: 'int count = 0;'
      new: 'int count = 0; passages.subscribe(List.of("passages"), new ConsumerRebalanceListener() { public void onPartitionsAssigned(Collection<TopicPartition> partitions) {} public void onPartitionsRevoked(Collection<TopicPartition> partitions) { tolls.sendOffsetsToTransaction(next, passages.groupMetadata()); tolls.commitTransaction(); next.clear(); tolls.beginTransaction(); } public void onPartitionsLost(Collection<TopicPartition> partitions) { tolls.abortTransaction(); next.clear(); tolls.beginTransaction(); } });'
    - file: BoatTolls.java
      old: 'package th.klong.boats;'
      new: "package th.klong.boats;\nimport java.util.Collection;\nimport org.apache.kafka.clients.consumer.ConsumerRebalanceListener;"

- name: adds an empty listener
  fixture: begun-before-loop-and-after-commit
  advice: 'Commit the transaction before each poll()'
  stays: true
  edits:
    - {file: BoatTolls.java, old: 'passages.subscribe(List.of("passages"));', new: ''}
    - file: BoatTolls.java
      old: 'int count = 0;'
      new: 'int count = 0; passages.subscribe(List.of("passages"), new ConsumerRebalanceListener() { public void onPartitionsAssigned(Collection<TopicPartition> partitions) {} public void onPartitionsRevoked(Collection<TopicPartition> partitions) {} public void onPartitionsLost(Collection<TopicPartition> partitions) {} });'
    - file: BoatTolls.java
      old: 'package th.klong.boats;'
      new: "package th.klong.boats;\nimport java.util.Collection;\nimport org.apache.kafka.clients.consumer.ConsumerRebalanceListener;"
