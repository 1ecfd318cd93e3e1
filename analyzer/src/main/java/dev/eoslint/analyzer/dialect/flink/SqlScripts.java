package dev.eoslint.analyzer.dialect.flink;

import dev.eoslint.analyzer.dialect.spi.ModuleContext;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.state.ConfigMap;
import dev.eoslint.analyzer.engine.state.State;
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
final class SqlScripts {

  /** Hints count as comments here, since only the end of a statement matters. */
  private static final Pattern STATEMENT =
      Pattern.compile(
          "(?:\\s++|--.*+|/\\*(?s:.*?)(?:\\*/|\\z))*+(?<text>(?:[^;'`/-]++|--.*+|/\\*(?s:.*?)(?:\\*/|\\z)|'[^']*+'|`[^`]*+`|[^;])++)?;?");

  private final ModuleContext module;
  private final SourceSites sites;

  SqlScripts(ModuleContext module, SourceSites sites) {
    this.module = module;
    this.sites = sites;
  }

  List<JobGraph> jobs() {
    Map<String, Catalog> catalogs = new HashMap<>();
    List<JobGraph> jobs = new ArrayList<>();
    module
        .configurations()
        .ownFilesWith(List.of("'kafka'", "'upsert-kafka'", "execution.checkpointing"))
        .forEach(
            (file, text) -> {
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
    Matcher statement = STATEMENT.matcher(script.content());
    while (statement.find()) {
      if (statement.group("text") != null) {
        Site site = script.site(statement.start("text"), statement.end("text"));
        run(new SqlText(Value.known(statement.group("text"), site)), site, job);
      }
    }
    return graph;
  }

  private void run(SqlText sql, Site site, JobBuilder job) {
    Optional<String> key = sql.string(1).flatMap(Value::text).filter(any -> sql.is(0, "SET"));
    if (key.isPresent()) {
      job.options().put(key.get(), AbstractValue.of(sql.string(3).orElseGet(Value::unknown)), site);
      return;
    }
    new SqlStatement(sql, site, job, sites)
        .execute()
        .ifPresent(reason -> module.facts().addGap(TableOptions.gap(site, reason)));
    if (sql.find("INSERT") < sql.size()) {
      job.submit();
    }
  }
}
