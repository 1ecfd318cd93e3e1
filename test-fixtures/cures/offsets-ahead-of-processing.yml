- name: polls one record
  fixture: micronaut-transaction-for-each-record
  advice: 'max.poll.records'
  edits:
    - {file: Pricing.java, old: '"pricing",', new: '"pricing", properties = @Property(name = "max.poll.records", value = "1"),'}
    - {file: Pricing.java, old: 'package com.acme;', new: "package com.acme;\nimport io.micronaut.context.annotation.Property;"}

- name: polls ten records
  fixture: micronaut-transaction-for-each-record
  advice: 'max.poll.records'
  stays: true
  edits:
    - file: Pricing.java
      old: '"pricing",'
      new: '"pricing", properties = @Property(name = "max.poll.records", value = "10"),'
    - {file: Pricing.java, old: 'package com.acme;', new: "package com.acme;\nimport io.micronaut.context.annotation.Property;"}

- name: adds one
  fixture: two-added-to-offset
  advice: 'offset() + 1'
  edits:
    - {file: LeafBook.java, old: '+ 2', new: '+ 1'}

- name: sends the processed offsets and seeks
  fixture: limit-then-next-offsets
  advice: 'seek() to the first unprocessed'
  edits:
    - file: EggBook.java
      old: 'int booked = 0;'
      new: 'int booked = 0; Map<TopicPartition, OffsetAndMetadata> done = new HashMap<>();'
    - file: EggBook.java
      old: 'booked++;'
      new: 'booked++; done.put(new TopicPartition(item.topic(), item.partition()), new OffsetAndMetadata(item.offset() + 1));'
    - {file: EggBook.java, old: 'batch.nextOffsets()', new: 'done'}
    - file: EggBook.java
      old: 'book.commitTransaction();'
      new: 'book.commitTransaction(); for (var p : batch.partitions()) { eggs.seek(p, done.containsKey(p) ? done.get(p).offset() : batch.records(p).get(0).offset()); }'
    - file: EggBook.java
      old: 'package fo.lundi.eggs;'
      new: "package fo.lundi.eggs;\nimport java.util.HashMap;\nimport java.util.Map;\nimport org.apache.kafka.clients.consumer.OffsetAndMetadata;\nimport org.apache.kafka.common.TopicPartition;"

- name: sends the processed offsets without a seek
  fixture: limit-then-next-offsets
  advice: 'seek() to the first unprocessed'
  stays: true
  edits:
    - file: EggBook.java
      old: 'int booked = 0;'
      new: 'int booked = 0; Map<TopicPartition, OffsetAndMetadata> done = new HashMap<>();'
    - file: EggBook.java
      old: 'booked++;'
      new: 'booked++; done.put(new TopicPartition(item.topic(), item.partition()), new OffsetAndMetadata(item.offset() + 1));'
    - {file: EggBook.java, old: 'batch.nextOffsets()', new: 'done'}
    - file: EggBook.java
      old: 'package fo.lundi.eggs;'
      new: "package fo.lundi.eggs;\nimport java.util.HashMap;\nimport java.util.Map;\nimport org.apache.kafka.clients.consumer.OffsetAndMetadata;\nimport org.apache.kafka.common.TopicPartition;"
