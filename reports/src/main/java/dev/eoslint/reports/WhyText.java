package dev.eoslint.reports;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toList;

import dev.eoslint.analyzer.lint.Inspection;
import dev.eoslint.analyzer.lint.SuppressedFinding;
import dev.eoslint.analyzer.lint.account.CheckedItem;
import dev.eoslint.analyzer.model.Certainty;
import dev.eoslint.analyzer.model.CoverageGap;
import dev.eoslint.analyzer.model.DeadBranch;
import dev.eoslint.analyzer.model.DeployedSetting;
import dev.eoslint.analyzer.model.Grounds;
import dev.eoslint.analyzer.model.Provenance;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.Suspect;
import dev.eoslint.analyzer.model.Suspect.Kind;
import dev.eoslint.analyzer.model.Suspect.Outcome;
import dev.eoslint.analyzer.model.UsedGuess;
import dev.eoslint.analyzer.model.guarantee.Guarantee;
import dev.eoslint.analyzer.model.guarantee.PipelineVerdict;
import dev.eoslint.analyzer.rule.Finding;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The answer of {@code why} as text: the findings, the reasons by pipeline, and what was not
 * checked.
 *
 * @param oneLine whether the question was about a line, and not all of {@code file}
 */
record WhyText(Why why, String file, boolean oneLine, Commands commands) {

  private static final int MOST_ENTRY_POINTS = 10;

  List<String> lines() {
    List<String> lines = new ArrayList<>(findings());
    lines.addAll(mainChecks());
    // A shared service often has the same explanation in each pipeline that calls it.
    grouped(why.pipelines().stream(), this::explanation)
        .forEach((explanation, alike) -> {
          lines.add("");
          alike.forEach(each -> lines.add(heading(each.pipeline())));
          lines.addAll(explanation);
        });
    if (why.pipelines().isEmpty()) {
      lines.add("");
      lines.addAll(unreached());
    }
    for (List<CoverageGap> alike : grouped(why.gaps().stream(), CoverageGap::remedy).values()) {
      lines.add("");
      alike.forEach(gap -> lines.add("Not checked at %s: %s".formatted(gap.site(), gap.reason())));
      lines.addAll(labeled("fix", alike.get(0).remedy()));
    }
    return lines;
  }

  private List<String> findings() {
    List<String> lines = new ArrayList<>();
    for (Finding finding : why.findings()) {
      lines.add("Finding at " + describe(finding));
      lines.addAll(labeled("why", finding.why()));
      String label = "  how: ";
      for (String step : new Steps(finding.counterexample(), finding.site()).lines()) {
        lines.add(label + step);
        label = " ".repeat(label.length());
      }
      lines.addAll(labeled("fix", commands.inFix(finding.fix())));
      finding.fixDetails().snippet().map(FixCode::indented).ifPresent(lines::addAll);
      finding.path().forEach(it -> lines.add("  call: " + place(it.site()) + ": " + it.label()));
      finding.related().forEach(it -> lines.add("  see: " + place(it.site()) + ": " + it.label()));
    }
    for (SuppressedFinding each : why.suppressed()) {
      lines.add("Suppressed finding at " + describe(each.finding()));
      lines.addAll(labeled("reason", each.reason()));
    }
    return lines.isEmpty() ? List.of("This %s has no finding.".formatted(asked())) : lines;
  }

  private List<String> mainChecks() {
    if (why.mainChecks().isEmpty()) {
      return List.of();
    }
    List<String> lines = new ArrayList<>(List.of("", "Main checks:"));
    for (CheckedItem item : why.mainChecks()) {
      lines.add(
          "  %s: %s %s: %s"
              .formatted(
                  place(item.site()),
                  item.check().word(),
                  MainCheckCounts.words(item.outcome()),
                  item.reason()));
      Stream.concat(
              item.grounds().stream()
                  .flatMap(grounds ->
                      labeled("grounds", grounds.word() + ". Assumption: " + grounds.assumption())
                          .stream()),
              labeled("fix", commands.inFix(item.step())).stream())
          .forEach(line -> lines.add("  " + line));
      item.fixDetails()
          .snippet()
          .map(FixCode::indented)
          .orElse(List.of())
          .forEach(line -> lines.add("  " + line));
    }
    return lines;
  }

  private static String heading(PipelineVerdict pipeline) {
    Guarantee verdict = pipeline.verdict().guarantee();
    return "Pipeline %s: %s. %s"
        .formatted(
            describe(pipeline),
            VerdictWords.name(verdict)
                + (pipeline.verdict().dropsRecords() ? ", unless a record is dropped" : ""),
            VerdictWords.meaning(verdict));
  }

  private List<String> explanation(Inspection pipeline) {
    List<String> lines = new ArrayList<>();
    grouped(pipeline.suspects().stream().filter(it -> !isRead(it)), Suspect::site).values().stream()
        .map(this::reasons)
        .distinct()
        .forEach(lines::addAll);
    pipeline.deadBranches().forEach(branch -> lines.addAll(deadCode(branch)));
    lines.addAll(reads(pipeline.suspects()));
    if (lines.isEmpty()) {
      lines.add("  Uses this %s.%s".formatted(asked(), outlook(pipeline.pipeline())));
    }
    lines.addAll(guesses(pipeline.guesses()));
    grouped(
            pipeline.settings().stream().filter(each -> !each.environment().isEmpty()),
            DeployedSetting::setting)
        .forEach((setting, values) -> {
          lines.add("  %s in each environment:".formatted(setting.key()));
          values.forEach(each -> lines.add("    " + valueIn(each)));
        });
    return lines;
  }

