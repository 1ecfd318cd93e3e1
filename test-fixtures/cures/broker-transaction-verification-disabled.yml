- name: changes a config map
  fixture: stateful-set-with-config-map
  advice: ENABLE to true
  edits:
    - {file: kafka.yaml, old: '"false"', new: '"true"'}

- name: changes the file of a broker
  fixture: server-properties
  advice: enable to true
  edits:
    - {file: server.properties, old: '=false', new: '=true'}
