- name: changes a variable
  fixture: stateful-set
  advice: ENABLE to false
  edits:
    - {file: kafka.yaml, old: '"true"', new: '"false"'}

- name: changes the file of a broker
  fixture: server-properties
  advice: enable to false
  edits:
    - {file: server.properties, old: '=true', new: '=false'}
