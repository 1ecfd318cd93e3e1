package dev.eoslint.libraries;

import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.analyzer.lint.LibrarySettings;
import dev.eoslint.analyzer.lint.LintResult;
import dev.eoslint.fixtures.Repository;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A library gives the same findings and verdicts as a jar that it gives as sources in the tree. */
final class LibraryParityTest {
  private static final Path FIXTURES = Repository.root().resolve("test-fixtures");

  @TempDir private Path folder;

  @ParameterizedTest
  @ValueSource(strings = {"ledger", "ledger-repaired"})
  void aModuleAsAJar(String application) throws IOException {
    Path fixture = Repository.applications().resolve(application);

    assertSameAsJar(fixture, SplitProject.atModule(fixture, "transactional-publisher"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "delivery/overlooked-wiring/generic-base-listener-has-its-own-bean",
        "delivery/overlooked-wiring/loop-behind-factory-missing-from-map",
        "delivery/unconfirmed-send/send-behind-map-of-beans",
        "delivery/repeated-effect/sixth-handler-in-a-list-increments",
        "delivery/transaction-protocol/wakeup-caught-outside-transaction",
        "rules/pipeline-reads-uncommitted/silent/spring-property-source"
      })
  void theClassesBelowTheEntryPointsAsAJar(String name) throws IOException {
    Path fixture = FIXTURES.resolve(name);

    assertSameAsJar(fixture, SplitProject.belowEntryPoints(fixture));
  }

  @ParameterizedTest
  @CsvSource({"starter, at-most-once", "fixed/starter, exactly-once"})
  void aStarterAsAJar(String version, String verdict) throws IOException {
    Path organization = FIXTURES.resolve("organization");
    Map<String, String> files = new TreeMap<>();
    for (String sources : List.of("dispatch/src", "starter/src", version + "/src")) {
      SplitProject.filesOf(organization.resolve(sources))
          .forEach((path, text) -> files.put(sources.replace("fixed/", "") + "/" + path, text));
    }
    files.put("settings.gradle", "include 'dispatch', 'starter'");
    files.put("dispatch/build.gradle", "dependencies { implementation project(':starter') }");
    Path tree = new SplitProject(files, Map.of()).writeTo(folder.resolve("tree"));

    assertThat(Outcome.of(Outcome.lint(tree, LibrarySettings.DEFAULT)).verdicts())
        .containsExactly("Dispatcher.dispatch " + verdict);
    assertSameAsJar(tree, SplitProject.atModule(tree, "starter"));
  }

  private void assertSameAsJar(Path fixture, SplitProject split) throws IOException {
    Outcome expected = Outcome.of(Outcome.lint(fixture, LibrarySettings.DEFAULT));
    Path application = split.writeTo(folder.resolve("application"));
    assertThat(Outcome.of(Outcome.lint(application, LibrarySettings.DEFAULT)))
        .as("without the library")
        .isNotEqualTo(expected);

    for (boolean withSources : List.of(true, false)) {
      Path jar =
          Packaging.jar(folder.resolve(withSources + "/lib.jar"), split.library(), withSources);
      LintResult result = Outcome.lint(application, Outcome.with(jar));

      assertThat(Outcome.of(result)).as("with sources: " + withSources).isEqualTo(expected);
      assertThat(result.findings()).allMatch(finding -> finding.site().library().isEmpty());
    }
  }
}
