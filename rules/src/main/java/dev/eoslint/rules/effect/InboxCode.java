package dev.eoslint.rules.effect;

import dev.eoslint.analyzer.model.FixContext;
import dev.eoslint.analyzer.model.FixContext.SqlClient;
import dev.eoslint.analyzer.rule.Remedy.Snippet;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Writes the code of a duplicate check in a relational database, for its client and dialect.
 *
 * <p>Source: {@code verification/store-proofs} runs each form on the real servers.
 */
record InboxCode(FixContext.Database database) {
  /** Many projects have a table called processed_events already, with other columns. */
  private static final Table INBOX = new Table("kafka_inbox");

  private static final Table CALLS = new Table("completed_calls");

  /** A table of ids. */
  private record Table(String name) {
    String create() {
      return "CREATE TABLE " + name + " (id VARCHAR(255) PRIMARY KEY)";
    }

    String insert() {
      return "INSERT INTO " + name + " (id) VALUES (?)";
    }

    String select() {
      return "SELECT id FROM " + name + " WHERE id = ?";
    }
  }

  /** Returns the code that stores a key, and runs {@code writes} only if it is new. */
  Snippet around(String writes, String key) {
    Optional<String> claim =
        switch (database.dialect()) {
          case POSTGRESQL -> Optional.of(INBOX.insert() + " ON CONFLICT DO NOTHING");
          case MYSQL -> Optional.of(INBOX.insert().replace("INSERT", "INSERT IGNORE"));
          case OTHER -> Optional.empty();
        };
    if (database.client() == SqlClient.OTHER) {
      return new Snippet(
          "sql",
          "-- Needs: "
              + INBOX.create()
              + "\n"
              + claim
                  .map(sql -> sql + "; -- write only if this counts a row")
                  .orElse(
                      INBOX.select()
                          + "; -- go on only if this finds nothing\n"
                          + INBOX.insert()
                          + ";"));
    }
    return Snippet.java(
        needs(INBOX.create())
            + needsManager()
            + claim
                .map(
                    sql ->
                        """
        String id = %s;
        if (%s > 0) {
          <%s>
        }
        """
                            .formatted(key, update(quoted(sql), "id"), writes))
                .orElseGet(
                    () ->
                        unlessKnown(
                            INBOX,
                            key,
                            update(quoted(INBOX.insert()), "id") + ";",
                            "<" + writes + ">")));
  }

  /**
   * Returns the code that skips a known key, and stores a new one after the call, so that a crash
   * loses nothing.
   */
  Optional<Snippet> after(String call, String key) {
    return inJava()
        .map(
            any ->
                Snippet.java(
                    needs(CALLS.create())
                        + unlessKnown(
                            CALLS,
                            key,
                            "<"
                                + call
                                + "> // a crash or a database outage right after it still repeats it",
                            update(quoted(CALLS.insert()), "id") + ";")));
  }

  /**
   * Returns the code that decides once, and sends the stored outcome in each attempt.
   *
   * @param caveat what counts as an outcome here, if the code calls for a word on that
   */
  Optional<Snippet> keepingOutcome(String key, Optional<String> caveat) {
    return inJava()
        .map(
            any ->
                Snippet.java(
                    needs(
                            "CREATE TABLE kafka_outcomes (id VARCHAR(255) PRIMARY KEY, outcome VARCHAR(255))")
                        + needsManager()
                        + """
        String id = %s;
        List<?> known = %s;
        String outcome = known.isEmpty() ? <check, write and return the outcome> : (String) known.get(0);%s
        if (known.isEmpty()) %s;
        <send the outcome> // with an event id made from id: a duplicate input sends it again
        """
                            .formatted(
                                key,
                                list("SELECT outcome FROM kafka_outcomes WHERE id = ?"),
                                caveat.map(" // "::concat).orElse(""),
                                update(
                                    quoted(
                                        "INSERT INTO kafka_outcomes (id, outcome) VALUES (?, ?)"),
                                    "id",
                                    "outcome"))));
  }

  private Optional<SqlClient> inJava() {
    return Optional.of(database.client()).filter(client -> client != SqlClient.OTHER);
  }

  private String unlessKnown(Table table, String key, String first, String second) {
    return """
        String id = %s;
        if (%s.isEmpty()) {
          %s
          %s
        }
        """
        .formatted(key, list(table.select()), first, second);
  }

  private String needs(String table) {
    return "// Needs: "
        + (database.field().isPresent() ? "" : "@Autowired " + declaration() + "; ")
        + table
        + "\n";
  }

  private String needsManager() {
    return database
        .manager()
        .filter(manager -> !manager.exists() && !database.inTransaction())
        .map(
            manager ->
                "// Needs: @Bean @Primary JdbcTransactionManager %s(DataSource db) { return new JdbcTransactionManager(db); }\n"
                    .formatted(manager.bean()))
        .orElse("");
  }

  private String declaration() {
    return switch (database.client()) {
      case JDBC_TEMPLATE, OTHER -> "JdbcTemplate jdbc";
      case JDBC_CLIENT -> "JdbcClient jdbc";
      case JOOQ -> "DSLContext dsl";
      case ENTITY_MANAGER -> "EntityManager em";
    };
  }

  private String client() {
    return database.field().orElse(declaration().substring(declaration().indexOf(' ') + 1));
  }

  private String update(String sql, String... values) {
    String all = String.join(", ", values);
    return client()
        + switch (database.client()) {
          case JDBC_TEMPLATE, OTHER -> ".update(%s, %s)".formatted(sql, all);
          case JDBC_CLIENT -> ".sql(%s).params(%s).update()".formatted(sql, all);
          case JOOQ -> ".execute(%s, %s)".formatted(sql, all);
          case ENTITY_MANAGER ->
              IntStream.range(0, values.length)
                  .mapToObj(index -> ".setParameter(%s, %s)".formatted(index + 1, values[index]))
                  .collect(
                      Collectors.joining(
                          "", ".createNativeQuery(" + sql + ")", ".executeUpdate()"));
        };
  }

  /** Returns the call that lists the one column of a query for the variable {@code id}. */
  private String list(String query) {
    String sql = quoted(query);
    return client()
        + switch (database.client()) {
          case JDBC_TEMPLATE, OTHER -> ".queryForList(%s, String.class, id)".formatted(sql);
          case JDBC_CLIENT -> ".sql(%s).param(id).query(String.class).list()".formatted(sql);
          case JOOQ -> ".fetchValues(%s, id)".formatted(sql);
          case ENTITY_MANAGER ->
              ".createNativeQuery(%s).setParameter(1, id).getResultList()".formatted(sql);
        };
  }

  private static String quoted(String sql) {
    return '"' + sql + '"';
  }
}
