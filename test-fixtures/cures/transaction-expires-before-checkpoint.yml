- name: raises the timeout
  fixture: legacy-producer
  advice: to 900000
  edits:
    - {file: ReadingsJob.java, old: '10 * 1000', new: '900000'}

- name: takes checkpoints more often
  fixture: table
  advice: more often
  edits:
    - {file: ReadingsJob.java, old: '20min', new: '1min'}

- name: raises the timeout and the limit
  fixture: table
  advice: 'Take checkpoints more often, at an interval well below this timeout'
  edits:
    - {file: ReadingsJob.java, old: '900000', new: '3600000'}
    - file: server.properties
      new: |
        process.roles=broker,controller
        node.id=1
        log.dirs=/var/lib/kafka
        transaction.max.timeout.ms=3600000

- name: raises only the timeout
  fixture: table
  advice: 'Take checkpoints more often, at an interval well below this timeout'
  stays: true
  edits:
    - {file: ReadingsJob.java, old: '900000', new: '3600000'}
