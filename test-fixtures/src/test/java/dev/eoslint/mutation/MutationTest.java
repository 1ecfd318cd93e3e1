package dev.eoslint.mutation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.analyzer.lint.LintResult;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.guarantee.Guarantee;
import dev.eoslint.analyzer.model.guarantee.PipelineVerdict;
import dev.eoslint.analyzer.rule.Finding;
import dev.eoslint.analyzer.rule.RelatedSite;
import dev.eoslint.analyzer.rule.Severity;
import dev.eoslint.fixtures.CompleteLinter;
import dev.eoslint.fixtures.FixtureResult;
import dev.eoslint.fixtures.Repository;
import dev.eoslint.fixtures.Sample;
import dev.eoslint.fixtures.StrongVerdicts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicContainer;
import org.junit.jupiter.api.DynamicNode;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/**
 * Right applications yield no warning, and each mistake that is made in one of them is found.
 *
 * <p>A finding counts when it is of the rule that the mutation names, in the file and on the line
 * that it names. Findings of other rules are allowed: one mistake can break several promises.
 */
@Execution(ExecutionMode.CONCURRENT)
final class MutationTest {

  private static final int FEWEST_APPLICATIONS = 10;
  private static final int FEWEST_MUTATIONS = 50;

  /**
   * The rules of mistakes that lose and duplicate nothing: an id only matters once instances share
   * it, and a producer that is fenced or awaits an answer throws instead of committing.
   */
  private static final Set<String> HARMLESS_TO_RECORDS =
      Set.of(
          "hardcoded-transactional-id",
          "random-transactional-id",
          "abort-on-fatal-error",
          "producer-reused-after-fatal-error",
          "commit-timeout-then-abort");

  /**
   * A call out of order throws as well, and these two come before any output or after the commit.
   */
  private static final Set<String> HARMLESS_MUTATIONS =
      Set.of("abort in finally", "leave the loop in a transaction");

  /** The mistakes that are not worth a failed build. No other may be met by an info. */
  private static final Set<String> ONLY_INFOS =
      Set.of(
          "claims-repaired: draw the transactional id of the bordereau",
          "claims-repaired: make the transactional id constant",
          "labels-repaired: draw the transactional ids of the pool",
          "ledger-repaired: draw the transactional id of the interest",
          "metering-repaired: draw the transactional id of tariffs",
          "metering-repaired: make the transactional id constant with one replica",
          "orders-repaired: draw the transactional id of the audit trail",
          "parcels-repaired: draw the instance",
          "parcels-repaired: draw the prefix",
          "parcels-repaired: make the prefix constant with one replica",
          "ticketing-repaired: draw the transactional id of the totals",
          "ticketing-repaired: make the transactional id constant with one replica");

  /** How many senders of a right application can return without their record being in Kafka. */
  private static final Map<String, Integer> SENDER_INFOS =
      Map.of("labels-repaired", 2, "ledger-repaired", 1, "metering-repaired", 1);

  private final CompleteLinter linter = new CompleteLinter();

  @TempDir private Path folder;

  @TestFactory
  @Tag("sweep")
  Stream<DynamicNode> applications() {
    return Catalogue.all().entrySet().stream()
        .map(entry -> DynamicContainer.dynamicContainer(entry.getKey(), tests(entry)));
  }

  @Test
  void manyMistakesAreMade() {
    Map<String, List<Mutation>> all = Catalogue.all();

    assertThat(all).hasSizeGreaterThanOrEqualTo(FEWEST_APPLICATIONS);
    assertThat(all.values().stream().flatMap(List::stream))
        .hasSizeGreaterThanOrEqualTo(FEWEST_MUTATIONS);
  }

  @Test
  void mutationsOfAnApplicationHaveDifferentNames() {
    assertThat(Catalogue.all())
        .isNotEmpty()
        .allSatisfy((application, mutations) ->
            assertThat(mutations).extracting(Mutation::name).isNotEmpty().doesNotHaveDuplicates());
  }

  @Test
  void rulesAreKnown() {
    assertThat(Catalogue.all().values().stream().flatMap(List::stream))
        .extracting(Mutation::rule)
        .isNotEmpty()
        .isSubsetOf(linter.catalogue().names());
  }

  @Test
  void knownMissesAreMutations() {
    assertThat(
            Catalogue.all().entrySet().stream()
                .flatMap(entry ->
                    entry.getValue().stream()
                        .flatMap(
                            mutation -> KnownMisses.reason(entry.getKey(), mutation).stream())))
        .hasSize(KnownMisses.count());
  }

