package dev.eoslint.analyzer.dialect.flink;

import dev.eoslint.analyzer.dialect.spi.ModuleContext;
import dev.eoslint.analyzer.dialect.spi.TextParser;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.state.ConfigMap;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.model.CoverageGap;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.Value;
import dev.eoslint.analyzer.source.FileKind;
import dev.eoslint.analyzer.source.SourceText;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Scripts for Flink's SQL client. Each is a job that also sees the tables of the scripts before it
 * in its folder, since a session often loads several.
 */
@TextParser
record SqlScripts(ModuleContext module, SourceSites sites) {

  /** Hints count as comments here, since only the end of a statement matters. */
  private static final Pattern STATEMENT =
      Pattern.compile(
          "(?:\\s++|--.*+|/\\*(?s:.*?)(?:\\*/|\\z))*+(?<text>(?:[^;'`/-]++|--.*+|/\\*(?s:.*?)(?:\\*/|\\z)|'[^']*+'|`[^`]*+`|[^;])++)?;?");

  private static final String SPLIT = "Split it into smaller scripts.";

  List<JobGraph> jobs() {
    Map<String, Catalog> catalogs = new HashMap<>();
    List<JobGraph> jobs = new ArrayList<>();
    module
        .configurations()
        .ownFilesWith(List.of("'kafka'", "'upsert-kafka'", "execution.checkpointing"))
        .forEach((file, text) -> {
          if (file.kind() == FileKind.SQL) {
            jobs.add(
                job(
                    text,
                    catalogs
                        .computeIfAbsent(
                            file.folder(), any -> new Catalog(ConnectorVersion.of(module)))
                        .forNextScript()));
          }
        });
    return jobs;
  }

  private JobGraph job(SourceText script, Catalog catalog) {
    Site start = Site.startOf(script.path());
    JobGraph graph = new JobGraph(start, Optional.empty(), catalog);
    Options options = Options.create(ConfigMap.empty(), new State());
    JobBuilder job =
        new JobBuilder(
            graph, options, module.facts().flows(), JobFlows.unnamed(start), List.of(), false);
    if (script.content().length() > ScriptBudget.MAX_LENGTH) {
      refuse(
          start,
          "This Flink SQL script was not checked: it is larger than %d MiB."
              .formatted(ScriptBudget.MAX_LENGTH >> 20));
      return graph;
    }
    List<Statement> statements = statements(script);
    if (statements.size() > ScriptBudget.MAX_STATEMENTS) {
      refuse(
          start,
          "This Flink SQL script was not checked: it has more than %d statements."
              .formatted(ScriptBudget.MAX_STATEMENTS));
      return graph;
    }
    ScriptBudget budget = ScriptBudget.ofScript();
    for (Statement statement : statements) {
      try {
        run(
            new SqlText(Value.known(statement.text(), statement.site())),
            statement.site(),
            job,
            budget);
      } catch (ScriptBudget.ExceededException exceeded) {
        stop(
            graph,
            statement.site(),
            "This Flink SQL script was checked only up to here: %s."
                .formatted(exceeded.getMessage()));
        break;
      }
    }
    return graph;
  }

  private record Statement(String text, Site site) {}

  /** Returns the statements of a script, up to the first that is too many. */
  private static List<Statement> statements(SourceText script) {
    List<Statement> statements = new ArrayList<>();
    Matcher statement = STATEMENT.matcher(script.content());
    while (statements.size() <= ScriptBudget.MAX_STATEMENTS && statement.find()) {
      if (statement.group("text") != null) {
        statements.add(
            new Statement(
                statement.group("text"),
                script.site(statement.start("text"), statement.end("text"))));
      }
    }
    return statements;
  }

  /** A later statement can write what an earlier view reads, so no verdict of the job is proven. */
  private void stop(JobGraph graph, Site site, String reason) {
    refuse(site, reason);
    graph.nodes().stream()
        .flatMap(node -> node.as(Node.Reads.class).stream())
        .forEach(reads -> reads.flow().leavesOpen(site, reason, SPLIT));
  }

  private void refuse(Site site, String reason) {
    module.facts().addGap(new CoverageGap(site, CoverageGap.Kind.UNREADABLE_FILE, reason, SPLIT));
  }

  private void run(SqlText sql, Site site, JobBuilder job, ScriptBudget budget) {
    if (sql.size() > ScriptBudget.MAX_TOKENS) {
      throw new ScriptBudget.ExceededException(
          "a statement has more than " + ScriptBudget.MAX_TOKENS + " tokens");
    }

    Optional<String> key = sql.string(1).flatMap(Value::text).filter(any -> sql.is(0, "SET"));
    if (key.isPresent()) {
      job.options().put(key.get(), AbstractValue.of(sql.string(3).orElseGet(Value::unknown)), site);
      return;
    }
    new SqlStatement(sql, site, job, sites, budget)
        .execute()
        .ifPresent(reason -> module.facts().addGap(TableOptions.gap(site, reason)));
    if (sql.find("INSERT") < sql.size()) {
      job.submit();
    }
  }
}
