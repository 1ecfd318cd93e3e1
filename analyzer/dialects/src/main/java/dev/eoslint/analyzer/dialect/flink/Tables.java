package dev.eoslint.analyzer.dialect.flink;

import dev.eoslint.analyzer.dialect.spi.ModuleContext;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.state.ConfigMap;
import dev.eoslint.analyzer.facts.ConfigView;
import dev.eoslint.analyzer.knowledge.names.LibraryName;
import dev.eoslint.analyzer.model.Site;
import java.util.List;
import java.util.Optional;

/** Builds the graphs of jobs from the calls of the Table API. */
record Tables(
    ModuleContext module, Environments environments, Operators operators, SourceSites sites) {

  private static final String OPTIONS = "table options";

  Optional<AbstractValue> call(Invocation call) {
    if (call.isOn(FlinkTypes.TABLE_DESCRIPTOR)) {
      return Optional.of(onDescriptor(call));
    } else if (call.isOn(FlinkTypes.TABLE)) {
      return Optional.of(onTable(call));
    }
    boolean onEnvironment =
        FlinkTypes.TABLE_ENVIRONMENTS.contains(call.typeName()) && call.receiver().isPresent();
    return call.argument(0)
        .filter(any -> onEnvironment)
        .flatMap(first -> onEnvironment(first, environments.of(call), call));
  }

  private Optional<AbstractValue> onEnvironment(
      AbstractValue first, JobBuilder job, Invocation call) {
    switch (call.method()) {
      case "executeSql" -> {
        SqlText sql = new SqlText(first.asValue());
        execute(sql, job, call);
        if (sql.find("INSERT", "SELECT") < sql.size() && !sql.is(sql.find("VIEW"), "VIEW")) {
          job.submit();
        }
      }
      case "addInsertSql" -> execute(new SqlText(first.asValue()), job, call);
      case "addInsert" ->
          job.write(table(first, job, call), operators.inputsOf(call), sites.lastCall(call));
      case "createTable", "createTemporaryTable" ->
          call.argument(1)
              .flatMap(table -> described(table, call))
              .ifPresent(options -> job.catalog().addTable(nameOf(first), options));
      case "createTemporaryView", "registerTable", "registerDataStream" ->
          job.catalog().addView(nameOf(first), job.pass(operators.inputsOf(call), call.site()));
      default -> {
        String type = call.method().startsWith("to") ? FlinkTypes.STREAM : FlinkTypes.TABLE;
        return query(first, job, call)
            .map(inputs -> operators.valueOf(job.pass(inputs, call.site()), type, call));
      }
    }
    return call.method().startsWith("add") ? call.receiver() : Optional.of(AbstractValue.opaque());
  }

  /** Returns what a call reads that gives a table or a stream. */
  private Optional<List<Node>> query(AbstractValue first, JobBuilder job, Invocation call) {
    return switch (call.method()) {
      case "sqlQuery" ->
          Optional.of(
              new SqlStatement(
                      new SqlText(first.asValue()), call.site(), job, sites, ScriptBudget.ofCode())
                  .query(0));
      case "from" ->
          Optional.of(
              List.of(
                  job.catalog()
                      .view(nameOf(first))
                      .orElseGet(() -> job.read(table(first, job, call), call.site()))));
      default ->
          Optional.of(call)
              .filter(any -> LibraryName.FLINK_TABLE_CONVERSION.matches(call.method()))
              .map(operators::inputsOf);
    };
  }

  private AbstractValue onTable(Invocation call) {
    JobBuilder job = environments.of(call);
    if (call.method().equals("executeInsert") || call.method().equals("insertInto")) {
      job.write(
          call.argument(0).flatMap(target -> table(target, job, call)),
          operators.inputsOf(call),
          sites.lastCall(call));
      job.submit();
      return AbstractValue.opaque();
    }
    return operators.valueOf(
        job.pass(operators.inputsOf(call), call.site()), FlinkTypes.TABLE, call);
  }

  /** A descriptor and its builder are one object. */
  private AbstractValue onDescriptor(Invocation call) {
    AbstractValue first = call.argumentOrOpaque(0);
    if (call.receiver().isEmpty()) {
      Options options = Options.create(ConfigMap.empty(), call.state());
      options.put(TableOptions.CONNECTOR, first, call.site());
      return Options.holder(FlinkTypes.TABLE_DESCRIPTOR, OPTIONS, options, call);
    }
    AbstractValue descriptor = call.receiver().get();
    if (call.method().equals("option") && call.arguments().size() == 2) {
      Options.of(descriptor, OPTIONS, call.state())
          .ifPresent(options -> options.put(first, call.arguments().get(1), sites.lastCall(call)));
    }
    return descriptor;
  }

  private void execute(SqlText sql, JobBuilder job, Invocation call) {
    Site site = sites.lastCall(call);
    new SqlStatement(sql, site, job, sites, ScriptBudget.ofCode())
        .execute()
        .filter(any -> usesKafka())
        .ifPresent(reason -> module.facts().addGap(TableOptions.gap(site, reason)));
  }

  private boolean usesKafka() {
    return module.dependencies().artifacts().stream()
        .anyMatch(artifact -> artifact.contains("connector-kafka"));
  }

  private static Optional<TableOptions> table(
      AbstractValue nameOrDescriptor, JobBuilder job, Invocation call) {
    return described(nameOrDescriptor, call)
        .or(() -> job.catalog().table(nameOf(nameOrDescriptor)));
  }

  private static Optional<TableOptions> described(AbstractValue descriptor, Invocation call) {
    return Options.of(descriptor, OPTIONS, call.state())
        .map(Options::content)
        .map(options -> new TableOptions(ConfigView.settings(options), options.complete()));
  }

  private static String nameOf(AbstractValue path) {
    SqlText sql = new SqlText(path.asValue());
    return sql.name(sql.endOfName(0));
  }
}
