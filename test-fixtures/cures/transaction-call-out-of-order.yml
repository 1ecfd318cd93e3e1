- name: aborts only on failure
  fixture: abort-in-finally
  advice: 'Call abortTransaction() only after'
  edits:
    - {file: ManifestWriter.java, old: 'finally', new: 'catch (KafkaException e)'}
    - {file: ManifestWriter.java, old: 'producer.abortTransaction();', new: 'producer.abortTransaction(); throw e;'}
    - file: ManifestWriter.java
      old: 'package com.harborlight.cargo;'
      new: "package com.harborlight.cargo;\nimport org.apache.kafka.common.KafkaException;"

- name: aborts unless committed
  fixture: abort-in-finally
  advice: 'Call abortTransaction() only after'
  edits:
    - file: ManifestWriter.java
      old: 'producer.beginTransaction();'
      new: 'producer.beginTransaction(); boolean committed = false;'
    - {file: ManifestWriter.java, old: 'producer.commitTransaction();', new: 'producer.commitTransaction(); committed = true;'}
    - {file: ManifestWriter.java, old: 'producer.abortTransaction();', new: 'if (!committed) { producer.abortTransaction(); }'}

- name: begins before the commit
  fixture: switch-without-a-begin
  advice: 'Call commitTransaction() only after'
  edits:
    - file: ScriptedLoad.java
      old: 'producer.commitTransaction();'
      new: '{ producer.beginTransaction(); producer.commitTransaction(); }'

- name: commits after the offsets
  fixture: offsets-after-an-inherited-commit
  advice: 'Call sendOffsetsToTransaction() only after'
  edits:
    - {file: Mason.java, old: 'producer.commitTransaction();', new: ''}
    - {file: ArchMason.java, old: 'consumer.groupMetadata());', new: 'consumer.groupMetadata()); producer.commitTransaction();'}

- name: sends the offsets in a second transaction
  fixture: offsets-after-an-inherited-commit
  advice: 'Call sendOffsetsToTransaction() only after'
  stays: true
  edits:
    - {file: ArchMason.java, old: 'lay(stones);', new: 'lay(stones); producer.beginTransaction();'}
    - {file: ArchMason.java, old: 'consumer.groupMetadata());', new: 'consumer.groupMetadata()); producer.commitTransaction();'}

- name: removes the begin without a commit
  fixture: begin-before-and-in-the-loop
  advice: 'Keep one beginTransaction() for each commit'
  edits:
    - file: PondReadings.java
      old: "producer.initTransactions();\n      producer.beginTransaction();"
      new: 'producer.initTransactions();'

- name: removes the begin of each commit
  fixture: begin-before-and-in-the-loop
  advice: 'Keep one beginTransaction() for each commit'
  stays: true
  edits:
    - {file: PondReadings.java, old: "ponds) {\n        producer.beginTransaction();", new: 'ponds) {'}

- name: commits the open transaction first
  fixture: begin-before-and-in-the-loop
  advice: 'Keep one beginTransaction() for each commit'
  edits:
    - {file: PondReadings.java, old: 'for (String', new: 'producer.commitTransaction(); for (String'}

- name: rethrows after the abort
  fixture: commit-after-abort-in-lambda
  advice: 'Rethrow or retry'
  edits:
    - {file: JamOrders.java, old: 'producer.abortTransaction();', new: 'producer.abortTransaction(); throw e;'}

- name: retries after the abort
  fixture: commit-after-abort-in-lambda
  advice: 'Rethrow or retry'
  edits:
    - file: JamOrders.java
      old: 'producer.abortTransaction();'
      new: 'producer.abortTransaction(); producer.beginTransaction(); jars.forEach(jar -> producer.send(new ProducerRecord<>("jars", jar)));'
