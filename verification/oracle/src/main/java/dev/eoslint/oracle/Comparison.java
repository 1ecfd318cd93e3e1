package dev.eoslint.oracle;

import dev.eoslint.analyzer.lint.LintRequest;
import dev.eoslint.analyzer.lint.LintResult;
import dev.eoslint.analyzer.lint.LintSettings;
import dev.eoslint.analyzer.lint.Linter;
import dev.eoslint.analyzer.model.EffectKind;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.guarantee.Guarantee;
import dev.eoslint.analyzer.model.guarantee.PipelineVerdict;
import dev.eoslint.analyzer.model.guarantee.Verdict;
import dev.eoslint.analyzer.rule.Finding;
import dev.eoslint.analyzer.rule.RelatedSite;
import dev.eoslint.analyzer.rule.Severity;
import dev.eoslint.oracle.program.Family;
import dev.eoslint.oracle.program.Program;
import dev.eoslint.oracle.program.Sink;
import dev.eoslint.oracle.runner.Observation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.util.FileSystemUtils;

/**
 * What the runs of a program show, beside what eoslint says about it.
 *
 * @param pipelines the pipelines that have an input, or all of a relay, of which there should be
 *     one
 * @param findings the warnings and errors
 */
record Comparison(
    Program program,
    Observation observation,
    List<PipelineVerdict> pipelines,
    List<Finding> findings) {

  /** Lints a program in a temporary folder. */
  static Comparison of(Program program, Observation observation, Linter linter) throws IOException {
    Path root = Files.createTempDirectory("eoslint-oracle").toRealPath();
    try {
      program.writeTo(root);
      LintResult result =
          linter.lint(
              new LintRequest(
                  root,
                  List.of(root),
                  LintSettings.defaults()
                      .withGate(gate -> gate.withFailOnUnchecked(false))
                      .withStrict(true)));
      return new Comparison(
          program,
          observation,
          result.guarantees().map().pipelines().stream()
              .filter(p -> !p.inputs().isEmpty() || program.family() == Family.RELAY)
              .toList(),
          result.unfolded().stream()
              .filter(f -> f.severity().isAtLeast(Severity.WARNING))
              .toList());
    } finally {
      FileSystemUtils.deleteRecursively(root);
    }
  }

  /** Returns the strongest verdict that the runs allow. */
  Guarantee observed() {
    return observed(false);
  }

  private Guarantee observed(boolean pastRetries) {
    boolean loses =
        observation.harms().stream().anyMatch(h -> h.loss() && (pastRetries || !h.pastRetries()));
    boolean doubles = observation.harms().stream().anyMatch(harm -> !harm.loss());
    if (loses) {
      return doubles ? Guarantee.NONE : Guarantee.AT_MOST_ONCE;
    }
    if (doubles) {
      return Guarantee.AT_LEAST_ONCE;
    }
    return !program.files().containsKey(Program.SCHEMA)
            && program.sinks().stream()
                .allMatch(sink -> sink.kind() == Sink.Kind.TRANSACTIONAL_TOPIC)
        ? Guarantee.EXACTLY_ONCE
        : Guarantee.EFFECTIVELY_ONCE;
  }

  List<Guarantee> verdicts() {
    return pipelines.stream().map(pipeline -> pipeline.verdict().guarantee()).toList();
  }

  /** A verdict may count a loss past the retries, or assume that there is none. */
  boolean hasObservedVerdict() {
    return verdicts().equals(List.of(observed())) || verdicts().equals(List.of(observed(true)));
  }

  /** Says whether the verdict of a pipeline rules out a harm that was observed. */
  boolean tooStrong() {
    return observation.harms().stream()
        .anyMatch(harm -> pipelines.stream().anyMatch(p -> denies(p.verdict(), harm)));
  }

  /** Says whether the verdict of an output or effect rules out a harm that was observed there. */
  boolean sinkTooStrong() {
    return observation.harms().stream()
        .anyMatch(harm -> {
          List<Verdict> verdicts = pipelines.stream().flatMap(p -> at(harm, p)).toList();
          return !verdicts.isEmpty() && verdicts.stream().allMatch(v -> denies(v, harm));
        });
  }

  /**
   * An effect's verdict names no table or path, so all effects of the kind are candidates, but for
   * one that only writes the inbox.
   */
  private Stream<Verdict> at(Observation.Harm harm, PipelineVerdict pipeline) {
    if (harm.kind() == Sink.Kind.TOPIC || harm.kind() == Sink.Kind.TRANSACTIONAL_TOPIC) {
      return pipeline.outputs().stream()
          .filter(output -> output.id().endsWith("->" + harm.sink()))
          .map(output -> output.verdict());
    }
    Set<EffectKind> kinds =
        harm.kind() == Sink.Kind.SERVICE
            ? Set.of(EffectKind.HTTP)
            : Set.of(EffectKind.SQL, EffectKind.ENTITY);
    List<String> marks =
        program.linesWhere(
            line -> line.contains("INTO inbox") || line.contains("new ProcessedEvent("));
    return pipeline.effects().stream()
        .filter(effect -> kinds.contains(effect.kind()))
        .filter(
            effect -> !effect.sites().stream().map(Comparison::placeOf).allMatch(marks::contains))
        .map(effect -> effect.verdict());
  }

  // Spelled out, since Guarantee.rulesOut is part of what is being checked.
  private static boolean denies(Verdict verdict, Observation.Harm harm) {
    if (harm.pastRetries()
        && verdict.grounds().assumptions().stream()
            .anyMatch(assumption -> assumption.text().startsWith("No failure outlasts"))) {
      return false;
    }
    return switch (verdict.guarantee()) {
      case EXACTLY_ONCE, EFFECTIVELY_ONCE -> true;
      case AT_LEAST_ONCE -> harm.loss();
      case AT_MOST_ONCE -> !harm.loss();
      default -> false;
    };
  }

  /**
   * Says whether a warning has its place, a related place or a step of its path at a harm or slip.
   */
  boolean warnsAtHarm() {
    Set<String> harmful =
        Stream.concat(
                program.slips().stream(),
                observation.harms().stream()
                    .filter(Observation.Harm::harmful)
                    .flatMap(this::places))
            .map(this::statementAt)
            .collect(Collectors.toSet());
    return findings.stream()
        .flatMap(Comparison::placesOf)
        .anyMatch(place -> harmful.contains(statementAt(place)));
  }

  /** A call that no run without a fault reaches is found by the name of its sink. */
  private Stream<String> places(Observation.Harm harm) {
    Pattern named = Pattern.compile("\"[^\"]*\\b" + harm.sink() + "\\b");
    return Stream.concat(harm.places().stream(), program.linesWhere(named.asPredicate()).stream());
  }

  private static Stream<String> placesOf(Finding finding) {
    Stream<Site> others =
        Stream.concat(finding.related().stream(), finding.path().stream()).map(RelatedSite::site);
    return Stream.concat(Stream.of(finding.site()), others).map(Comparison::placeOf);
  }

  private static String placeOf(Site site) {
    return site.file().substring(site.file().lastIndexOf('/') + 1) + ":" + site.startLine();
  }

  /** Moves a place in a chain of calls to the line on which the chain begins. */
  private String statementAt(String place) {
    String file = place.substring(0, place.indexOf(':'));
    int line = Integer.parseInt(place.substring(file.length() + 1));
    List<String> lines =
        program.files().entrySet().stream()
            .filter(source -> source.getKey().endsWith("/" + file))
            .flatMap(source -> source.getValue().lines())
            .toList();
    while (line <= lines.size() && lines.get(line - 1).strip().startsWith(".")) {
      line--;
    }
    return file + ":" + line;
  }

  /** Returns the ways in which eoslint and the runs disagree. */
  List<String> disagreements() {
    List<String> kinds = new ArrayList<>();
    if (tooStrong()) {
      kinds.add("TOO-STRONG");
    } else if (sinkTooStrong()) {
      kinds.add("SINK-TOO-STRONG");
    }
    if (observation.harmful()) {
      if (findings.isEmpty()) {
        kinds.add("NO-FINDING");
      } else if (!warnsAtHarm()) {
        kinds.add("ELSEWHERE");
      }
    } else {
      if (!hasObservedVerdict()) {
        kinds.add("OTHER-VERDICT");
      }
      if (!findings.isEmpty()) {
        kinds.add("WARNED");
      }
    }
    return kinds;
  }

  String describe() {
    StringBuilder text = new StringBuilder();
    text.append(program.id()).append(' ').append(String.join(" ", disagreements()));
    text.append("\n  features: ").append(String.join(" ", program.features()));
    text.append("\n  observed: ").append(observed().label());
    observation
        .harms()
        .forEach(harm -> text.append("\n    ").append(harm).append(' ').append(harm.places()));
    text.append("\n  verdict: ").append(verdicts().stream().map(Guarantee::label).toList());
    for (Finding finding : findings) {
      text.append("\n    ").append(placesOf(finding).toList()).append(' ').append(finding.rule());
      text.append(": ").append(finding.message());
    }
    return text.append('\n').toString();
  }
}
