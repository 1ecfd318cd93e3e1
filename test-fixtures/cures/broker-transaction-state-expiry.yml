- name: raises a variable
  fixture: stateful-set
  advice: to 604800000
  edits:
    - {file: kafka.yaml, old: '600000', new: '604800000'}

- name: raises both times
  fixture: both-on-a-single-file
  advice: to 86400000
  edits:
    - {file: server.properties, old: '=60000', new: '=86400000'}
    - {file: server.properties, old: '=900000', new: '=604800000'}
