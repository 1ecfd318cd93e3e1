- name: lowers the Boot property
  fixture: boot-properties-map
  advice: 'connection: 5'
  edits:
    - {file: application.yml, old: 'connection: 10', new: 'connection: 5'}

- name: lowers the value in a client file
  fixture: client-properties-file
  advice: connection to 5
  edits:
    - {file: producer.properties, old: '=12', new: '=5'}

- name: lowers the value of Streams
  fixture: streams-on-version-four
  advice: connection to 5
  edits:
    - {file: SailRaces.java, old: ', 10)', new: ', 5)'}

- name: adds a common property that the producer overrides
  fixture: boot-properties-map
  advice: 'connection: 5'
  stays: true
  edits:
    - file: application.yml
      old: 'kafka:9092'
      new: "kafka:9092\n    properties:\n      max.in.flight.requests.per.connection: 5"
