server: postgresql
starter: jdbc
manager: transactionManager
beans: |
  @Bean @Primary JdbcTransactionManager transactionManager(DataSource source) { return new JdbcTransactionManager(source); }
schema: |
  CREATE TABLE accounts (id VARCHAR(64) PRIMARY KEY, total BIGINT, status VARCHAR(16), label VARCHAR(64), tags JSONB, revision BIGINT, sequence BIGINT, last_event VARCHAR(64));
  CREATE TABLE blocklist (id VARCHAR(64) PRIMARY KEY);
  CREATE TABLE vouchers (id BIGINT PRIMARY KEY, owner VARCHAR(64));
  CREATE TABLE holds (id VARCHAR(64) PRIMARY KEY);
  CREATE TABLE carts (id VARCHAR(64) PRIMARY KEY);
  CREATE TABLE receipts (id VARCHAR(64) PRIMARY KEY);
  CREATE TABLE notes (serial BIGSERIAL PRIMARY KEY, account VARCHAR(64));
  CREATE TABLE parcels (id VARCHAR(64) PRIMARY KEY, amount BIGINT);
given: |
  INSERT INTO accounts VALUES ('ann', 100, 'PENDING', NULL, '{}', 0, 0, ''); INSERT INTO vouchers (id) VALUES (1), (2), (3), (4), (5), (6); INSERT INTO holds VALUES ('ann'); INSERT INTO carts VALUES ('ann')
imports: |
  javax.sql.DataSource
  org.springframework.context.annotation.Primary
  org.springframework.dao.DuplicateKeyException
  org.springframework.dao.OptimisticLockingFailureException
  org.springframework.jdbc.core.JdbcTemplate
  org.springframework.jdbc.support.JdbcTransactionManager
fields:
  jdbc: JdbcTemplate

checks:
  receipts-counted:
    before: int known = jdbc.queryForObject("SELECT count(*) FROM receipts WHERE id = ?", Integer.class, id);
    seen: known > 0
    fresh: known == 0
    mark: jdbc.update("INSERT INTO receipts (id) VALUES (?)", id);
  receipts-listed:
    seen: '!jdbc.queryForList("SELECT id FROM receipts WHERE id = ?", id).isEmpty()'
    fresh: jdbc.queryForList("SELECT id FROM receipts WHERE id = ?", id).isEmpty()
    mark: jdbc.update("INSERT INTO receipts (id) VALUES (?)", id);
  receipt-inserted:
    before: int inserted = jdbc.update("INSERT INTO receipts (id) VALUES (?) ON CONFLICT DO NOTHING", id);
    seen: inserted == 0
    fresh: inserted == 1
  receipt-upserted:
    before: int written = jdbc.update("INSERT INTO receipts (id) VALUES (?) ON CONFLICT (id) DO UPDATE SET id = EXCLUDED.id", id);
    seen: written == 0
    fresh: written > 0
  status-pending:
    before: String status = jdbc.queryForObject("SELECT status FROM accounts WHERE id = ?", String.class, event.account());
    seen: '!"PENDING".equals(status)'
    fresh: '"PENDING".equals(status)'
    mark: jdbc.update("UPDATE accounts SET status = 'APPROVED' WHERE id = ?", event.account());
  status-closed:
    before: String status = jdbc.queryForObject("SELECT status FROM accounts WHERE id = ?", String.class, event.account());
    seen: '"CLOSED".equals(status)'
    fresh: '!"CLOSED".equals(status)'
    mark: jdbc.update("UPDATE accounts SET status = 'APPROVED' WHERE id = ?", event.account());
  balance:
    before: long balance = jdbc.queryForObject("SELECT total FROM accounts WHERE id = ?", Long.class, event.account());
    seen: balance < event.amount()
    fresh: balance >= event.amount()
  status-moved:
    before: int moved = jdbc.update("UPDATE accounts SET status = 'APPROVED' WHERE id = ? AND status = 'PENDING'", event.account());
    seen: moved == 0
    fresh: moved > 0
  status-set:
    before: int matched = jdbc.update("UPDATE accounts SET status = 'APPROVED' WHERE id = ?", event.account());
    seen: matched == 0
    fresh: matched == 1
  hold-deleted:
    seen: jdbc.update("DELETE FROM holds WHERE id = ?", event.account()) == 0
    fresh: jdbc.update("DELETE FROM holds WHERE id = ?", event.account()) > 0
  holds-counted:
    before: int held = jdbc.queryForObject("SELECT count(*) FROM holds WHERE id = ?", Integer.class, event.account());
    seen: held == 0
    fresh: held > 0
    mark: jdbc.update("DELETE FROM holds WHERE id = ?", event.account());
  pending-counted:
    before: int pending = jdbc.queryForObject("SELECT count(*) FROM accounts WHERE id = ? AND status = 'PENDING'", Integer.class, event.account());
    seen: pending == 0
    fresh: pending > 0
    mark: jdbc.update("UPDATE accounts SET status = 'APPROVED' WHERE id = ?", event.account());
  hold-mapped:
    demand: jdbc.queryForObject("SELECT * FROM holds WHERE id = ?", (row, number) -> row.getString(1), event.account());
    mark: jdbc.update("DELETE FROM holds WHERE id = ?", event.account());
  # Decoys: conditions that are no checks, and checks with one part changed.
  unrelated-lookup:
    before: int blocked = jdbc.queryForObject("SELECT count(*) FROM blocklist WHERE id = ?", Integer.class, event.account());
    seen: blocked > 0
    fresh: blocked == 0
  row-counted:
    before: int matched = jdbc.update("UPDATE accounts SET status = 'APPROVED' WHERE id = ? AND status NOT IN ('CLOSED')", event.account());
    seen: matched < 1
    fresh: matched >= 1
  row-replaced:
    before: jdbc.update("DELETE FROM receipts WHERE id = ?", id); int stored = jdbc.update("INSERT INTO receipts (id) VALUES (?)", id);
    seen: stored == 0
    fresh: stored == 1
  limit:
    before: int used = jdbc.queryForObject("SELECT count(*) FROM notes WHERE account = ?", Integer.class, event.account());
    seen: used >= 50
    fresh: used < 50
    mark: jdbc.update("INSERT INTO notes (account) VALUES (?)", event.account());
  receipt-under-other-key:
    before: int known = jdbc.queryForObject("SELECT count(*) FROM receipts WHERE id = ?", Integer.class, id);
    seen: known > 0
    fresh: known == 0
    mark: jdbc.update("INSERT INTO receipts (id) VALUES (?) ON CONFLICT DO NOTHING", "done-" + id);
  status-kept:
    before: int moved = jdbc.update("UPDATE accounts SET status = 'PENDING' WHERE id = ? AND status = 'PENDING'", event.account());
    seen: moved == 0
    fresh: moved > 0
  version-below:
    before: int raised = jdbc.update("UPDATE accounts SET revision = ? WHERE id = ? AND revision < ?", event.amount(), event.account(), event.amount());
    seen: raised == 0
    fresh: raised > 0
  version-at-most:
    before: int raised = jdbc.update("UPDATE accounts SET revision = ? WHERE id = ? AND revision <= ?", event.amount(), event.account(), event.amount());
    seen: raised == 0
    fresh: raised > 0
  duplicate-caught:
    demand: try { jdbc.update("INSERT INTO receipts (id) VALUES (?)", id); } catch (DuplicateKeyException known) { throw new Refusal(); }
  other-exception-caught:
    demand: try { jdbc.update("INSERT INTO receipts (id) VALUES (?)", id); } catch (OptimisticLockingFailureException known) { throw new Refusal(); }

