- name: passes the metadata
  fixture: prefix-missing
  advice: 'Pass consumer.groupMetadata()'
  edits:
    - {file: CranePlanner.java, old: '(next, NAME)', new: '(next, ships.groupMetadata())'}

- name: passes the metadata of the polling consumer
  fixture: metadata-of-lookup-consumer
  advice: 'the consumer that polled'
  edits:
    - {file: CurrencyRouter.java, old: 'rates.groupMetadata', new: 'transfers.groupMetadata'}
