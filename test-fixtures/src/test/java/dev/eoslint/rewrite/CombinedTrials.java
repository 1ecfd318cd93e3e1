package dev.eoslint.rewrite;

import dev.eoslint.analyzer.lint.LintRequest;
import dev.eoslint.analyzer.lint.LintResult;
import dev.eoslint.analyzer.lint.Linter;
import dev.eoslint.analyzer.rule.Severity;
import dev.eoslint.fixtures.FixtureResult;
import dev.eoslint.fixtures.Repository;
import dev.eoslint.fixtures.ShippedLinter;
import dev.eoslint.fixtures.UnchangedFixture;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Applies several rewrites to one copy of a rule's fixture, and compares the findings. */
final class CombinedTrials {
  /** The rules of auto-commit, isolation, transactional ids and effects in a transaction. */
  private static final List<String> FOUR_CHECKS =
      List.of(
          "auto-commit-in-transactional-loop",
          "pipeline-reads-uncommitted",
          "transactional-topic-read-uncommitted",
          "hardcoded-transactional-id",
          "fixed-transactional-id-with-replicas",
          "random-transactional-id",
          "transactional-id-reused-across-files",
          "transactional-id-shared-in-process",
          "external-effect-in-transaction",
          "external-effect-without-idempotency-key",
          "database-commit-in-transaction");

  private static final List<String> PROTOCOL =
      List.of(
          "abort-on-fatal-error",
          "abort-without-rewind",
          "blocking-call-in-send-callback",
          "commit-timeout-then-abort",
          "error-swallowed-in-transaction",
          "fencing-handler-incomplete",
          "foreign-producer-in-transaction",
          "ignored-send-on-old-client",
          "init-transactions-missing",
          "init-transactions-repeated",
          "open-transaction-abandoned",
          "producer-reused-after-fatal-error",
          "redundant-flush-or-get-in-transaction",
          "send-outside-transaction",
          "transaction-call-out-of-order",
          "transaction-not-completed",
          "transactional-api-without-id",
          "transactional-id-without-transactions",
          "transactional-producer-shared-across-threads");

  /** Trials in a row share a fixture, which is then linted unchanged only once. */
  private static final int TRIALS_PER_FIXTURE = 2;

  private static final int MOST_REWRITES = 5;

  private final Linter linter = ShippedLinter.INSTANCE;
  private final List<Rewrite> rewrites;
  private final Path folder;

  CombinedTrials(List<Rewrite> rewrites, Path folder) {
    this.rewrites = rewrites;
    this.folder = folder;
  }

  /**
   * Each trial starts with the next rewrite in turn, and adds others at random. It depends on the
   * seed and its number, and rarely on new fixtures.
   */
  List<Trial> run(long seed, IntStream numbers) throws IOException {
    List<Path> projects = projects();
    List<Trial> trials = new ArrayList<>();
    for (int number : numbers.toArray()) {
      long round = Trials.mix(seed, number / TRIALS_PER_FIXTURE);
      for (Path project : shuffled(projects, CombinedTrials::nameOf, round)) {
        Optional<Trial> trial = run(project, round, number);
        if (trial.isPresent()) {
          trials.add(trial.get());
          break;
        }
      }
    }
    return trials;
  }

  private Optional<Trial> run(Path project, long round, int number) throws IOException {
    Fixture original = Fixture.read(project);
    // A suppression stays behind when its code moves.
    if (original.mentions("eoslint[:-]")) {
      return Optional.empty();
    }
    long choice = Trials.mix(round, number);
    List<Trial.Step> steps = steps(original, rewrites.get(number % rewrites.size()), choice);
    if (steps.size() < 2) {
      return Optional.empty();
    }
    boolean strict = round % 2 == 0;
    UnchangedFixture unchanged =
        new UnchangedFixture(project, ShippedLinter.WITHOUT_DOUBTS.withStrict(strict));
    // Fewer steps show the cause better, so a failure ends at the first step that makes it.
    Trial whole = compare(original, unchanged, steps, number);
    for (int count = 1; whole.differs() && count < steps.size(); count++) {
      Trial part = compare(original, unchanged, steps.subList(0, count), number);
      if (part.differs()) {
        return Optional.of(part);
      }
    }
    return Optional.of(whole);
  }

  /** Returns no step if {@code first} applies nowhere. */
  private List<Trial.Step> steps(Fixture original, Rewrite first, long choice) {
    List<Rewrite> order = new ArrayList<>(shuffled(rewrites, Rewrite::name, choice));
    order.remove(first);
    order.add(0, first);
    int wanted = 2 + Math.floorMod(choice, MOST_REWRITES - 1);
    List<Trial.Step> steps = new ArrayList<>();
    Fixture current = original;
    for (Rewrite rewrite : order) {
      List<Change> changes = rewrite.changes().apply(current).toList();
      if (!changes.isEmpty()) {
        Change change =
            changes.get(Math.floorMod(Trials.mix(choice, steps.size()), changes.size()));
        steps.add(new Trial.Step(rewrite, change));
        current = current.with(change);
      }
      if (steps.isEmpty() || steps.size() == wanted) {
        break;
      }
    }
    return steps;
  }

  private Trial compare(
      Fixture original, UnchangedFixture unchanged, List<Trial.Step> steps, int number)
      throws IOException {
    Fixture rewritten = original;
    for (Trial.Step step : steps) {
      rewritten = rewritten.with(step.change());
    }
    String name =
        "%d-steps%s".formatted(steps.size(), unchanged.settings().strict() ? "-strict" : "");
    Path copy = folder.resolve(Integer.toString(number)).resolve(name).resolve(original.name());
    rewritten.write(copy);
    LintResult result = linter.lint(new LintRequest(copy, List.of(copy), unchanged.settings()));
    return Trial.of(steps, findings(unchanged.result()), findings(FixtureResult.of(result)), copy);
  }

  /**
   * Lists each place of a finding of the tested rules, and of any other that fails the build. Code
   * moves between files, so a place is known only by its rule and its severity.
   */
  private static List<String> findings(FixtureResult result) {
    return Stream.concat(
            result.findings().stream()
                .flatMap(finding -> finding.unfolded().stream())
                .filter(finding ->
                    finding.severity() != Severity.INFO
                        || FOUR_CHECKS.contains(finding.rule())
                        || PROTOCOL.contains(finding.rule()))
                .map(finding -> finding.severity().word() + " " + finding.rule()),
            result.incomplete() ? Stream.of("incomplete") : Stream.empty())
        .toList();
  }

  private static List<Path> projects() throws IOException {
    List<Path> projects = new ArrayList<>();
    for (String rule : Stream.concat(FOUR_CHECKS.stream(), PROTOCOL.stream()).toList()) {
      for (String kind : List.of("fires", "silent")) {
        try (Stream<Path> cases =
            Files.list(Repository.ruleFixtures().resolve(rule).resolve(kind))) {
          projects.addAll(cases.filter(Files::isDirectory).sorted().toList());
        }
      }
    }
    return projects;
  }

  /** Returns {@code RULE/KIND/CASE}, on each system alike. */
  private static String nameOf(Path project) {
    int depth = project.getNameCount();
    return project.subpath(depth - 3, depth).toString().replace('\\', '/');
  }

  /** Returns an order in which two items keep their places when others are added. */
  private static <T> List<T> shuffled(List<T> items, Function<T, String> name, long seed) {
    return items.stream()
        .map(item -> Map.entry(Trials.mix(seed, name.apply(item).hashCode()), item))
        .sorted(Map.Entry.comparingByKey())
        .map(Map.Entry::getValue)
        .toList();
  }
}
