- name: passes the next offsets
  fixture: consumer-with-a-changed-poll
  advice: 'second constructor argument'
  edits:
    - {file: SamplingConsumer.java, old: '<>(sample)', new: '<>(sample, all.nextOffsets())'}
