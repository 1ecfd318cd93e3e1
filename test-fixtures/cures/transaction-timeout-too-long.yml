- name: lowers it in Boot
  fixture: boot-properties
  advice: 'ms: 60000'
  edits:
    - {file: application.yml, old: '900000', new: '60000'}

- name: lowers it in a client file
  fixture: client-properties-file
  advice: to 60000
  edits:
    - {file: producer.properties, old: '840000', new: '60000'}
