- name: leaves retries to the first producer
  fixture: main-with-map-of-settings
  advice: raising delivery.timeout.ms
  edits:
    - file: FibreFeed.java
      old: '"true");'
      new: |-
        "true");
            settings.put("delivery.timeout.ms", 600_000);
    - file: FibreFeed.java
      old: |-
        try (Producer<String, String> other = connect(settings)) {
                other.send(record); // expect: idempotence-mistaken-for-dedup, unchecked-send (info)
              }
      new: 'throw new IllegalStateException(e);'

- name: raises the timeout and still sends again
  fixture: main-with-map-of-settings
  advice: raising delivery.timeout.ms
  stays: true
  edits:
    - file: FibreFeed.java
      old: '"true");'
      new: |-
        "true");
            settings.put("delivery.timeout.ms", 600_000);

- name: gives the record an id and suppresses the finding
  fixture: main-with-map-of-settings
  advice: suppress this finding
  edits:
    - file: FibreFeed.java
      old: 'other.send('
      new: |-
        // eoslint:ignore[idempotence-mistaken-for-dedup] Consumers deduplicate on event-id.
                other.send(
    - file: FibreFeed.java
      old: 'args[2]);'
      new: |-
        args[2]);
            record.headers().add("event-id", UUID.randomUUID().toString().getBytes());
    - file: FibreFeed.java
      old: 'package fr.lin.fibres;'
      new: |-
        package fr.lin.fibres;
        import java.util.UUID;
