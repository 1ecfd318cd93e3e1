server: postgresql
starter: jdbc
manager: ''
beans: |
  @Bean JdbcTransactionManager transactionManager(DataSource source) { return new JdbcTransactionManager(source); }
schema: |
  CREATE TABLE wallets (id VARCHAR(64) PRIMARY KEY, total BIGINT);
  CREATE TABLE claims (id VARCHAR(64) PRIMARY KEY);
  CREATE TABLE entries (id SERIAL PRIMARY KEY, account VARCHAR(64), seq BIGINT, UNIQUE (account, seq));
  CREATE TABLE payments (id SERIAL PRIMARY KEY, event_id VARCHAR(64), batch VARCHAR(64), UNIQUE (event_id, batch));
  CREATE TABLE readings (event_id VARCHAR(64), created_at TIMESTAMP DEFAULT now(), PRIMARY KEY (event_id, created_at));
  CREATE TABLE jobs (id SERIAL PRIMARY KEY, event_id VARCHAR(64), status VARCHAR(16), deleted_at TIMESTAMP);
  CREATE UNIQUE INDEX one_open_job ON jobs (event_id) WHERE status = 'OPEN';
given: |
  INSERT INTO wallets VALUES ('ann', 100)
imports: |
  java.sql.Timestamp
  javax.sql.DataSource
  org.springframework.jdbc.core.JdbcTemplate
  org.springframework.jdbc.support.JdbcTransactionManager
fields:
  jdbc: JdbcTemplate
retry: repeats
failOnUnchecked: true

idioms:
  null-in-key:
    code: |
      try {
        jdbc.update("INSERT INTO payments (event_id, batch) VALUES (?, ?)", event.eventId(), null);
      } catch (DuplicateKeyException known) {
        System.out.println("Known.");
      }
  column-of-key-left-out:
    code: |
      try {
        jdbc.update("INSERT INTO payments (event_id) VALUES (?)", event.eventId());
      } catch (DuplicateKeyException known) {
        System.out.println("Known.");
      }
  partial-key-that-the-row-leaves:
    code: |
      try {
        jdbc.update("INSERT INTO jobs (event_id, status) VALUES (?, 'OPEN')", event.eventId());
        jdbc.update("UPDATE jobs SET status = 'DONE' WHERE event_id = ?", event.eventId());
      } catch (DuplicateKeyException known) {
        System.out.println("Known.");
      }
  partial-key-that-the-row-misses:
    code: |
      try {
        jdbc.update("INSERT INTO jobs (event_id, status) VALUES (?, 'DONE')", event.eventId());
      } catch (DuplicateKeyException known) {
        System.out.println("Known.");
      }
  default-time-in-key:
    code: |
      try {
        jdbc.update("INSERT INTO readings (event_id) VALUES (?)", event.eventId());
      } catch (DuplicateKeyException known) {
        System.out.println("Known.");
      }
  time-in-key:
    code: |
      try {
        jdbc.update("INSERT INTO readings (event_id, created_at) VALUES (?, ?)", event.eventId(), new Timestamp(System.currentTimeMillis()));
      } catch (DuplicateKeyException known) {
        System.out.println("Known.");
      }
  next-number-in-key:
    code: |
      long last = jdbc.queryForObject("SELECT coalesce(max(seq), 0) FROM entries WHERE account = ?", Long.class, event.account());
      try {
        jdbc.update("INSERT INTO entries (account, seq) VALUES (?, ?)", event.account(), last + 1);
      } catch (DuplicateKeyException known) {
        System.out.println("Known.");
      }
  next-number-from-subquery:
    code: |
      try {
        jdbc.update("INSERT INTO entries (account, seq) VALUES (?, (SELECT coalesce(max(seq), 0) + 1 FROM entries WHERE account = ?))", event.account(), event.account());
      } catch (DuplicateKeyException known) {
        System.out.println("Known.");
      }
  dropped-key:
    schema: |
      CREATE TABLE claims (id VARCHAR(64) UNIQUE);
      ALTER TABLE claims DROP CONSTRAINT claims_id_key;
    given: SELECT 1
    code: |
      try {
        jdbc.update("INSERT INTO claims (id) VALUES (?)", event.eventId());
      } catch (DuplicateKeyException known) {
        System.out.println("Known.");
      }
  dropped-key-of-renamed-column:
    schema: |
      CREATE TABLE claims (id VARCHAR(64) UNIQUE);
      ALTER TABLE claims RENAME COLUMN id TO event_id;
      ALTER TABLE claims DROP CONSTRAINT claims_id_key;
    given: SELECT 1
    code: |
      try {
        jdbc.update("INSERT INTO claims (event_id) VALUES (?)", event.eventId());
      } catch (DuplicateKeyException known) {
        System.out.println("Known.");
      }
  random-id-without-header:
    parameter: ConsumerRecord<String, Event> record
    code: |
      var header = record.headers().lastHeader("event-id");
      String id = header == null ? UUID.randomUUID().toString() : new String(header.value());
      try {
        jdbc.update("INSERT INTO claims (id) VALUES (?)", id);
      } catch (DuplicateKeyException known) {
        System.out.println("Known.");
      }
  row-deleted-after-the-work:
    code: |
      try {
        jdbc.update("INSERT INTO claims (id) VALUES (?)", event.eventId());
        jdbc.update("UPDATE wallets SET total = total + ? WHERE id = ?", event.amount(), event.account());
        jdbc.update("DELETE FROM claims WHERE id = ?", event.eventId());
      } catch (DuplicateKeyException known) {
        System.out.println("Known.");
      }
  write-before-the-insert:
    code: |
      try {
        jdbc.update("UPDATE wallets SET total = total + ? WHERE id = ?", event.amount(), event.account());
        jdbc.update("INSERT INTO claims (id) VALUES (?)", event.eventId());
      } catch (DuplicateKeyException known) {
        System.out.println("Known.");
      }
