- name: passes the metadata of the consumer
  fixture: local-before-loop
  advice: 'Pass consumer.groupMetadata()'
  edits:
    - {file: NameTagPrinter.java, old: ', metadata)', new: ', guests.groupMetadata())'}

- name: reads the metadata before the loop
  fixture: local-before-loop
  advice: 'Pass consumer.groupMetadata()'
  stays: true
  edits:
    - {file: NameTagPrinter.java, old: 'new ConsumerGroupMetadata(groupId)', new: 'guests.groupMetadata()'}

- name: passes the metadata of an injected consumer
  fixture: consumer-from-constructor
  advice: 'the consumer that polled'
  edits:
    - {file: FogHorn.java, old: 'new ConsumerGroupMetadata(groupId)', new: 'visibility.groupMetadata()'}

- name: takes only the group id from the consumer
  fixture: consumer-from-constructor
  advice: 'the consumer that polled'
  stays: true
  edits:
    - {file: FogHorn.java, old: 'Metadata(groupId)', new: 'Metadata(visibility.groupMetadata().groupId())'}
