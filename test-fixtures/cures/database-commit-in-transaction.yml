- name: commits first and skips known rows
  fixture: jdbc-commit-behind-kafka-commit
  advice: Commit the database first
  edits:
    - {file: SackRecorder.java, old: 'connection.commit();', new: ''}
    - file: SackRecorder.java
      old: 'producer.sendOffsetsToTransaction'
      new: |-
        connection.commit();
                producer.sendOffsetsToTransaction
    - file: SackRecorder.java
      old: 'weight) values (?, ?)'
      new: 'weight, event_id) values (?, ?, ?) on conflict do nothing'
    - file: SackRecorder.java
      old: 'insert.executeUpdate();'
      new: |-
        insert.setString(3, sack.topic() + "-" + sack.partition() + "-" + sack.offset());
                    insert.executeUpdate();

- name: only commits first
  fixture: jdbc-commit-behind-kafka-commit
  advice: Commit the database first
  stays: true
  edits:
    - {file: SackRecorder.java, old: 'connection.commit();', new: ''}
    - file: SackRecorder.java
      old: 'producer.sendOffsetsToTransaction'
      new: |-
        connection.commit();
                producer.sendOffsetsToTransaction

- name: skips known rows
  fixture: transaction-template-in-listener
  advice: ON CONFLICT DO NOTHING
  edits:
    - file: OrderListener.java
      old: 'cloth) values (?, ?)'
      new: 'cloth, event_id) values (?, ?, ?) on conflict do nothing'
    - file: OrderListener.java
      old: 'order.value()));'
      new: 'order.value(), order.topic() + "-" + order.partition() + "-" + order.offset()));'

- name: keeps the ids in a table of their own
  fixture: transaction-template-in-listener
  page: keep their ids in a table of their own
  edits:
    - file: OrderListener.java
      old: |-
        status ->
                    jdbc.update(
                        "insert into sail_order (number, cloth) values (?, ?)",
                        order.key(),
                        order.value()));
      new: |-
        status -> {
                  String eventId = order.topic() + "-" + order.partition() + "-" + order.offset();
                  if (jdbc.update("insert into taken (id) values (?) on conflict do nothing", eventId) > 0) {
                    jdbc.update("insert into sail_order (number, cloth) values (?, ?)", order.key(), order.value());
                  }
                });

- name: updates the row after the transaction
  fixture: relay-marks-inside-kafka-transaction
  advice: after that call has returned
  edits:
    - file: Returns.java
      old: |-
        kafka.executeInTransaction(
                  tx -> {
                    tx.send("loans-closed", loan.getId());
                    loan.close();
                    // expect: database-commit-in-transaction
                    return loans.save(loan);
                  });
      new: |-
        kafka.executeInTransaction(tx -> tx.send("loans-closed", loan.getId()));
              loan.close();
              loans.save(loan);

- name: deletes the row after the transaction
  fixture: relay-marks-inside-kafka-transaction
  advice: after that call has returned
  edits:
    - file: Returns.java
      old: |-
        kafka.executeInTransaction(
                  tx -> {
                    tx.send("loans-closed", loan.getId());
                    loan.close();
                    // expect: database-commit-in-transaction
                    return loans.save(loan);
                  });
      new: |-
        kafka.executeInTransaction(tx -> tx.send("loans-closed", loan.getId()));
              loans.delete(loan);
