package dev.eoslint.analyzer.fixer;

import dev.eoslint.analyzer.model.InboxClass;
import java.util.List;

/**
 * The table of an inbox class, in SQL that PostgreSQL, MySQL and H2 accept.
 *
 * @param followsHibernate whether the class creates it where Hibernate generates the schema
 */
public record InboxTable(String name, boolean followsHibernate) {
  private static final String COLUMNS =
      "id VARCHAR(255) NOT NULL PRIMARY KEY, outcome VARCHAR(4000), stored_at_millis NUMERIC(19) NOT NULL";

  static InboxTable of(InboxClass inbox) {
    return new InboxTable(inbox.table(), inbox.client() != InboxClass.Client.JDBC);
  }

  /** Returns the lines of a migration. */
  public List<String> statements() {
    return List.of(createTable() + ";", createIndex() + ";");
  }

  /**
   * Returns a statement that may run at every start. A constraint stands in for the index, since
   * MySQL has no {@code CREATE INDEX IF NOT EXISTS}.
   */
  public String repeatableStatement() {
    return "CREATE TABLE IF NOT EXISTS %s (%s, UNIQUE (stored_at_millis, id));"
        .formatted(name, COLUMNS);
  }

  String createTable() {
    return "CREATE TABLE %s (%s)".formatted(name, COLUMNS);
  }

  String createIndex() {
    return "CREATE INDEX %1$s_stored_at ON %1$s (stored_at_millis)".formatted(name);
  }
}
