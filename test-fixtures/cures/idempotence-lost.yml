- name: lowers the requests in flight and turns it on
  fixture: turned-off-in-a-promised-pipeline
  advice: 5 first
  edits:
    - {file: application.properties, old: '=10', new: '=5'}
    - {file: application.properties, old: '=false', new: '=true'}

- name: only turns it on
  fixture: turned-off-in-a-promised-pipeline
  advice: 5 first
  stays: true
  edits:
    - {file: application.properties, old: '=false', new: '=true'}

- name: replaces retries
  fixture: no-retries-in-a-promised-pipeline
  advice: limit retrying with delivery.timeout.ms
  edits:
    - {file: application.properties, old: 'retries=0', new: 'properties.delivery.timeout.ms=60000'}
