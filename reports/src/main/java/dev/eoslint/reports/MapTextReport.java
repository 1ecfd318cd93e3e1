package dev.eoslint.reports;

import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toList;

import dev.eoslint.analyzer.knowledge.names.Folders;
import dev.eoslint.analyzer.lint.LintResult;
import dev.eoslint.analyzer.model.Counterexample;
import dev.eoslint.analyzer.model.CoverageGap;
import dev.eoslint.analyzer.model.Grounds;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.guarantee.CostAdvice;
import dev.eoslint.analyzer.model.guarantee.GuaranteeMap;
import dev.eoslint.analyzer.model.guarantee.PipelineVerdict;
import dev.eoslint.analyzer.model.guarantee.Route;
import dev.eoslint.analyzer.model.guarantee.Topic;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The map as a table, followed by the routes, how weak verdicts fail, the coverage gaps, and
 * advice.
 */
record MapTextReport(Path workingFolder, boolean listGaps) implements Report {

  private static final String NOTHING = "-";
  private static final int GUTTER = 2;

  /** A longer name shifts the rest of its own row, and is never cut. */
  private static final int WIDEST_COLUMN = 44;

  @Override
  public void write(LintResult result, OutputStream out) throws IOException {
    GuaranteeMap map = result.guarantees().withPeers();
    String text =
        Stream.of(
                pipelines(result.guarantees().map().pipelines()),
                pipelines(
                    map.pipelines().stream().filter(each -> each.peer().isPresent()).toList()),
                table(
                    List.of("VERDICT", "WEAKEST LINK", "END TO END"),
                    map.routes().stream().map(route -> row(route, map)).toList()),
                drops(map),
                failures(result),
                gaps(result),
                advice(result),
                MapSummary.of(result) + "\n")
            .filter(part -> !part.isEmpty())
            .collect(joining("\n"));
    out.write(text.getBytes(StandardCharsets.UTF_8));
    out.flush();
  }

  private static String pipelines(List<PipelineVerdict> pipelines) {
    Map<String, String> modules = moduleLabels(pipelines);
    List<List<String>> rows = new ArrayList<>();
    for (PipelineVerdict pipeline : pipelines) {
      String module =
          pipeline.peer().isPresent()
              ? Folders.name(pipeline.module())
              : modules.getOrDefault(pipeline.module(), "");
      List<MapRow> writes = MapRow.of(pipeline);
      List<String> reads = pipeline.inputs().stream().map(Topic::name).toList();
      for (int line = 0; line < Math.max(reads.size(), writes.size()); line++) {
        Optional<MapRow> write =
            line < writes.size() ? Optional.of(writes.get(line)) : Optional.empty();
        rows.add(
            List.of(
                write.map(MapRow::label).orElse(""),
                line == 0 ? pipeline.peer().orElse("") : "",
                line == 0 ? pipeline.name() : "",
                line < reads.size() ? reads.get(line) : line == 0 ? NOTHING : "",
                write.map(MapTextReport::target).orElse(""),
                write.map(MapRow::mechanism).orElse(""),
                line == 0 ? module : ""));
      }
    }
    return table(List.of("VERDICT", "PEER", "PIPELINE", "READS", "WRITES", "BY", "MODULE"), rows);
  }

  /**
   * A module goes by the name of its folder, unless another has that too. A sole one needs none.
   */
  private static Map<String, String> moduleLabels(List<PipelineVerdict> pipelines) {
    List<String> modules = pipelines.stream().map(PipelineVerdict::module).distinct().toList();
    Map<String, Long> uses = modules.stream().collect(groupingBy(Folders::name, counting()));
    Map<String, String> labels = new HashMap<>();
    for (String module : modules) {
      String name = Folders.name(module);
      labels.put(module, module.isEmpty() ? "." : uses.getOrDefault(name, 0L) > 1 ? module : name);
    }
    return modules.size() > 1 ? labels : Map.of();
  }

  private static String target(MapRow row) {
    return row.target().isEmpty() ? NOTHING : row.target() + row.systemSuffix();
  }

  private static List<String> row(Route route, GuaranteeMap map) {
    return List.of(
        MapRow.labelOf(route, map),
        MapRow.weakestLinkOf(route, map).orElse(NOTHING),
        String.join(" -> ", MapRow.stopsOf(route, map)));
  }

  /** Leaves out the columns that are empty throughout. */
  private static String table(List<String> heading, List<List<String>> body) {
    List<StringBuilder> lines =
        Stream.generate(StringBuilder::new).limit(body.size() + 1L).toList();
    int end = 0;
    for (int column : IntStream.range(0, heading.size()).toArray()) {
      if (body.stream().allMatch(row -> row.get(column).isEmpty())) {
        continue;
      }
      List<String> cells =
          Stream.concat(Stream.of(heading), body.stream())
              .map(row -> Printable.oneLine(row.get(column)))
              .toList();
      end +=
          Math.min(cells.stream().mapToInt(DisplayWidth::of).max().orElse(0), WIDEST_COLUMN)
              + GUTTER;
      for (int index = 0; index < cells.size(); index++) {
        StringBuilder line = lines.get(index).append(cells.get(index));
        int blanks = end - DisplayWidth.of(line.toString());
        line.append(" ".repeat(Math.max(blanks, cells.get(index).isEmpty() ? 0 : GUTTER)));
      }
    }
    return body.isEmpty()
        ? ""
        : lines.stream().map(line -> line.toString().stripTrailing() + "\n").collect(joining());
  }

