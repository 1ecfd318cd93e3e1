- name: closes before halting
  fixture: process-is-halted
  advice: 'producer.close() first'
  edits:
    - {file: GrainIntake.java, old: 'e.printStackTrace();', new: 'e.printStackTrace(); producer.close();'}

- name: flushes before halting
  fixture: process-is-halted
  advice: 'producer.close() first'
  stays: true
  edits:
    - {file: GrainIntake.java, old: 'e.printStackTrace();', new: 'e.printStackTrace(); producer.flush();'}
