- name: initializes the new producer
  fixture: subclass-passes-the-producer-up
  advice: 'right after creating'
  edits:
    - {file: TollPublisher.java, old: 'return opened;', new: 'opened.initTransactions(); return opened;'}

- name: initializes after the begin
  fixture: subclass-passes-the-producer-up
  advice: 'right after creating'
  stays: true
  edits:
    - file: Publisher.java
      old: 'producer.beginTransaction();'
      new: 'producer.beginTransaction(); producer.initTransactions();'
