- name: uses an id for each instance
  fixture: client-properties-file
  advice: that no other running producer has
  edits:
    - {file: producer.properties, old: 'transactional.id=', new: 'transactional.id=tariffs-${HOSTNAME}'}

- name: omits the key
  fixture: client-properties-file
  advice: omit the key
  edits:
    - {file: producer.properties, old: 'transactional.id=', new: ''}

- name: uses one id for all instances
  fixture: client-properties-file
  advice: that no other running producer has
  stays: true
  edits:
    - {file: producer.properties, old: 'transactional.id=', new: 'transactional.id=tariffs'}
