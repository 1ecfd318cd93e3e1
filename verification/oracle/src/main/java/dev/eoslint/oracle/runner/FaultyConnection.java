package dev.eoslint.oracle.runner;

import java.lang.reflect.Method;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.SQLTransientConnectionException;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/** A pooled connection whose statements and commits are steps. */
final class FaultyConnection {

  private static final String UPSERT = " ON CONFLICT (id) DO UPDATE SET amount = EXCLUDED.amount";

  private static final Pattern EVENT_ID = Pattern.compile("'(e\\d)'");

  private final Life life;
  private final Database database;
  private final Connection connection;
  private boolean closed;

  private FaultyConnection(Life life, Database database) throws SQLException {
    this.life = life;
    this.database = database;
    this.connection = database.borrow();
    life.atDeath(this::close);
  }

  static DataSource dataSource(Life life, Database database) {
    return Proxies.of(
        DataSource.class,
        (method, arguments) -> {
          if (!method.getName().equals("getConnection")) {
            throw Proxies.notModelled(method);
          }
          life.requireAlive();
          return Proxies.<Connection>of(
              Connection.class, new FaultyConnection(life, database)::handle);
        });
  }

  private @Nullable Object handle(Method method, Object[] arguments) throws Throwable {
    switch (method.getName()) {
      case "close" -> close();
      case "commit" -> commit();
      case "prepareStatement" -> {
        life.requireAlive();
        String sql = (String) arguments[0];
        Object[] forH2 = arguments.clone();
        forH2[0] = forH2(sql);
        return steps(Objects.requireNonNull(Proxies.call(connection, method, forH2)), sql);
      }
      default -> {
        // The connection of a dead process is back in the pool, but Spring still tidies up.
        if (!closed || method.getReturnType() != void.class) {
          return Proxies.call(connection, method, arguments);
        }
      }
    }
    return null;
  }

  private PreparedStatement steps(Object statement, String sql) {
    String action = sql.split("(?i) \\(| SET| WHERE", 2)[0];
    return Proxies.of(
        PreparedStatement.class,
        (method, arguments) -> {
          if (!method.getName().startsWith("execute")) {
            return Proxies.call(statement, method, arguments);
          }
          // H2 prints the parameters of a statement, and so the event that it is about.
          Matcher event = EVENT_ID.matcher(statement.toString());
          String call = event.find() ? action + " for " + event.group(1) : action;
          // In a transaction, a lost answer means a lost connection, which undoes the statement.
          Fault.Kind kind =
              connection.getAutoCommit() && !sql.toUpperCase(Locale.ROOT).startsWith("SELECT")
                  ? life.begin(call, Fault.Kind.FAILS, Fault.Kind.TAKES_EFFECT_AND_FAILS)
                  : life.begin(call, Fault.Kind.FAILS);
          Object result = null;
          try {
            if (kind != Fault.Kind.FAILS) {
              result = Proxies.call(statement, method, arguments);
            }
          } finally {
            life.end(kind);
          }
          failIf(kind);
          return result;
        });
  }

  /** H2 has PostgreSQL's {@code DO NOTHING}, but its own syntax for an upsert. */
  private static String forH2(String sql) {
    return sql.endsWith(UPSERT)
        ? sql.replace(UPSERT, "").replace("INSERT", "MERGE").replace("VALUES", "KEY (id) VALUES")
        : sql;
  }

  private void commit() throws SQLException {
    Fault.Kind kind =
        life.begin("database commit", Fault.Kind.FAILS, Fault.Kind.TAKES_EFFECT_AND_FAILS);
    if (kind == Fault.Kind.FAILS) {
      connection.rollback();
    } else {
      connection.commit();
    }
    life.end(kind);
    failIf(kind);
  }

  private static void failIf(Fault.Kind kind) throws SQLException {
    if (kind != Fault.Kind.NONE) {
      throw new SQLTransientConnectionException("The database does not answer.");
    }
  }

  private void close() {
    if (!closed) {
      closed = true;
      database.giveBack(connection);
    }
  }
}
