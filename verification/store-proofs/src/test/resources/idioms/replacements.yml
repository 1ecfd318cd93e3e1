server: postgresql
starter: jdbc
manager: transactionManager
beans: |
  @Bean JdbcTransactionManager transactionManager(DataSource source) { return new JdbcTransactionManager(source); }
# The sources have no schema, since an insert into a table without a key is never passed.
given: |
  CREATE TABLE lines (account VARCHAR(64), event_id VARCHAR(64), amount BIGINT, status VARCHAR(16) DEFAULT 'NEW');
  CREATE TABLE closed_accounts (account VARCHAR(64));
imports: |
  javax.sql.DataSource
  org.springframework.jdbc.core.JdbcTemplate
  org.springframework.jdbc.support.JdbcTransactionManager
fields:
  jdbc: JdbcTemplate
retry: repeats
failOnUnchecked: true

idioms:
  same-key:
    retry: harmless
    code: |
      jdbc.update("DELETE FROM lines WHERE account = ?", event.account());
      jdbc.update("INSERT INTO lines (account, amount) VALUES (?, ?)", event.account(), event.amount());
  another-field:
    code: |
      jdbc.update("DELETE FROM lines WHERE account = ?", event.eventId());
      jdbc.update("INSERT INTO lines (account, amount) VALUES (?, ?)", event.account(), event.amount());
  key-in-upper-case:
    code: |
      jdbc.update("DELETE FROM lines WHERE account = ?", event.account());
      jdbc.update("INSERT INTO lines (account, amount) VALUES (?, ?)", event.account().toUpperCase(), event.amount());
  key-with-a-prefix:
    code: |
      jdbc.update("DELETE FROM lines WHERE account = ?", event.account());
      jdbc.update("INSERT INTO lines (account, amount) VALUES (?, ?)", "EU-" + event.account(), event.amount());
  swapped-values:
    code: |
      jdbc.update("DELETE FROM lines WHERE account = ? AND event_id = ?", event.eventId(), event.account());
      jdbc.update("INSERT INTO lines (account, event_id) VALUES (?, ?)", event.account(), event.eventId());
  status-that-moves-on:
    code: |
      jdbc.update("DELETE FROM lines WHERE account = ? AND status = 'NEW'", event.account());
      jdbc.update("INSERT INTO lines (account, status) VALUES (?, 'NEW')", event.account());
      jdbc.update("UPDATE lines SET status = 'SENT' WHERE account = ?", event.account());
  another-literal-status:
    code: |
      jdbc.update("DELETE FROM lines WHERE account = ? AND status = 'DRAFT'", event.account());
      jdbc.update("INSERT INTO lines (account, status) VALUES (?, 'FINAL')", event.account());
  function-of-the-column:
    code: |
      jdbc.update("DELETE FROM lines WHERE upper(account) = ?", event.account());
      jdbc.update("INSERT INTO lines (account, amount) VALUES (?, ?)", event.account(), event.amount());
  total-of-the-deleted-rows:
    code: |
      long total = jdbc.queryForObject("SELECT coalesce(sum(amount), 0) FROM lines WHERE account = ?", Long.class, event.account());
      jdbc.update("DELETE FROM lines WHERE account = ?", event.account());
      jdbc.update("INSERT INTO lines (account, amount) VALUES (?, ?)", event.account(), total + event.amount());
  mysql-limit:
    server: mysql
    given: CREATE TABLE items (account VARCHAR(64), part VARCHAR(64));
    code: |
      jdbc.update("DELETE FROM items WHERE account = ? LIMIT 1", event.account());
      for (String part : event.eventId().split("")) {
        jdbc.update("INSERT INTO items (account, part) VALUES (?, ?)", event.account(), part);
      }
  redis-another-key:
    server: redis
    starter: data-redis
    manager: ''
    beans: ''
    given: ''
    imports: org.springframework.data.redis.core.StringRedisTemplate
    fields: {redis: StringRedisTemplate}
    code: |
      redis.delete("cart:" + event.account());
      redis.opsForList().rightPush("cart:" + event.account() + ":items", event.eventId());
