package dev.eoslint.stores;

import dev.eoslint.stores.Contents.Tables;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

/** The two databases that a generated service may use on one server. */
final class Databases {

  private static final String MIGRATIONS = "(?i)flyway_schema_history|databasechangelog.*";

  private final Map<String, Tables> all = new TreeMap<>();

  Databases(Server server, RunningServer running) {
    running.contents().execute("CREATE DATABASE " + Wiring.OTHER_DATABASE);
    String other = Wiring.otherDatabaseBeside(server.url(running.port()));
    all.put("own", (Tables) running.contents());
    all.put(
        "other",
        new Tables(
            new SingleConnectionDataSource(other, true),
            server == Server.MYSQL ? Wiring.OTHER_DATABASE : "public"));
  }

  /** Drops all tables. */
  void clear() {
    all.values().forEach(Tables::clear);
  }

  /** Empties the tables, also any that a repair has added, and opens the accounts. */
  void fill() {
    for (Tables database : all.values()) {
      List<String> names = database.names();
      if (names.contains("payments")) {
        database.execute("DELETE FROM payments");
      }
      names.stream()
          .filter(name -> !name.matches(MIGRATIONS + "|payments"))
          .forEach(name -> database.execute("DELETE FROM " + name));
      if (names.contains("accounts")) {
        Orders.CREDITS.forEach((name, credit) -> {
          database.jdbc().update("INSERT INTO accounts (id, credit) VALUES (?, ?)", name, credit);
          database.jdbc().update("INSERT INTO customers VALUES (?)", name);
        });
      }
    }
  }

  /** Runs a statement in each database that has the service's tables. */
  void execute(String statement) {
    all.values().stream()
        .filter(database -> database.names().contains("accounts"))
        .forEach(database -> database.execute(statement));
  }

  /** Returns the sorted rows, without generated keys and the tables of migrations and the inbox. */
  List<String> rows() {
    List<String> rows = new ArrayList<>();
    all.forEach((name, database) -> {
      for (String table : database.names()) {
        if (!table.matches(MIGRATIONS + "|kafka_inbox")) {
          for (Map<String, Object> row : database.jdbc().queryForList("TABLE " + table)) {
            row.remove("serial");
            rows.add(name + "." + table + new TreeMap<>(row));
          }
        }
      }
    });
    return rows.stream().sorted().toList();
  }

  /** Closes the connection that the server does not own. */
  void close() {
    all.get("other").close();
  }
}
