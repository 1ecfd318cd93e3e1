package dev.eoslint.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.analyzer.lint.LintResult;
import dev.eoslint.analyzer.lint.SuppressedFinding;
import dev.eoslint.analyzer.rule.Finding;
import dev.eoslint.fixtures.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Accepting a finding accepts only that one. test-fixtures/README.md says how to run other seeds.
 */
final class AcceptanceSweepTest {
  /** These report what a client lacks, at one of its calls. */
  private static final Set<String> ONCE_PER_CLIENT =
      Set.of(
          "async-commit-without-final-sync",
          "transactional-api-without-id",
          "transactional-id-without-transactions");

  /** The analysis misses the copy in these fixtures, whether or not the original is accepted. */
  private static final Set<String> KNOWN_MISSES =
      Set.of(
          // The search blames only the first of two branches that lead to the same work.
          "loop-workers-report-highest-offset",
          "tx-per-record-rewind-without-break",
          "variable-holds-one-of-two-functions",
          // The copy is a second poll of the same consumer.
          "loop-commit-timeout-ends-the-poll",
          "poll-in-retrying-helper");

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  private Path folder;

  private final List<String> complaints = new ArrayList<>();
  private int acceptedAlone;
  private int repeated;

  @Test
  @Tag("sweep")
  void aFewFixturesHideNothing() throws Exception {
    sweep(1, 24);
  }

  @Test
  @Tag("slow")
  void manyFixturesHideNothing() throws Exception {
    sweep(Long.getLong("acceptance.seed", 2), Integer.getInteger("acceptance.count", 500));
  }

  private void sweep(long seed, int count) throws Exception {
    // A fixture draws its own numbers, so that a new one does not change the trials of the others.
    List<Path> sample =
        fixtures().stream()
            .sorted(Comparator.comparingLong(each -> random(seed, each).nextLong()))
            .limit(count)
            .toList();
    for (Path fixture : sample) {
      Path name = Repository.root().relativize(fixture);
      Copy copy = new Copy(fixture, folder.resolve(name));
      if (copy.canSuppressEach()) {
        List<Finding> places = new ArrayList<>(copy.original().unfolded());
        Collections.shuffle(places, random(seed, fixture));
        acceptOne(copy, places);
        if (!KNOWN_MISSES.contains(fixture.getFileName().toString())) {
          acceptAllAndRepeatOne(copy, places);
        }
      }
    }
    assertThat(complaints)
        .as("%d places accepted alone, %d repeated", acceptedAlone, repeated)
        .isEmpty();
    assertThat(acceptedAlone).isPositive();
    assertThat(repeated).isPositive();
  }

  private void acceptOne(Copy copy, List<Finding> places) throws Exception {
    if (places.size() < 2) {
      return;
    }
    acceptedAlone++;
    List<String> others = described(places.subList(1, places.size()));
    for (Copy.Way way : Copy.Way.values()) {
      List<String> open = described(copy.check(way, places.subList(0, 1), List.of()).unfolded());
      if (!open.equals(others)) {
        complain(copy, way, places.get(0), "leaves " + open + " instead of " + others);
      }
    }
  }

  private void acceptAllAndRepeatOne(Copy copy, List<Finding> places) throws Exception {
    for (Finding place : places) {
      List<Insertion> repetition = Insertion.repeating(place, copy.textOf(place));
      if (!repetition.isEmpty() && isOwnMistake(place, copy.original())) {
        repeated++;
        for (Copy.Way way : Copy.Way.values()) {
          LintResult result = copy.check(way, places, repetition);
          // A branch can also put the original in doubt, which is no matter of acceptance.
          boolean originalStays =
              Stream.concat(
                          result.known().all(),
                          result.suppressed().stream().map(SuppressedFinding::finding))
                      .filter(each -> isLike(each, place))
                      .count()
                  >= places.stream().filter(each -> isLike(each, place)).count();
          if (originalStays && !result.hasFindingsAtLeast(place.severity())) {
            complain(copy, way, place, "hides its copy");
          }
        }
        return;
      }
    }
  }

  /**
   * A second line that sets the same key of a client, or fills the same buffer, is no second
   * mistake.
   */
  private static boolean isOwnMistake(Finding place, LintResult result) {
    return !Set.of("", "buffer", "queue").contains(result.mistakes().kindOf(place))
        && !ONCE_PER_CLIENT.contains(place.rule());
  }

  private static boolean isLike(Finding one, Finding other) {
    return one.rule().equals(other.rule()) && one.severity() == other.severity();
  }

  private void complain(Copy copy, Copy.Way way, Finding place, String what) {
    complaints.add(
        "%s/%s: %s of %s %s"
            .formatted(copy.original().root(), place.site(), way, place.rule(), what));
  }

  /** A comment moves lines, and which of two identical findings is new cannot be told. */
  private static List<String> described(List<Finding> findings) {
    return findings.stream()
        .map(each -> each.site().file() + " " + each.severity() + " " + each.rule())
        .sorted()
        .toList();
  }

  private static Random random(long seed, Path fixture) {
    return new Random((fixture.getFileName() + "/" + seed).hashCode() * 0x9E3779B97F4A7C15L);
  }

  private static List<Path> fixtures() throws IOException {
    try (Stream<Path> folders = Files.walk(Repository.ruleFixtures(), 3)) {
      return Stream.concat(
              folders.filter(each -> each.getParent().endsWith("fires")).sorted(),
              Repository.deliveryCases().values().stream())
          .toList();
    }
  }
}