writes:
  set: jdbc.update("UPDATE accounts SET label = ? WHERE id = ?", event.eventId(), event.account());
  subtract: jdbc.update("UPDATE accounts SET total = total - ? WHERE id = ?", event.amount(), event.account());
  merge-json: jdbc.update("UPDATE accounts SET tags = tags || jsonb_build_object('amount', ?) WHERE id = ?", event.amount(), event.account());
  insert-under-id: jdbc.update("INSERT INTO parcels (id, amount) VALUES (?, ?)", id, event.amount());
  insert-under-generated-id: jdbc.update("INSERT INTO notes (account) VALUES (?)", event.account());
  upsert: jdbc.update("INSERT INTO parcels (id, amount) VALUES (?, ?) ON CONFLICT (id) DO UPDATE SET amount = EXCLUDED.amount", id, event.amount());
  upsert-that-adds: jdbc.update("INSERT INTO parcels (id, amount) VALUES (?, ?) ON CONFLICT (id) DO UPDATE SET amount = parcels.amount + EXCLUDED.amount", id, event.amount());
  delete: jdbc.update("DELETE FROM carts WHERE id = ?", event.account());
  subtract-once: jdbc.update("UPDATE accounts SET total = total - ?, last_event = ? WHERE id = ? AND last_event <> ?", event.amount(), id, event.account(), id);
  subtract-storing-other-id: jdbc.update("UPDATE accounts SET total = total - ?, last_event = ? WHERE id = ? AND last_event <> ?", event.amount(), event.account(), event.account(), event.eventId());
  subtract-at-same-version: jdbc.update("UPDATE accounts SET total = total - ?, sequence = ? WHERE id = ? AND sequence <= ?", event.amount(), event.amount(), event.account(), event.amount());
  take-next-free: jdbc.update("UPDATE vouchers SET owner = ? WHERE id = (SELECT min(id) FROM vouchers WHERE owner IS NULL)", event.account());

reads:
  status: jdbc.queryForObject("SELECT status FROM accounts WHERE id = ?", String.class, event.account())
  total: jdbc.queryForObject("SELECT total FROM accounts WHERE id = ?", Long.class, event.account())
