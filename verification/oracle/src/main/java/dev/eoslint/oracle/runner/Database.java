package dev.eoslint.oracle.runner;

import dev.eoslint.oracle.program.Event;
import dev.eoslint.oracle.program.Program;
import dev.eoslint.oracle.program.Sink;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** An H2 database in memory with a pool of connections, for one program at a time. */
final class Database implements AutoCloseable {

  private final String url = "jdbc:h2:mem:" + UUID.randomUUID() + ";MODE=PostgreSQL";
  private final Deque<Connection> pool = new ArrayDeque<>();
  private final Connection own;
  private List<String> tables = List.of();
  private List<Sink> sinks = List.of();
  private Optional<Persistence> persistence = Optional.empty();
  private boolean hasEntities;

  Database() throws SQLException {
    own = DriverManager.getConnection(url);
  }

  /** Replaces the tables with those of a program. All programs are of one compilation. */
  void install(Program program, Compilation compilation)
      throws ClassNotFoundException, SQLException {
    hasEntities = program.hasEntities();
    if (hasEntities && persistence.isEmpty()) {
      persistence = Optional.of(new Persistence(compilation));
    }
    for (String table : tables) {
      execute("DROP TABLE " + table);
    }
    List<String> statements = program.files().getOrDefault(Program.SCHEMA, "").lines().toList();
    for (String statement : statements) {
      execute(statement);
    }
    tables = statements.stream().map(statement -> statement.split(" ")[2]).toList();
    sinks = program.sinks();
    for (String table : tables) {
      if (holdsBalances(table)) {
        for (Event event : Event.ALL) {
          execute("INSERT INTO " + table + " VALUES ('" + event.id() + "', 0)");
        }
      }
    }
  }

  void reset() throws SQLException {
    for (String table : tables) {
      execute(
          holdsBalances(table) ? "UPDATE " + table + " SET balance = 0" : "DELETE FROM " + table);
    }
    if (tables.contains(Program.OUTBOX)) {
      for (Event event : Event.ALL) {
        execute(
            "INSERT INTO "
                + Program.OUTBOX
                + " VALUES ('"
                + event.id()
                + "', "
                + event.amount()
                + ", FALSE)");
      }
    }
    if (tables.contains(Program.OUTBOX_POSITION)) {
      execute("INSERT INTO " + Program.OUTBOX_POSITION + " VALUES ('')");
    }
  }

  /** Returns Hibernate, if the current program has entities. */
  Optional<Persistence> persistence() {
    return hasEntities ? persistence : Optional.empty();
  }

  private boolean holdsBalances(String table) {
    return sinks.stream().anyMatch(s -> s.kind() == Sink.Kind.BALANCES && s.name().equals(table));
  }

  /** Returns the amount of each event as often as it has arrived. */
  List<String> read(Sink sink) throws SQLException {
    List<String> amounts = new ArrayList<>();
    try (Statement statement = own.createStatement();
        ResultSet rows = statement.executeQuery("SELECT * FROM " + sink.name())) {
      while (rows.next()) {
        String id = rows.getString(1);
        long amount =
            Event.ALL.stream().filter(e -> e.id().equals(id)).findAny().orElseThrow().amount();
        amounts.addAll(
            Collections.nCopies((int) (rows.getLong(2) / amount), String.valueOf(amount)));
      }
    }
    return amounts;
  }

  Connection borrow() throws SQLException {
    return pool.isEmpty() ? DriverManager.getConnection(url) : pool.pop();
  }

  /** Rolls back what is open, as a pool does, and as the server does for a dead client. */
  void giveBack(Connection connection) {
    try {
      if (!connection.getAutoCommit()) {
        connection.rollback();
        connection.setAutoCommit(true);
      }
    } catch (SQLException e) {
      throw new AssertionError(e);
    }
    pool.push(connection);
  }

  private void execute(String sql) throws SQLException {
    try (Statement statement = own.createStatement()) {
      statement.execute(sql);
    }
  }

  @Override
  public void close() throws SQLException {
    persistence.ifPresent(Persistence::close);
    for (Connection connection : pool) {
      connection.close();
    }
    own.close();
  }
}
