package dev.eoslint.rewrite;

import dev.eoslint.analyzer.lint.LintRequest;
import dev.eoslint.analyzer.lint.LintSettings;
import dev.eoslint.analyzer.lint.Linter;
import dev.eoslint.fixtures.FixtureResult;
import dev.eoslint.fixtures.Repository;
import dev.eoslint.fixtures.ShippedLinter;
import dev.eoslint.fixtures.UnchangedFixture;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Applies rewrites to copies of fixtures, and compares what the linter says before and after. */
final class Trials {
  /** Trials in a row prefer the same fixture, which is then linted unchanged only once. */
  private static final int TRIALS_PER_FIXTURE = 6;

  private static final LintSettings STRICT = ShippedLinter.WITHOUT_DOUBTS.withStrict(true);

  private final Linter linter = ShippedLinter.INSTANCE;
  private final Map<String, Fixture> fixtures = new HashMap<>();
  private final Path folder;

  Trials(Path folder) {
    this.folder = folder;
  }

  /**
   * Runs the rewrites in turn. A trial depends on the seed and its number, and rarely on new
   * fixtures.
   */
  List<Trial> run(long seed, IntStream numbers) throws IOException {
    return run(Rewrite.all(), seed, numbers);
  }

  List<Trial> run(List<Rewrite> rewrites, long seed, IntStream numbers) throws IOException {
    List<String> names = List.copyOf(Repository.deliveryCases().keySet());
    List<Trial> trials = new ArrayList<>();
    for (int number : numbers.toArray()) {
      long round = mix(seed, number / TRIALS_PER_FIXTURE);
      for (String name :
          names.stream()
              .sorted(Comparator.comparingLong(each -> mix(round, each.hashCode())))
              .toList()) {
        Optional<Trial> trial =
            run(rewrites.get(number % rewrites.size()), name, mix(round, number), number);
        if (trial.isPresent()) {
          trials.add(trial.get());
          break;
        }
      }
    }
    return trials;
  }

  /** Rewrites one place that a pipeline runs; empty if the rewrite applies to none. */
  Optional<Trial> run(Rewrite rewrite, String name, long choice, int number) throws IOException {
    if (!fixtures.containsKey(name)) {
      fixtures.put(name, Fixture.read(name));
    }
    Fixture fixture = fixtures.get(name);
    List<Change> possible = rewrite.changes().apply(fixture).toList();
    if (possible.isEmpty()) {
      return Optional.empty();
    }
    FixtureResult original = new UnchangedFixture(Repository.deliveryCase(name), STRICT).result();
    List<Change> changes = possible.stream().filter(change -> isRun(change, original)).toList();
    if (changes.isEmpty()) {
      return Optional.empty();
    }
    Change change = changes.get(Math.floorMod(choice, changes.size()));
    Path copy = folder.resolve(Integer.toString(number)).resolve(name);
    List<String> before = summary(original);
    List<String> after = summary(lint(fixture.with(change), copy));
    return Optional.of(Trial.of(List.of(new Trial.Step(rewrite, change)), before, after, copy));
  }

  /** Rewrites each place of a project in turn, whether or not a pipeline is seen to run it. */
  List<Trial> runEverywhere(Rewrite rewrite, Path project) throws IOException {
    Fixture fixture = Fixture.read(project);
    List<String> before = summary(lint(fixture, folder.resolve("unchanged")));
    List<Trial> trials = new ArrayList<>();
    for (Change change : rewrite.changes().apply(fixture).toList()) {
      Path copy = folder.resolve(Integer.toString(trials.size()));
      trials.add(
          Trial.of(
              List.of(new Trial.Step(rewrite, change)),
              before,
              summary(lint(fixture.with(change), copy)),
              copy));
    }
    return trials;
  }

  static long mix(long seed, int value) {
    return new SplittableRandom(new SplittableRandom(seed).nextLong() + value).nextLong();
  }

  private static boolean isRun(Change change, FixtureResult result) {
    return result.pipelines().stream()
        .flatMap(pipeline -> pipeline.extent().stream())
        .anyMatch(part ->
            part.file().equals(change.path())
                && part.startLine() <= change.line()
                && change.line() <= part.endLine());
  }

  private FixtureResult lint(Fixture fixture, Path root) throws IOException {
    fixture.write(root);
    return FixtureResult.of(linter.lint(new LintRequest(root, List.of(root), STRICT)));
  }

  /**
   * Lines move and methods are added, so a finding is known by its file and a pipeline by its
   * class.
   */
  private static List<String> summary(FixtureResult result) {
    return Stream.of(
            result.findings().stream()
                .map(finding ->
                    "%s %s in %s"
                        .formatted(
                            finding.severity(),
                            finding.rule(),
                            Path.of(finding.site().file()).getFileName())),
            result.pipelines().stream()
                .map(pipeline ->
                    pipeline.name().replaceFirst("\\.\\w+$", "")
                        + " is "
                        + pipeline.verdict().guarantee().label()),
            result.incomplete() ? Stream.of("incomplete") : Stream.<String>empty())
        .flatMap(Function.identity())
        .toList();
  }
}
