server: postgresql
starter: jdbc
manager: transactionManager
beans: |
  @Bean JdbcTransactionManager transactionManager(DataSource source) { return new JdbcTransactionManager(source); }
schema: |
  CREATE TABLE wallets (id VARCHAR(64) PRIMARY KEY, total BIGINT, status VARCHAR(16));
  CREATE TABLE processed_events (id VARCHAR(64) PRIMARY KEY, outcome VARCHAR(64));
  CREATE TABLE parcels (id VARCHAR(64) PRIMARY KEY, amount BIGINT, version BIGINT);
  CREATE TABLE notes (id SERIAL PRIMARY KEY, account VARCHAR(64));
given: |
  INSERT INTO wallets VALUES ('ann', 100, 'NEW')
imports: |
  java.sql.Connection
  java.sql.PreparedStatement
  java.sql.SQLException
  java.sql.SQLIntegrityConstraintViolationException
  javax.sql.DataSource
  org.springframework.context.annotation.Primary
  org.springframework.jdbc.core.JdbcTemplate
  org.springframework.jdbc.core.simple.JdbcClient
  org.springframework.jdbc.support.JdbcTransactionManager
fields:
  jdbc: JdbcTemplate
  client: JdbcClient
  source: DataSource
  depot: Depot
types:
  Depot: |
    @Component
    public class Depot {
      @Autowired JdbcTemplate jdbc;

      @Transactional("transactionManager")
      public void storeJoined(Event event) {
        jdbc.update("INSERT INTO parcels (id, amount) VALUES (?, ?)", event.account(), event.amount());
      }

      @Transactional("transactionManager")
      public boolean isFirst(Event event) {
        try {
          jdbc.update("INSERT INTO processed_events (id, outcome) VALUES (?, 'paid')", event.eventId());
          return true;
        } catch (DuplicateKeyException known) {
          return false;
        }
      }

      @Transactional(value = "transactionManager", propagation = Propagation.NESTED)
      public void storeNested(Event event) {
        jdbc.update("INSERT INTO parcels (id, amount) VALUES (?, ?)", event.account(), event.amount());
      }
    }

