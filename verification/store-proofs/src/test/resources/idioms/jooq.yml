server: postgresql
starter: jooq
manager: transactionManager
beans: |
  @Primary @Bean JdbcTransactionManager transactionManager(DataSource source) { return new JdbcTransactionManager(source); }
schema: |
  CREATE TABLE wallets (id VARCHAR(64) PRIMARY KEY, total BIGINT, status VARCHAR(16));
  CREATE TABLE processed_events (id VARCHAR(64) PRIMARY KEY, outcome VARCHAR(64));
  CREATE TABLE parcels (id VARCHAR(64) PRIMARY KEY, amount BIGINT, version BIGINT);
  CREATE TABLE notes (id SERIAL PRIMARY KEY, account VARCHAR(64));
given: |
  INSERT INTO wallets VALUES ('ann', 100, 'NEW')
imports: |
  javax.sql.DataSource
  org.jooq.DSLContext
  org.jooq.Field
  org.jooq.Record
  org.jooq.impl.DSL
  org.jooq.impl.SQLDataType
  org.jooq.impl.TableImpl
  org.springframework.context.annotation.Primary
  org.springframework.jdbc.support.JdbcTransactionManager
fields:
  dsl: DSLContext
types:
  Tables: |
    public class Tables {
      public static final Parcels PARCELS = new Parcels();
      public static final Wallets WALLETS = new Wallets();
    }
  Parcels: |
    public class Parcels extends TableImpl<Record> {
      public final Field<String> ID = createField(DSL.name("id"), SQLDataType.VARCHAR);
      public final Field<Long> AMOUNT = createField(DSL.name("amount"), SQLDataType.BIGINT);
      Parcels() { super(DSL.name("parcels")); }
    }
  Wallets: |
    public class Wallets extends TableImpl<Record> {
      public final Field<String> ID = createField(DSL.name("id"), SQLDataType.VARCHAR);
      public final Field<Long> TOTAL = createField(DSL.name("total"), SQLDataType.BIGINT);
      Wallets() { super(DSL.name("wallets")); }
    }

idioms:
  insert:
    retry: fails
    throws: DuplicateKeyException
    code: |
      dsl.insertInto(Tables.PARCELS).set(Tables.PARCELS.ID, event.eventId()).set(Tables.PARCELS.AMOUNT, event.amount()).execute();
  increment:
    retry: repeats
    code: |
      dsl.update(Tables.WALLETS).set(Tables.WALLETS.TOTAL, Tables.WALLETS.TOTAL.plus(event.amount())).where(Tables.WALLETS.ID.eq(event.account())).execute();
  upsert:
    retry: harmless
    advised: docs/mistakes.md
    code: |
      dsl.insertInto(Tables.PARCELS).set(Tables.PARCELS.ID, event.eventId()).set(Tables.PARCELS.AMOUNT, event.amount())
          .onConflict(Tables.PARCELS.ID).doUpdate().set(Tables.PARCELS.AMOUNT, event.amount()).execute();
  upsert-that-adds:
    retry: repeats
    code: |
      dsl.insertInto(Tables.PARCELS).set(Tables.PARCELS.ID, event.eventId()).set(Tables.PARCELS.AMOUNT, event.amount())
          .onConflict(Tables.PARCELS.ID).doUpdate().set(Tables.PARCELS.AMOUNT, Tables.PARCELS.AMOUNT.plus(event.amount())).execute();
  exists-before-insert:
    retry: harmless
    advised: external-effect-in-transaction
    code: |
      if (!dsl.fetchExists(Tables.PARCELS, Tables.PARCELS.ID.eq(event.eventId()))) {
        dsl.insertInto(Tables.PARCELS).set(Tables.PARCELS.ID, event.eventId()).set(Tables.PARCELS.AMOUNT, event.amount()).execute();
      }
  count-of-do-nothing:
    retry: harmless
    advised: docs/mistakes.md
    code: |
      if (dsl.insertInto(Tables.PARCELS).set(Tables.PARCELS.ID, event.eventId()).set(Tables.PARCELS.AMOUNT, event.amount())
          .onConflictDoNothing().execute() > 0) {
        dsl.update(Tables.WALLETS).set(Tables.WALLETS.TOTAL, Tables.WALLETS.TOTAL.plus(event.amount())).where(Tables.WALLETS.ID.eq(event.account())).execute();
      }
  count-of-do-update:
    retry: repeats
    code: |
      if (dsl.insertInto(Tables.PARCELS).set(Tables.PARCELS.ID, event.eventId()).set(Tables.PARCELS.AMOUNT, event.amount())
          .onConflict(Tables.PARCELS.ID).doUpdate().set(Tables.PARCELS.AMOUNT, event.amount()).execute() > 0) {
        dsl.update(Tables.WALLETS).set(Tables.WALLETS.TOTAL, Tables.WALLETS.TOTAL.plus(event.amount())).where(Tables.WALLETS.ID.eq(event.account())).execute();
      }
  mysql-count-of-ignore:
    retry: harmless
    server: mysql
    code: |
      if (dsl.insertInto(Tables.PARCELS).set(Tables.PARCELS.ID, event.eventId()).set(Tables.PARCELS.AMOUNT, event.amount())
          .onDuplicateKeyIgnore().execute() > 0) {
        dsl.update(Tables.WALLETS).set(Tables.WALLETS.TOTAL, Tables.WALLETS.TOTAL.plus(event.amount())).where(Tables.WALLETS.ID.eq(event.account())).execute();
      }
  pasted-check:
    retry: harmless
    manager: ''
    code: |
      dsl.execute("UPDATE wallets SET total = total + ? WHERE id = ?", event.amount(), event.account());
    pasted: FIX
    blanks:
      database writes: CODE
  pasted-outcome:
    retry: harmless
    code: |
      if (dsl.execute("UPDATE wallets SET status = 'PAID' WHERE id = ? AND status = 'NEW'", event.account()) > 0) {
        kafka.send("out", "PAID");
      } else {
        kafka.send("out", "REFUSED");
      }
    pasted: FIX
    blanks:
      checks and database writes: ''
      the outcome: |-
        (dsl.execute("UPDATE wallets SET status = 'PAID' WHERE id = ? AND status = 'NEW'", event.account()) > 0 ? "PAID" : "REFUSED")
      send the outcome: kafka.send("out", outcome);
  exception-of-spring-caught:
    retry: harmless
    manager: ''
    code: |
      try {
        dsl.execute("INSERT INTO parcels (id) VALUES (?)", event.eventId());
      } catch (DuplicateKeyException known) {
        System.out.println("Known.");
      }
  own-exception-caught:
    retry: fails
    throws: DuplicateKeyException
    manager: ''
    code: |
      try {
        dsl.execute("INSERT INTO parcels (id) VALUES (?)", event.eventId());
      } catch (org.jooq.exception.IntegrityConstraintViolationException known) {
        System.out.println("Known.");
      }
