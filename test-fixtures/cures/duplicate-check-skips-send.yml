- name: sends for a known row too
  fixture: caught-duplicate-key
  advice: send on every delivery
  edits:
    - {file: TripListener.java, old: 'return;', new: '// The fare is stored already.'}

- name: checks in another way and still skips the send
  fixture: caught-duplicate-key
  advice: send on every delivery
  stays: true
  edits:
    - file: TripListener.java
      old: |-
        try {
              jdbc.update("INSERT INTO fare (trip_id, cents) VALUES (?, ?)", trip.id(), trip.cents());
            } catch (DuplicateKeyException known) {
              return;
      new: |-
        if (jdbc.update("INSERT INTO fare (trip_id) VALUES (?) ON CONFLICT DO NOTHING", trip.id()) == 0) {
              return;
