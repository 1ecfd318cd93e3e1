- name: uses an id for each instance
  fixture: client-properties-file
  advice: unique to each instance
  edits:
    - {file: producer.properties, old: 'transactional.id=', new: 'transactional.id=tariffs-${HOSTNAME}'}

- name: omits the key
  fixture: client-properties-file
  advice: omit the key
  edits:
    - {file: producer.properties, old: 'transactional.id=', new: ''}

- name: uses one id for all instances
  fixture: client-properties-file
  advice: unique to each instance
  stays: true
  edits:
    - {file: producer.properties, old: 'transactional.id=', new: 'transactional.id=tariffs'}
