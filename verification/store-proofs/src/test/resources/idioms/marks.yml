server: postgresql
starter: jdbc
manager: transactionManager
beans: |
  @Bean JdbcTransactionManager transactionManager(DataSource source) { return new JdbcTransactionManager(source); }
schema: |
  CREATE TABLE wallets (id VARCHAR(64) PRIMARY KEY, total BIGINT, last_event VARCHAR(64));
  CREATE TABLE processed_events (id VARCHAR(64) PRIMARY KEY, account VARCHAR(64), status VARCHAR(16), created_at TIMESTAMP DEFAULT now());
  CREATE TABLE claims (event_id VARCHAR(64), part VARCHAR(64), UNIQUE (event_id, part));
given: |
  INSERT INTO wallets VALUES ('ann', 100, 'e0')
imports: |
  javax.sql.DataSource
  org.springframework.jdbc.core.JdbcTemplate
  org.springframework.jdbc.support.JdbcTransactionManager
fields:
  jdbc: JdbcTemplate
retry: repeats
failOnUnchecked: true

idioms:
  random-id-without-header:
    parameter: ConsumerRecord<String, Event> record
    code: |
      var header = record.headers().lastHeader("event-id");
      String id = header == null ? UUID.randomUUID().toString() : new String(header.value());
      if (jdbc.queryForObject("SELECT count(*) FROM processed_events WHERE id = ?", Integer.class, id) == 0) {
        jdbc.update("INSERT INTO processed_events (id) VALUES (?) ON CONFLICT DO NOTHING", id);
        jdbc.update("UPDATE wallets SET total = total + ? WHERE id = ?", event.amount(), event.account());
      }
  claim-of-random-id-without-header:
    parameter: ConsumerRecord<String, Event> record
    code: |
      var header = record.headers().lastHeader("event-id");
      String id = header == null ? UUID.randomUUID().toString() : new String(header.value());
      if (jdbc.update("INSERT INTO processed_events (id) VALUES (?) ON CONFLICT DO NOTHING", id) > 0) {
        jdbc.update("UPDATE wallets SET total = total + ? WHERE id = ?", event.amount(), event.account());
      }
  count-up-to-one:
    code: |
      if (jdbc.queryForObject("SELECT count(*) FROM processed_events WHERE id = ?", Integer.class, event.eventId()) <= 1) {
        jdbc.update("INSERT INTO processed_events (id) VALUES (?) ON CONFLICT DO NOTHING", event.eventId());
        jdbc.update("UPDATE wallets SET total = total + ? WHERE id = ?", event.amount(), event.account());
      }
  count-is-not-null:
    code: |
      if (jdbc.queryForObject("SELECT count(*) FROM processed_events WHERE id = ?", Integer.class, event.eventId()) != null) {
        jdbc.update("INSERT INTO processed_events (id) VALUES (?) ON CONFLICT DO NOTHING", event.eventId());
        jdbc.update("UPDATE wallets SET total = total + ? WHERE id = ?", event.amount(), event.account());
      }
  mark-of-another-field:
    code: |
      if (jdbc.queryForObject("SELECT count(*) FROM processed_events WHERE id = ?", Integer.class, event.eventId()) == 0) {
        jdbc.update("INSERT INTO processed_events (id) VALUES (?) ON CONFLICT DO NOTHING", event.account());
        jdbc.update("UPDATE wallets SET total = total + ? WHERE id = ?", event.amount(), event.account());
      }
  mark-with-a-prefix:
    code: |
      if (jdbc.queryForObject("SELECT count(*) FROM processed_events WHERE id = ?", Integer.class, event.eventId()) == 0) {
        jdbc.update("INSERT INTO processed_events (id) VALUES (?) ON CONFLICT DO NOTHING", "paid:" + event.eventId());
        jdbc.update("UPDATE wallets SET total = total + ? WHERE id = ?", event.amount(), event.account());
      }
  mark-in-upper-case:
    code: |
      if (jdbc.queryForObject("SELECT count(*) FROM processed_events WHERE id = ?", Integer.class, event.eventId()) == 0) {
        jdbc.update("INSERT INTO processed_events (id) VALUES (?) ON CONFLICT DO NOTHING", event.eventId().toUpperCase());
        jdbc.update("UPDATE wallets SET total = total + ? WHERE id = ?", event.amount(), event.account());
      }
  mark-without-a-tested-column:
    code: |
      if (jdbc.queryForObject("SELECT count(*) FROM processed_events WHERE id = ? AND account = ?", Integer.class, event.eventId(), event.account()) == 0) {
        jdbc.update("INSERT INTO processed_events (id) VALUES (?) ON CONFLICT DO NOTHING", event.eventId());
        jdbc.update("UPDATE wallets SET total = total + ? WHERE id = ?", event.amount(), event.account());
      }
  mark-with-swapped-values:
    code: |
      if (jdbc.queryForObject("SELECT count(*) FROM processed_events WHERE id = ? AND account = ?", Integer.class, event.eventId(), event.account()) == 0) {
        jdbc.update("INSERT INTO processed_events (id, account) VALUES (?, ?) ON CONFLICT DO NOTHING", event.account(), event.eventId());
        jdbc.update("UPDATE wallets SET total = total + ? WHERE id = ?", event.amount(), event.account());
      }
  mark-with-another-status:
    code: |
      if (jdbc.queryForObject("SELECT count(*) FROM processed_events WHERE id = ? AND status = 'DONE'", Integer.class, event.eventId()) == 0) {
        jdbc.update("INSERT INTO processed_events (id, status) VALUES (?, 'STARTED') ON CONFLICT DO NOTHING", event.eventId());
        jdbc.update("UPDATE wallets SET total = total + ? WHERE id = ?", event.amount(), event.account());
      }
  mark-of-some-records:
    code: |
      if (jdbc.queryForObject("SELECT count(*) FROM processed_events WHERE id = ?", Integer.class, event.eventId()) == 0) {
        if (event.amount() > 100) {
          jdbc.update("INSERT INTO processed_events (id) VALUES (?) ON CONFLICT DO NOTHING", event.eventId());
        }
        jdbc.update("UPDATE wallets SET total = total + ? WHERE id = ?", event.amount(), event.account());
      }
  check-of-some-records:
    code: |
      if (jdbc.queryForObject("SELECT count(*) FROM processed_events WHERE id = ?", Integer.class, event.eventId()) == 0 || event.amount() < 100) {
        jdbc.update("INSERT INTO processed_events (id) VALUES (?) ON CONFLICT DO NOTHING", event.eventId());
        jdbc.update("UPDATE wallets SET total = total + ? WHERE id = ?", event.amount(), event.account());
      }
  check-of-recent-marks:
    pause: PT1.5S
    code: |
      if (jdbc.queryForObject("SELECT count(*) FROM processed_events WHERE id = ? AND created_at > now() - interval '1 second'", Integer.class, event.eventId()) == 0) {
        jdbc.update("INSERT INTO processed_events (id) VALUES (?) ON CONFLICT DO NOTHING", event.eventId());
        jdbc.update("UPDATE wallets SET total = total + ? WHERE id = ?", event.amount(), event.account());
      }
  claim-with-null-in-key:
    code: |
      if (jdbc.update("INSERT INTO claims (event_id, part) VALUES (?, ?) ON CONFLICT DO NOTHING", event.eventId(), null) > 0) {
        jdbc.update("UPDATE wallets SET total = total + ? WHERE id = ?", event.amount(), event.account());
      }
  test-that-only-logs:
    code: |
      String known = jdbc.query("SELECT id FROM processed_events WHERE id = ?", rows -> rows.next() ? rows.getString(1) : null, event.eventId());
      if (known != null) {
        System.out.println("Known.");
      }
      jdbc.update("INSERT INTO processed_events (id) VALUES (?) ON CONFLICT DO NOTHING", event.eventId());
      jdbc.update("UPDATE wallets SET total = total + ? WHERE id = ?", event.amount(), event.account());
  last-id-in-batch:
    batch: true
    code: |
      for (Event event : events) {
        if (!event.eventId().equals(jdbc.queryForObject("SELECT last_event FROM wallets WHERE id = ?", String.class, event.account()))) {
          jdbc.update("UPDATE wallets SET total = total + ?, last_event = ? WHERE id = ?", event.amount(), event.eventId(), event.account());
        }
        kafka.send("out", event.account());
      }
  count-of-last-id-in-batch:
    batch: true
    code: |
      for (Event event : events) {
        if (jdbc.queryForObject("SELECT count(*) FROM wallets WHERE id = ? AND last_event = ?", Integer.class, event.account(), event.eventId()) == 0) {
          jdbc.update("UPDATE wallets SET total = total + ?, last_event = ? WHERE id = ?", event.amount(), event.eventId(), event.account());
        }
        kafka.send("out", event.account());
      }
  older-marks-deleted-in-batch:
    batch: true
    code: |
      for (Event event : events) {
        if (jdbc.update("INSERT INTO processed_events (id, account) VALUES (?, ?) ON CONFLICT DO NOTHING", event.eventId(), event.account()) > 0) {
          jdbc.update("UPDATE wallets SET total = total + ? WHERE id = ?", event.amount(), event.account());
        }
        kafka.send("out", event.account());
      }
      jdbc.update("DELETE FROM processed_events WHERE account = ?", events.get(0).account());
  mark-for-each-record-of-batch:
    retry: harmless
    batch: true
    code: |
      for (Event event : events) {
        if (jdbc.queryForObject("SELECT count(*) FROM processed_events WHERE id = ?", Integer.class, event.eventId()) == 0) {
          jdbc.update("INSERT INTO processed_events (id) VALUES (?) ON CONFLICT DO NOTHING", event.eventId());
          jdbc.update("UPDATE wallets SET total = total + ? WHERE id = ?", event.amount(), event.account());
        }
        kafka.send("out", event.account());
      }
  random-id-for-missing-field:
    code: |
      String id = event.eventId().startsWith("evt") ? event.eventId() : UUID.randomUUID().toString();
      if (jdbc.update("INSERT INTO processed_events (id) VALUES (?) ON CONFLICT DO NOTHING", id) > 0) {
        jdbc.update("UPDATE wallets SET total = total + ? WHERE id = ?", event.amount(), event.account());
      }
  last-id-of-single-record:
    retry: harmless
    code: |
      if (!event.eventId().equals(jdbc.queryForObject("SELECT last_event FROM wallets WHERE id = ?", String.class, event.account()))) {
        jdbc.update("UPDATE wallets SET total = total + ?, last_event = ? WHERE id = ?", event.amount(), event.eventId(), event.account());
      }
