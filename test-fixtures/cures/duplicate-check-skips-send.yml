- name: sends for a known row too
  fixture: caught-duplicate-key
  page: send on every delivery
  edits:
    - {file: TripListener.java, old: 'return;', new: '// The fare is stored already.'}

- name: checks in another way and still skips the send
  fixture: caught-duplicate-key
  page: send on every delivery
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

- name: keeps the seen ids in a state store
  fixture: ../../../delivery/faulty-duplicate-check/st-dedup-in-memory
  advice: in a state store
  edits:
    - file: Topo.java
      old: 'in.filter((k, v) -> SEEN.add(k))'
      new: |-
        builder.addStateStore(
                Stores.keyValueStoreBuilder(Stores.persistentKeyValueStore("seen"), Serdes.String(), Serdes.String()));
            in.process(Once::new, "seen")
    - file: Topo.java
      old: 'private static final Set<String> SEEN = ConcurrentHashMap.newKeySet();'
      new: |-
        static class Once extends ContextualProcessor<String, String, String, String> {
            @Override
            public void process(Record<String, String> event) {
              KeyValueStore<String, String> seen = context().getStateStore("seen");
              if (seen.putIfAbsent(event.key(), "") == null) {
                context().forward(event);
              }
            }
          }
    - file: Topo.java
      old: 'package example.stdedupinmemory;'
      new: |-
        package example.stdedupinmemory;
        import org.apache.kafka.streams.processor.api.ContextualProcessor;
        import org.apache.kafka.streams.processor.api.Record;
        import org.apache.kafka.streams.state.KeyValueStore;
        import org.apache.kafka.streams.state.Stores;
