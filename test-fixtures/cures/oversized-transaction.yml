- name: commits sooner
  fixture: five-minutes-of-records
  advice: every 30000 ms
  edits:
    - {file: DuneShapes.java, old: '300_000', new: '30_000'}

- name: commits after fewer records
  fixture: half-a-million-counted-records
  advice: every few thousand
  edits:
    - {file: SnowDepths.java, old: '500_000', new: '5_000'}

- name: lowers the batch size
  fixture: list-grows-over-polls
  advice: Lower the batch size
  edits:
    - {file: AlderCones.java, old: '250_000', new: '2_500'}

- name: polls fewer records
  fixture: large-polls-as-text
  advice: max.poll.records to 500
  edits:
    - {file: CaveForwarder.java, old: '100000', new: '500'}

- name: polls fewer records in Boot
  fixture: batches-of-boot
  advice: max-poll-records=500
  edits:
    - {file: application.properties, old: '20000', new: '500'}

- name: commits a table in parts
  fixture: all-rows-of-a-table
  advice: commit every few thousand
  edits:
    - {file: TimberExport.java, old: 'while (lots', new: 'int sent = 0; while (lots'}
    - file: TimberExport.java
      old: 'lots.getString(2)));'
      new: 'lots.getString(2))); if (++sent % 5000 == 0) { producer.commitTransaction(); producer.beginTransaction(); }'

- name: only flushes in parts
  fixture: all-rows-of-a-table
  advice: commit every few thousand
  stays: true
  edits:
    - {file: TimberExport.java, old: 'while (lots', new: 'int sent = 0; while (lots'}
    - file: TimberExport.java
      old: 'lots.getString(2)));'
      new: 'lots.getString(2))); if (++sent % 5000 == 0) { producer.flush(); }'