idioms:
  update-to-fixed-value:
    retry: harmless
    advised: docs/mistakes.md
    code: |
      jdbc.update("UPDATE wallets SET status = 'PAID' WHERE id = ?", event.account());
  select-for-update-and-add:
    retry: repeats
    code: |
      long total = jdbc.queryForObject("SELECT total FROM wallets WHERE id = ? FOR UPDATE", Long.class, event.account());
      jdbc.update("UPDATE wallets SET total = ? WHERE id = ?", total + event.amount(), event.account());
  increment-under-status:
    retry: harmless
    code: |
      jdbc.update("UPDATE wallets SET total = total + ?, status = 'PAID' WHERE id = ? AND status = 'NEW'", event.amount(), event.account());
  insert-under-random-id:
    retry: repeats
    code: |
      jdbc.update("INSERT INTO parcels (id, amount) VALUES (?, ?) ON CONFLICT DO NOTHING", UUID.randomUUID().toString(), event.amount());
  batch-insert:
    retry: fails
    throws: DuplicateKeyException
    code: |
      jdbc.batchUpdate("INSERT INTO parcels (id, amount) VALUES (?, ?)", List.<Object[]>of(new Object[] {event.account(), event.amount()}));
  insert-of-event-id:
    retry: fails
    throws: DuplicateKeyException
    code: |
      jdbc.update("INSERT INTO processed_events (id, outcome) VALUES (?, 'paid')", event.eventId());
      jdbc.update("UPDATE wallets SET total = total + ? WHERE id = ?", event.amount(), event.account());
  delete-then-insert:
    retry: harmless
    code: |
      jdbc.update("DELETE FROM parcels WHERE id = ?", event.account());
      jdbc.update("INSERT INTO parcels (id, amount) VALUES (?, ?)", event.account(), event.amount());
  update-or-else-insert:
    retry: harmless
    code: |
      if (jdbc.update("UPDATE parcels SET amount = ? WHERE id = ?", event.amount(), event.account()) == 0) {
        jdbc.update("INSERT INTO parcels (id, amount) VALUES (?, ?)", event.account(), event.amount());
      }
  lookup-before-insert:
    retry: harmless
    advised: external-effect-in-transaction
    code: |
      if (jdbc.queryForObject("SELECT count(*) FROM parcels WHERE id = ?", Integer.class, event.account()) == 0) {
        jdbc.update("INSERT INTO parcels (id, amount) VALUES (?, ?)", event.account(), event.amount());
      }
  upsert:
    retry: harmless
    advised: docs/mistakes.md
    code: |
      jdbc.update("INSERT INTO parcels (id, amount) VALUES (?, ?) ON CONFLICT (id) DO UPDATE SET amount = EXCLUDED.amount", event.account(), event.amount());
  count-of-merge-that-only-inserts:
    retry: harmless
    advised: external-effect-in-transaction
    code: |
      if (jdbc.update("MERGE INTO processed_events p USING (SELECT ? AS id) n ON p.id = n.id WHEN NOT MATCHED THEN INSERT (id) VALUES (n.id)", event.eventId()) > 0) {
        jdbc.update("UPDATE wallets SET total = total + ? WHERE id = ?", event.amount(), event.account());
      }
  count-of-merge-that-updates:
    retry: repeats
    code: |
      if (jdbc.update("MERGE INTO processed_events p USING (SELECT ? AS id) n ON p.id = n.id WHEN MATCHED THEN UPDATE SET outcome = NULL WHEN NOT MATCHED THEN INSERT (id) VALUES (n.id)", event.eventId()) > 0) {
        jdbc.update("UPDATE wallets SET total = total + ? WHERE id = ?", event.amount(), event.account());
      }
  count-of-do-nothing:
    retry: harmless
    advised: docs/mistakes.md
    manager: jdbcTransactionManager
    beans: |
      @Bean JdbcTransactionManager jdbcTransactionManager(DataSource source) { return new JdbcTransactionManager(source); }
    code: |
      if (jdbc.update("INSERT INTO processed_events (id, outcome) VALUES (?, 'paid') ON CONFLICT DO NOTHING", event.eventId()) > 0) {
        jdbc.update("UPDATE wallets SET total = total + ? WHERE id = ?", event.amount(), event.account());
      }
  stored-outcome-is-sent:
    retry: harmless
    advised: duplicate-check-skips-send
    code: |
      if (jdbc.update("INSERT INTO processed_events (id, outcome) VALUES (?, 'paid') ON CONFLICT DO NOTHING", event.eventId()) > 0) {
        jdbc.update("UPDATE wallets SET total = total + ? WHERE id = ?", event.amount(), event.account());
      }
      kafka.send("out", jdbc.queryForObject("SELECT outcome FROM processed_events WHERE id = ?", String.class, event.eventId()));
  count-of-do-update:
    retry: repeats
    code: |
      if (jdbc.update("INSERT INTO processed_events (id, outcome) VALUES (?, 'paid') ON CONFLICT (id) DO UPDATE SET outcome = EXCLUDED.outcome", event.eventId()) > 0) {
        jdbc.update("UPDATE wallets SET total = total + ? WHERE id = ?", event.amount(), event.account());
      }
  count-of-do-update-before-send:
    retry: harmless
    code: |
      if (jdbc.update("INSERT INTO processed_events (id, outcome) VALUES (?, 'paid') ON CONFLICT (id) DO UPDATE SET outcome = EXCLUDED.outcome", event.eventId()) == 0) {
        return;
      }
  count-of-conditional-do-update:
    retry: harmless
    code: |
      if (jdbc.update("INSERT INTO processed_events (id, outcome) VALUES (?, 'paid') ON CONFLICT (id) DO UPDATE SET outcome = EXCLUDED.outcome WHERE processed_events.outcome <> EXCLUDED.outcome", event.eventId()) > 0) {
        jdbc.update("UPDATE wallets SET total = total + ? WHERE id = ?", event.amount(), event.account());
      }
  do-update-returning-id:
    retry: repeats
    code: |
      if (!jdbc.queryForList("INSERT INTO processed_events (id, outcome) VALUES (?, 'paid') ON CONFLICT (id) DO UPDATE SET outcome = EXCLUDED.outcome RETURNING id", event.eventId()).isEmpty()) {
        jdbc.update("UPDATE wallets SET total = total + ? WHERE id = ?", event.amount(), event.account());
      }
  do-update-returning-xmax:
    retry: harmless
    code: |
      if (jdbc.queryForObject("INSERT INTO processed_events (id, outcome) VALUES (?, 'paid') ON CONFLICT (id) DO UPDATE SET outcome = EXCLUDED.outcome RETURNING (xmax = 0)", Boolean.class, event.eventId())) {
        jdbc.update("UPDATE wallets SET total = total + ? WHERE id = ?", event.amount(), event.account());
      }
  count-of-do-update-for-same-or-newer:
    retry: repeats
    code: |
      if (jdbc.update("INSERT INTO processed_events (id, outcome) VALUES (?, 'paid') ON CONFLICT (id) DO UPDATE SET outcome = EXCLUDED.outcome WHERE processed_events.outcome <= EXCLUDED.outcome", event.eventId()) > 0) {
        jdbc.update("UPDATE wallets SET total = total + ? WHERE id = ?", event.amount(), event.account());
      }
  count-of-do-update-is-one:
    retry: repeats
    code: |
      if (jdbc.update("INSERT INTO processed_events (id, outcome) VALUES (?, 'paid') ON CONFLICT (id) DO UPDATE SET outcome = EXCLUDED.outcome", event.eventId()) == 1) {
        jdbc.update("UPDATE wallets SET total = total + ? WHERE id = ?", event.amount(), event.account());
      }
  count-of-plain-update:
    retry: repeats
    code: |
      if (jdbc.update("UPDATE wallets SET status = 'PAID' WHERE id = ?", event.account()) > 0) {
        jdbc.update("UPDATE wallets SET total = total + ? WHERE id = ?", event.amount(), event.account());
      }
  count-of-status-change:
    retry: harmless
    code: |
      if (jdbc.update("UPDATE wallets SET status = 'PAID' WHERE id = ? AND status = 'NEW'", event.account()) > 0) {
        jdbc.update("UPDATE wallets SET total = total + ? WHERE id = ?", event.amount(), event.account());
      }
  count-of-plain-update-before-insert:
    retry: repeats
    code: |
      if (jdbc.update("UPDATE wallets SET status = 'PAID' WHERE id = ?", event.account()) != 1) {
        throw new IllegalStateException();
      }
      jdbc.update("UPDATE wallets SET total = total + ? WHERE id = ?", event.amount(), event.account());
      jdbc.update("INSERT INTO wallets (id) VALUES (?) ON CONFLICT DO NOTHING", event.eventId());
  violation-caught:
    retry: harmless
    code: |
      try {
        jdbc.update("INSERT INTO processed_events (id, outcome) VALUES (?, 'paid')", event.eventId());
        jdbc.update("UPDATE wallets SET total = total + ? WHERE id = ?", event.amount(), event.account());
      } catch (DuplicateKeyException known) {
        System.out.println("Known.");
      }
  violation-caught-into-flag:
    retry: harmless
    code: |
      boolean fresh = true;
      try {
        jdbc.update("INSERT INTO processed_events (id, outcome) VALUES (?, 'paid')", event.eventId());
      } catch (DuplicateKeyException known) {
        fresh = false;
      }
      if (fresh) {
        jdbc.update("UPDATE wallets SET total = total + ? WHERE id = ?", event.amount(), event.account());
      }
  violation-caught-before-statement:
    retry: fails
    throws: UncategorizedSQLException
    code: |
      try {
        jdbc.update("INSERT INTO parcels (id, amount) VALUES (?, ?)", event.account(), event.amount());
      } catch (DuplicateKeyException known) {
        System.out.println("Known.");
      }
      jdbc.update("UPDATE wallets SET status = 'PAID' WHERE id = ?", event.account());
  violation-caught-then-update:
    retry: fails
    throws: UncategorizedSQLException
    code: |
      try {
        jdbc.update("INSERT INTO parcels (id, amount) VALUES (?, ?)", event.account(), event.amount());
      } catch (DuplicateKeyException known) {
        jdbc.update("UPDATE parcels SET amount = ? WHERE id = ?", event.amount(), event.account());
      }
  violation-caught-in-loop:
    retry: fails
    throws: UncategorizedSQLException
    code: |
      for (String part : event.eventId().split("")) {
        try {
          jdbc.update("INSERT INTO parcels (id, amount) VALUES (?, ?)", part, event.amount());
        } catch (DuplicateKeyException known) {
          System.out.println("Known.");
        }
      }
  violation-caught-into-flag-before-statement:
    retry: fails
    throws: UncategorizedSQLException
    code: |
      boolean fresh = true;
      try {
        jdbc.update("INSERT INTO processed_events (id, outcome) VALUES (?, 'paid')", event.eventId());
      } catch (DuplicateKeyException known) {
        fresh = false;
      }
      if (fresh) {
        jdbc.update("UPDATE wallets SET total = total + ? WHERE id = ?", event.amount(), event.account());
      }
      jdbc.update("UPDATE wallets SET status = 'PAID' WHERE id = ?", event.account());
  violation-caught-into-flag-that-skips-statement:
    retry: harmless
    code: |
      boolean fresh = true;
      try {
        jdbc.update("INSERT INTO processed_events (id, outcome) VALUES (?, 'paid')", event.eventId());
      } catch (DuplicateKeyException known) {
        fresh = false;
      }
      if (!fresh) {
        kafka.send("out", event.account());
        return;
      }
      jdbc.update("UPDATE wallets SET status = 'PAID' WHERE id = ?", event.account());
      kafka.send("out", event.account());
  violation-caught-without-transaction:
    retry: harmless
    manager: ''
    code: |
      try {
        jdbc.update("INSERT INTO parcels (id, amount) VALUES (?, ?)", event.account(), event.amount());
      } catch (DuplicateKeyException known) {
        System.out.println("Known.");
      }
      jdbc.update("UPDATE wallets SET status = 'PAID' WHERE id = ?", event.account());
  violation-caught-around-savepoint:
    retry: harmless
    code: |
      try {
        depot.storeNested(event);
      } catch (DuplicateKeyException known) {
        System.out.println("Known.");
      }
      jdbc.update("UPDATE wallets SET status = 'PAID' WHERE id = ?", event.account());
  violation-caught-in-helper:
    retry: harmless
    code: |
      if (depot.isFirst(event)) {
        jdbc.update("UPDATE wallets SET total = total + ? WHERE id = ?", event.amount(), event.account());
        jdbc.update("UPDATE wallets SET status = 'PAID' WHERE id = ?", event.account());
      }
  violation-caught-in-filter:
    retry: harmless
    code: |
      List.of(event).stream().filter(depot::isFirst).forEach(fresh -> jdbc.update("UPDATE wallets SET status = 'PAID' WHERE id = ?", event.account()));
  violation-caught-in-helper-before-query:
    retry: fails
    throws: UncategorizedSQLException
    code: |
      if (depot.isFirst(event)) {
        jdbc.update("UPDATE wallets SET total = total + ? WHERE id = ?", event.amount(), event.account());
      }
      kafka.send("out", jdbc.queryForObject("SELECT outcome FROM processed_events WHERE id = ?", String.class, event.eventId()));
  violation-rethrown:
    retry: fails
    throws: IllegalStateException
    code: |
      try {
        jdbc.update("INSERT INTO parcels (id, amount) VALUES (?, ?)", event.account(), event.amount());
      } catch (DuplicateKeyException known) {
        throw new IllegalStateException(known);
      }
  own-commit-of-do-nothing:
    retry: harmless
    manager: ''
    advised: database-commit-in-transaction
    code: |
      try (Connection connection = source.getConnection();
          PreparedStatement insert = connection.prepareStatement("INSERT INTO parcels (id) VALUES (?) ON CONFLICT (id) DO NOTHING")) {
        connection.setAutoCommit(false);
        insert.setString(1, event.eventId());
        insert.executeUpdate();
        connection.commit();
      }
  sql-state-tested:
    retry: harmless
    manager: ''
    code: |
      try {
        try (Connection connection = source.getConnection();
            PreparedStatement insert = connection.prepareStatement("INSERT INTO parcels (id) VALUES (?)")) {
          insert.setString(1, event.eventId());
          insert.executeUpdate();
        }
      } catch (SQLException known) {
        if (!"23505".equals(known.getSQLState())) {
          throw known;
        }
      }
  subclass-of-sql-exception-caught:
    retry: fails
    throws: PSQLException
    manager: ''
    code: |
      try {
        try (Connection connection = source.getConnection();
            PreparedStatement insert = connection.prepareStatement("INSERT INTO parcels (id) VALUES (?)")) {
          insert.setString(1, event.eventId());
          insert.executeUpdate();
        }
      } catch (SQLIntegrityConstraintViolationException known) {
        System.out.println("Known.");
      }
  mysql-subclass-of-sql-exception-caught:
    retry: harmless
    manager: ''
    server: mysql
    code: |
      try {
        try (Connection connection = source.getConnection();
            PreparedStatement insert = connection.prepareStatement("INSERT INTO parcels (id) VALUES (?)")) {
          insert.setString(1, event.eventId());
          insert.executeUpdate();
        }
      } catch (SQLIntegrityConstraintViolationException known) {
        System.out.println("Known.");
      }
  mysql-violation-caught-before-statement:
    retry: harmless
    server: mysql
    code: |
      try {
        jdbc.update("INSERT INTO parcels (id, amount) VALUES (?, ?)", event.account(), event.amount());
      } catch (DuplicateKeyException known) {
        System.out.println("Known.");
      }
      jdbc.update("UPDATE wallets SET status = 'PAID' WHERE id = ?", event.account());
  mysql-violation-caught-around-joined-method:
    retry: fails
    throws: UnexpectedRollbackException
    server: mysql
    code: |
      try {
        depot.storeJoined(event);
      } catch (DuplicateKeyException known) {
        System.out.println("Known.");
      }
  mysql-upsert:
    retry: harmless
    advised: external-effect-in-transaction
    server: mysql
    code: |
      jdbc.update("INSERT INTO parcels (id, amount) VALUES (?, ?) ON DUPLICATE KEY UPDATE amount = VALUES(amount)", event.account(), event.amount());
  mysql-count-of-insert-ignore:
    retry: harmless
    advised: docs/mistakes.md
    server: mysql
    code: |
      if (jdbc.update("INSERT IGNORE INTO processed_events (id, outcome) VALUES (?, 'paid')", event.eventId()) > 0) {
        jdbc.update("UPDATE wallets SET total = total + ? WHERE id = ?", event.amount(), event.account());
      }
  mysql-count-of-upsert:
    retry: repeats
    server: mysql
    code: |
      if (jdbc.update("INSERT INTO processed_events (id, outcome) VALUES (?, 'paid') ON DUPLICATE KEY UPDATE outcome = VALUES(outcome)", event.eventId()) > 0) {
        jdbc.update("UPDATE wallets SET total = total + ? WHERE id = ?", event.amount(), event.account());
      }
  mysql-count-of-idle-upsert:
    retry: repeats
    server: mysql
    code: |
      if (jdbc.update("INSERT INTO processed_events (id, outcome) VALUES (?, 'paid') ON DUPLICATE KEY UPDATE id = id", event.eventId()) == 1) {
        jdbc.update("UPDATE wallets SET total = total + ? WHERE id = ?", event.amount(), event.account());
      }
  mysql-affected-rows-of-idle-upsert:
    retry: harmless
    url: '&useAffectedRows=true'
    server: mysql
    code: |
      if (jdbc.update("INSERT INTO processed_events (id, outcome) VALUES (?, 'paid') ON DUPLICATE KEY UPDATE id = id", event.eventId()) > 0) {
        jdbc.update("UPDATE wallets SET total = total + ? WHERE id = ?", event.amount(), event.account());
      }
  mysql-affected-rows-of-stamping-upsert:
    retry: repeats
    url: '&useAffectedRows=true'
    server: mysql
    code: |
      if (jdbc.update("INSERT INTO processed_events (id, outcome) VALUES (?, 'paid') ON DUPLICATE KEY UPDATE outcome = NOW(6)", event.eventId()) > 0) {
        jdbc.update("UPDATE wallets SET total = total + ? WHERE id = ?", event.amount(), event.account());
      }
  mysql-count-of-idle-upsert-is-zero:
    retry: repeats
    server: mysql
    code: |
      int stored = jdbc.update("INSERT INTO processed_events (id, outcome) VALUES (?, 'paid') ON DUPLICATE KEY UPDATE outcome = outcome", event.eventId());
      if (stored != 0) {
        jdbc.update("UPDATE wallets SET total = total + ? WHERE id = ?", event.amount(), event.account());
      }
  mysql-count-of-replace:
    retry: repeats
    server: mysql
    code: |
      if (jdbc.update("REPLACE INTO processed_events (id, outcome) VALUES (?, 'paid')", event.eventId()) > 0) {
        jdbc.update("UPDATE wallets SET total = total + ? WHERE id = ?", event.amount(), event.account());
      }
  pasted-check:
    retry: harmless
    manager: ''
    beans: ''
    code: |
      jdbc.update("UPDATE wallets SET total = total + ? WHERE id = ?", event.amount(), event.account());
    pasted: FIX
    blanks:
      database writes: CODE
  pasted-outcome:
    retry: harmless
    code: |
      if (jdbc.update("UPDATE wallets SET status = 'PAID' WHERE id = ? AND status = 'NEW'", event.account()) > 0) {
        kafka.send("out", "PAID");
      } else {
        kafka.send("out", "REFUSED");
      }
    pasted: FIX
    blanks:
      checks and database writes: ''
      the outcome: |-
        (jdbc.update("UPDATE wallets SET status = 'PAID' WHERE id = ? AND status = 'NEW'", event.account()) > 0 ? "PAID" : "REFUSED")
      send the outcome: kafka.send("out", outcome);
  pasted-check-on-mysql:
    retry: harmless
    server: mysql
    code: |
      jdbc.update("UPDATE wallets SET total = total + ? WHERE id = ?", event.amount(), event.account());
    pasted: FIX
    blanks:
      database writes: CODE
  pasted-check-with-client:
    retry: harmless
    manager: ''
    beans: ''
    code: |
      client.sql("UPDATE wallets SET total = total + ? WHERE id = ?").params(event.amount(), event.account()).update();
    pasted: FIX
    blanks:
      database writes: CODE
  pasted-outcome-with-client:
    retry: harmless
    code: |
      if (client.sql("UPDATE wallets SET status = 'PAID' WHERE id = ? AND status = 'NEW'").param(event.account()).update() > 0) {
        kafka.send("out", "PAID");
      } else {
        kafka.send("out", "REFUSED");
      }
    pasted: FIX
    blanks:
      checks and database writes: ''
      the outcome: |-
        (client.sql("UPDATE wallets SET status = 'PAID' WHERE id = ? AND status = 'NEW'").param(event.account()).update() > 0 ? "PAID" : "REFUSED")
      send the outcome: kafka.send("out", outcome);