  private Stream<DynamicNode> tests(Map.Entry<String, List<Mutation>> entry) {
    String application = entry.getKey();
    return Stream.concat(
        Stream.of(DynamicTest.dynamicTest("unchanged", () -> assertSilent(application))),
        entry.getValue().stream()
            .filter(mutation -> Sample.CURRENT.takesOneIn(6, application + ": " + mutation.name()))
            .map(mutation -> test(application, mutation)));
  }

  private DynamicTest test(String application, Mutation mutation) {
    return KnownMisses.reason(application, mutation)
        .map(reason ->
            DynamicTest.dynamicTest(
                mutation.name() + " (known miss)", () -> assertMissed(application, mutation)))
        .orElseGet(() ->
            DynamicTest.dynamicTest(mutation.name(), () -> assertFound(application, mutation)));
  }

  private void assertSilent(String application) {
    FixtureResult result = linter.unchanged(Repository.applications().resolve(application));

    assertThat(result.failures()).isEmpty();
    assertThat(result.findings())
        .as(describe(result.findings()))
        .hasSize(SENDER_INFOS.getOrDefault(application, 0))
        .allMatch(each -> each.rule().equals("unchecked-send") && each.severity() == Severity.INFO);
  }

  private void assertFound(String application, Mutation mutation) throws IOException {
    MutatedApplication mutated = mutate(application, mutation);
    LintResult result = lint(mutated);

    assertThat(result.findings())
        .as(
            "'%s' makes %s speak of %s in %s; found: %s",
            mutation.name(),
            mutation.rule(),
            mutation.line(),
            mutation.file(),
            describe(result.findings()))
        .anyMatch(finding -> mutated.isFoundBy(finding, mutation));
    boolean warns =
        result.findings().stream()
            .anyMatch(finding ->
                mutated.isFoundBy(finding, mutation) && finding.severity() != Severity.INFO);
    assertThat(warns)
        .as("'%s: %s' is a warning or error", application, mutation.name())
        .isNotEqualTo(ONLY_INFOS.contains(application + ": " + mutation.name()));
    assertVerdictFalls(mutation, result);
  }

  /** Once it is found, it is no known miss any more. */
  private void assertMissed(String application, Mutation mutation) throws IOException {
    MutatedApplication mutated = mutate(application, mutation);

    LintResult result = lint(mutated);
    assertThat(result.findings()).noneMatch(finding -> mutated.isFoundBy(finding, mutation));
    assertVerdictFalls(mutation, result);
  }

  /** Pipelines can share the code of a finding, so one of those that cover it has to fall. */
  private static void assertVerdictFalls(Mutation mutation, LintResult result) {
    assertThat(StrongVerdicts.contradictions(result)).isEmpty();
    if (HARMLESS_TO_RECORDS.contains(mutation.rule())
        || HARMLESS_MUTATIONS.contains(mutation.name())) {
      return;
    }
    List<PipelineVerdict> all = result.guarantees().map().pipelines();
    List<Site> places =
        result.findings().stream()
            .filter(finding -> finding.rule().equals(mutation.rule()))
            .flatMap(finding ->
                Stream.concat(
                    Stream.of(finding.site()), finding.related().stream().map(RelatedSite::site)))
            .toList();
    assertThat(all)
        .filteredOn(pipeline -> places.isEmpty() || places.stream().anyMatch(pipeline::covers))
        .extracting(pipeline -> pipeline.verdict().guarantee())
        .as("the verdicts after '%s'", mutation.name())
        .anyMatch(guarantee -> !guarantee.satisfies(Guarantee.EFFECTIVELY_ONCE));
  }

  private MutatedApplication mutate(String application, Mutation mutation) throws IOException {
    MutatedApplication copy = copy(application);
    copy.mutate(mutation);
    return copy;
  }

  private MutatedApplication copy(String application) throws IOException {
    return MutatedApplication.copy(
        Repository.applications().resolve(application),
        Files.createTempDirectory(folder, "mutated").resolve(application));
  }

  private LintResult lint(MutatedApplication application) {
    LintResult result = linter.lint(application.folder());
    assertThat(result.incomplete()).as("%s", result.notices()).isFalse();
    return result;
  }

  private static String describe(List<Finding> findings) {
    return findings.stream()
        .map(finding -> "%s [%s] %s".formatted(finding.site(), finding.rule(), finding.message()))
        .toList()
        .toString();
  }
}
