- name: sends the offsets instead
  fixture: records-as-parameter
  advice: 'Remove this commit'
  edits:
    - {file: Sorter.java, old: 'reader.commitSync();', new: ''}
    - file: Sorter.java
      old: 'writer.commitTransaction();'
      new: 'writer.sendOffsetsToTransaction(picks.nextOffsets(), reader.groupMetadata()); writer.commitTransaction();'

- name: moves the commit into the transaction
  fixture: records-as-parameter
  advice: 'Remove this commit'
  stays: true
  edits:
    - {file: Sorter.java, old: 'reader.commitSync();', new: ''}
    - {file: Sorter.java, old: 'writer.commitTransaction();', new: 'reader.commitSync(); writer.commitTransaction();'}

- name: turns off the commits of the channel
  fixture: quarkus-default-commit-strategy
  advice: 'commit-strategy=ignore'
  edits:
    - file: application.properties
      old: 'failure-strategy=ignore'
      new: "failure-strategy=ignore\nmp.messaging.incoming.bookings.commit-strategy=ignore"

- name: turns off the commits of another channel
  fixture: quarkus-default-commit-strategy
  advice: 'commit-strategy=ignore'
  stays: true
  edits:
    - file: application.properties
      old: 'failure-strategy=ignore'
      new: "failure-strategy=ignore\nmp.messaging.incoming.tickets.commit-strategy=ignore"
