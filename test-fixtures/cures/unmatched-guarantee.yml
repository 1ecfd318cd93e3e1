- name: moves it to the listener
  fixture: on-a-field
  advice: Move it
  edits:
    - {file: Invoices.java, old: '/* eoslint:guarantee[at-least-once] */', new: ''}
    - {file: Invoices.java, old: '@KafkaListener', new: "// eoslint:guarantee[at-least-once]\n  @KafkaListener"}

- name: adds the brackets
  fixture: no-brackets
  advice: 'Write eoslint:guarantee[NAME]'
  edits:
    - {file: Invoices.java, old: 'guarantee at-least-once', new: 'guarantee[at-least-once]'}
