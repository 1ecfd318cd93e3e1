- name: closes and throws if the abort fails
  fixture: helper-aborts-quietly
  advice: 'close the producer and stop'
  edits:
    - {file: KeyDesk.java, old: 'aborted", e);', new: 'aborted", e); producer.close(); throw e;'}
