- name: polls fewer records
  fixture: pauses-before-the-first-send
  advice: 'to "214"'
  edits:
    - file: PressForwarder.java
      old: 'COMMIT_CONFIG, false);'
      new: 'COMMIT_CONFIG, false); config.put(ConsumerConfig.MAX_POLL_RECORDS_CONFIG, "214");'

- name: shortens the wait
  fixture: pauses-before-the-first-send
  advice: 'Set ConsumerConfig.MAX_POLL_RECORDS_CONFIG to "214" in PressForwarder.java'
  edits:
    - {file: PressForwarder.java, old: 'sleep(700)', new: 'sleep(70)'}

- name: raises the interval in Boot
  fixture: boot-listener
  advice: '60000 or more'
  edits:
    - {file: application.yml, old: '20000', new: '60000'}

- name: lowers the timeout in Boot
  fixture: boot-listener
  advice: 'Set spring.kafka.consumer.properties.max.poll.interval.ms: 60000 or more'
  edits:
    - {file: application.yml, old: '60000', new: '20000'}

- name: raises the interval in code
  fixture: texts-in-main
  advice: '45000 or more'
  edits:
    - {file: SeedLotTotals.java, old: '20000', new: '45000'}

- name: follows both findings of a slow loop
  fixture: pauses-for-each-record
  advice: max.poll.records to 200
  edits:
    - {file: CabinForwarder.java, old: 'CONFIG, 500', new: 'CONFIG, 200'}
    - {file: CabinForwarder.java, old: '200_000', new: '300_000'}