  /** Explains the asterisks, with each assumption behind them once. */
  private static String drops(GuaranteeMap map) {
    String assumptions =
        map.pipelines().stream()
            .filter(MapRow::isMarked)
            .flatMap(pipeline -> pipeline.verdict().grounds().assumptions().stream())
            .filter(Grounds.Assumption::dropsRecords)
            .map(assumption -> "  " + Printable.oneLine(assumption.text()) + "\n")
            .distinct()
            .collect(joining());
    return assumptions.isEmpty() ? "" : VerdictWords.DROP_NOTE + " It assumes:\n" + assumptions;
  }

  /**
   * Prints each counterexample of a pipeline once, below the weaknesses that it shows, and then the
   * losses that follow from settings alone.
   */
  private String failures(LintResult result) {
    List<String> blocks = new ArrayList<>();
    for (PipelineVerdict pipeline : result.guarantees().map().pipelines()) {
      // One handler can lose several calls, and one run is enough to show that.
      Set<List<Object>> told = new HashSet<>();
      Map<Counterexample, List<Grounds.Weakness>> bySteps =
          pipeline.verdict().grounds().weaknesses().stream()
              .filter(weakness -> !weakness.counterexample().isEmpty())
              .filter(weakness -> told.add(List.of(weakness.site(), weakness.text())))
              .collect(groupingBy(Grounds.Weakness::counterexample, LinkedHashMap::new, toList()));
      bySteps.values().forEach(alike -> blocks.add(failure(alike, pipeline, result)));
      pipeline.verdict().grounds().weaknesses().stream()
          .filter(weakness ->
              weakness.harm() == Grounds.Harm.LOSS && weakness.counterexample().isEmpty())
          .forEach(loss -> blocks.add(failure(List.of(loss), pipeline, result)));
    }
    return String.join("\n", blocks);
  }

  private String failure(
      List<Grounds.Weakness> alike, PipelineVerdict pipeline, LintResult result) {
    StringBuilder block = new StringBuilder();
    for (Grounds.Weakness weakness : alike) {
      block.append(Printable.oneLine(label(weakness.harm()) + ": " + weakness.text())).append('\n');
      block.append(place(weakness.site(), pipeline, result));
    }
    Grounds.Weakness last = alike.get(alike.size() - 1);
    for (String step : new Steps(last.counterexample(), last.site()).lines()) {
      block.append("    ").append(step).append('\n');
    }
    return block.toString();
  }

  private static String label(Grounds.Harm harm) {
    return switch (harm) {
      case LOSS -> "Loss";
      case DUPLICATE -> "Duplicate";
      case REPETITION -> "Repetition";
      case ABSORBED_REPETITION -> "Absorbed repetition";
    };
  }

  private String place(Site site, PipelineVerdict pipeline, LintResult result) {
    String position = SitePaths.positionFrom(workingFolder, result.root(), site);
    return "  " + position + Printable.oneLine(" (" + pipeline.name() + ")") + "\n";
  }

  private String gaps(LintResult result) {
    Map<String, String> names = new HashMap<>();
    result.guarantees().map().pipelines().forEach(each -> names.put(each.id(), each.name()));
    GapLines lines =
        new GapLines(
            GapCause.of(result.coverage().allGaps()),
            gap ->
                SitePaths.positionFrom(workingFolder, result.root(), gap.site())
                    + Printable.oneLine(owners(gap, names) + ": " + gap.reason()));
    return (listGaps ? lines.all() : lines.examples())
            .stream().map(line -> line + "\n").collect(joining())
        + (!listGaps && lines.examplesOmitSome()
            ? "To list all places, run with --show-gaps, or open the HTML map.\n"
            : "");
  }

  private static String owners(CoverageGap gap, Map<String, String> names) {
    List<String> ids = gap.pipelines();
    if (ids.isEmpty()) {
      return "";
    }
    String others = ids.size() == 1 ? "" : " and " + (ids.size() - 1) + " more";
    return " (" + names.getOrDefault(ids.get(0), ids.get(0)) + others + ")";
  }

  /** Prints each text once, above its places. */
  private String advice(LintResult result) {
    Map<String, Set<String>> places = new LinkedHashMap<>();
    for (PipelineVerdict pipeline : result.guarantees().map().pipelines()) {
      for (CostAdvice advice : pipeline.advice()) {
        places
            .computeIfAbsent(
                Printable.oneLine("Advice: " + advice.text()), key -> new LinkedHashSet<>())
            .add(place(advice.site(), pipeline, result));
      }
    }
    return places.entrySet().stream()
        .map(it -> it.getKey() + "\n" + String.join("", it.getValue()))
        .collect(joining());
  }
}