  private String valueIn(DeployedSetting setting) {
    String value =
        setting
            .value()
            .orElse(
                switch (setting.sharing().orElse(Provenance.Sharing.UNKNOWN)) {
                  case SAME -> "the same in all instances";
                  case DIFFERENT -> "unique to each instance";
                  case UNKNOWN -> "not known";
                });
    boolean assumed =
        setting.certainty() != Certainty.PROVEN && setting.certainty() != Certainty.UNKNOWN;
    return "%s%s: %s%s (%s)"
        .formatted(
            setting.environment(),
            setting.profile().map(" with the profile '%s'"::formatted).orElse(""),
            assumed ? "assumed to be " : "",
            value,
            setting.byDefault() && setting.value().isPresent()
                ? "the default"
                : place(setting.site()));
  }

  /** A loss on the map can come from a place without a suspect, such as a setting. */
  private String outlook(PipelineVerdict pipeline) {
    if (pipeline.verdict().grounds().shows(Grounds.Harm.LOSS)) {
      return " 'eoslint map' shows where a record can be lost.";
    }
    return why.findings().isEmpty() && why.suppressed().isEmpty() && why.gaps().isEmpty()
        ? " eoslint saw nothing here that loses a record."
        : "";
  }

  /** Explains one place. If it has a finding of its own, its other consequences add nothing. */
  private List<String> reasons(List<Suspect> here) {
    Site site = here.get(0).site();
    boolean reported = here.stream().anyMatch(it -> it.outcome() == Outcome.REPORTED);
    // A counterexample is named for the call that it loses, which can be anywhere.
    String names = names(here.stream().filter(it -> it.kind() != Kind.COUNTEREXAMPLE).toList());
    List<String> lines =
        new ArrayList<>(List.of(("  " + place(site) + ": " + names).stripTrailing()));
    here.stream()
        .filter(it -> !reported || it.outcome() != Outcome.SAME_CAUSE)
        .map(it -> "    " + label(it) + it.reason())
        .distinct()
        .forEach(lines::add);
    if (reported && !why.hasFindingOn(site)) {
      lines.add("    Its finding is in another file, or your settings turn it off.");
    }
    return lines;
  }

  private static String label(Suspect suspect) {
    return switch (suspect.outcome()) {
      case REPORTED -> "Problem: ";
      case SAME_CAUSE -> "Covered by another finding: ";
      // A rule on the framework's settings may still report an error handler.
      case REFUTED, EXEMPT ->
          suspect.kind() == Kind.COUNTEREXAMPLE ? "" : "Not reported as a loss: ";
      case WORK -> "";
    };
  }

  private List<String> deadCode(DeadBranch branch) {
    String origins =
        branch.origins().stream().map(this::place).distinct().collect(joining(" and "));
    return List.of(
        "  " + place(branch.site()) + ": dead code",
        "    " + branch.text() + (origins.isEmpty() ? "" : " That comes from " + origins + "."));
  }

  /** Getters and builders outnumber all other calls, so each reason is given once. */
  private List<String> reads(List<Suspect> suspects) {
    List<String> lines = new ArrayList<>();
    grouped(suspects.stream().filter(WhyText::isRead), Suspect::reason)
        .forEach((reason, calls) -> {
          lines.add("  " + reason.replaceFirst("\\.$", ":"));
          grouped(calls.stream(), call -> place(call.site()))
              .forEach((place, here) -> lines.add("    " + place + ": " + names(here)));
        });
    return lines;
  }

  private static boolean isRead(Suspect suspect) {
    return suspect.kind() == Kind.CALL && suspect.outcome() == Outcome.EXEMPT;
  }

  private List<String> guesses(List<UsedGuess> guesses) {
    if (guesses.isEmpty()) {
      return List.of();
    }
    List<String> lines = new ArrayList<>();
    lines.add("  Guessed from names, unless the code shows otherwise:");
    grouped(guesses.stream(), UsedGuess::question)
        .forEach((question, alike) ->
            lines.add(
                alike.stream()
                    .map(it -> "'%s' (%s)".formatted(it.name(), place(it.site())))
                    .distinct()
                    .collect(joining(", ", "    " + question + " Yes for ", "."))));
    return lines;
  }

  private List<String> unreached() {
    List<PipelineVerdict> entries = why.searchedFrom();
    if (entries.isEmpty()) {
      return List.of(
          "eoslint found no listener, poll loop, Streams topology or producer that could run this code.");
    }
    List<String> lines = new ArrayList<>();
    lines.add(
        "eoslint followed the calls from these entry points, and none led to this %s:"
            .formatted(asked()));
    entries.stream().limit(MOST_ENTRY_POINTS).forEach(each -> lines.add("  " + describe(each)));
    if (entries.size() > MOST_ENTRY_POINTS) {
      lines.add(
          "  and %s more, which 'eoslint why --format json' lists"
              .formatted(entries.size() - MOST_ENTRY_POINTS));
    }
    return lines;
  }

  private static String describe(Finding finding) {
    return "%s: %s [%s] %s"
        .formatted(finding.site(), finding.severity().word(), finding.rule(), finding.message());
  }

  private static String describe(PipelineVerdict pipeline) {
    return "%s (%s at %s)".formatted(pipeline.name(), pipeline.kind().label(), pipeline.site());
  }

  private static String names(List<Suspect> suspects) {
    return suspects.stream().map(Suspect::name).distinct().collect(joining(", "));
  }

  private static List<String> labeled(String label, String text) {
    return text.isEmpty() ? List.of() : List.of("  " + label + ": " + text);
  }

  private String asked() {
    return oneLine ? "line" : "file";
  }

  private String place(Site site) {
    return (site.file().equals(file) ? "line " : site.file() + ":") + site.startLine();
  }

  private static <T, K> Map<K, List<T>> grouped(Stream<T> items, Function<T, K> key) {
    return items.collect(groupingBy(key, LinkedHashMap::new, toList()));
  }
}
