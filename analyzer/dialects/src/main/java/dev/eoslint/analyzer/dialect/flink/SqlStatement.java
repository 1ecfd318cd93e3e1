package dev.eoslint.analyzer.dialect.flink;

import dev.eoslint.analyzer.model.Site;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Adds what one statement of Flink SQL defines, reads and writes to a job.
 *
 * @param site the call that runs it, or its place in a script
 */
record SqlStatement(
    SqlText sql, Site site, JobBuilder job, SourceSites sites, ScriptBudget budget) {

  /** Runs the statement, and returns what could not be understood of it. */
  Optional<String> execute() {
    if (sql.is(0, "CREATE")) {
      return create();
    } else if (sql.is(0, "INSERT", "EXECUTE", "BEGIN")) {
      for (int index = 0; index < sql.size(); index++) {
        if (isInsert(index)) {
          int name = sql.endOfName(index + 2);
          write(hinted(name), query(name + 1));
        }
      }
    } else if (sql.is(0, "SELECT", "WITH")) {
      job.pass(query(0), site);
    } else if (sql.isComputed(0)) {
      return Optional.of(
          "This Flink SQL statement is not known until run time, so its Kafka tables were not checked.");
    }
    return Optional.empty();
  }

  private boolean isInsert(int index) {
    return sql.is(index, "INSERT") && sql.is(index + 1, "INTO", "OVERWRITE");
  }

  private void write(Optional<TableOptions> table, List<Node> inputs) {
    budget.spend(Node.upstreamOf(inputs).size());
    job.write(table, inputs, site);
  }

  /** Returns the tables and views that the query from {@code start} to the next statement reads. */
  List<Node> query(int start) {
    List<Node> inputs = new ArrayList<>();
    boolean inFrom = false;
    for (int index = start;
        index < sql.size() && !sql.is(index, ";") && !isInsert(index);
        index++) {
      inFrom = sql.is(index, "FROM") || (inFrom && !sql.is(index, "SELECT", "WHERE", "BY"));
      int name = sql.endOfName(index + 1);
      Optional<Node> view = job.catalog().view(sql.name(name));
      boolean declared = view.isPresent() || job.catalog().table(sql.name(name)).isPresent();
      boolean named =
          declared
              ? sql.is(index, "FROM", "JOIN", "TABLE") || (inFrom && sql.is(index, ","))
              : sql.is(index, "FROM", "JOIN") && !sql.is(name, "(", "TABLE", "LATERAL", "UNNEST");
      if (named) {
        inputs.add(view.orElseGet(() -> job.read(hinted(name), site)));
      }
    }
    return inputs.isEmpty() ? List.of(job.read(Optional.empty(), site)) : inputs;
  }

  private Optional<String> create() {
    int keyword = sql.find("TABLE", "VIEW");
    int name = sql.endOfName(keyword + (sql.is(keyword + 1, "IF") ? 4 : 1));
    int query = sql.find("AS");
    if (!sql.is(keyword, "TABLE")) {
      if (sql.is(keyword, "VIEW")) {
        job.catalog().addView(sql.name(name), job.pass(query(query), site));
      }
      return Optional.empty();
    }
    int with = sql.find("WITH");
    int like = sql.find("LIKE");
    TableOptions own =
        with < query
            ? TableOptions.read(sql, with + 1, site, sites)
            : new TableOptions(List.of(), !sql.isComputed(sql.size() - 1));
    TableOptions options = like < query ? inherited(like).with(own) : own;
    budget.spend(options.settings().size());
    job.catalog().addTable(sql.name(name), options);
    if (query < sql.size()) {
      write(Optional.of(options), query(query));
    }
    return options.mayHideKafkaOptions()
        ? Optional.of(
            "Some options of this Flink table are not known until run time, so they were not checked.")
        : Optional.empty();
  }

  private TableOptions inherited(int like) {
    int base = sql.endOfName(like + 1);
    boolean excluded =
        IntStream.range(base, sql.size())
            .anyMatch(index -> sql.is(index, "EXCLUDING") && sql.is(index + 1, "ALL", "OPTIONS"));
    return job.catalog()
        .table(sql.name(base))
        .filter(any -> !excluded)
        .orElseGet(() -> new TableOptions(List.of(), excluded));
  }

  /** Returns the table whose name is at {@code name}, with the options of a hint after it. */
  private Optional<TableOptions> hinted(int name) {
    boolean hint = sql.is(name + 1, "/*+") && sql.is(name + 2, "OPTIONS");
    Optional<TableOptions> options =
        job.catalog()
            .table(sql.name(name))
            .map(table -> hint ? table.with(TableOptions.read(sql, name + 3, site, sites)) : table);
    budget.spend(1 + options.map(table -> table.settings().size()).orElse(0));
    return options;
  }
}
