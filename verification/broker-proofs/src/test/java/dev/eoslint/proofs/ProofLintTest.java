package dev.eoslint.proofs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.analyzer.check.CheckException;
import dev.eoslint.analyzer.fixer.FixOutcome;
import dev.eoslint.analyzer.fixer.Fixer;
import dev.eoslint.analyzer.lint.LintRequest;
import dev.eoslint.analyzer.lint.LintResult;
import dev.eoslint.analyzer.lint.LintSettings;
import dev.eoslint.analyzer.lint.RuleSetting;
import dev.eoslint.analyzer.rule.Confidence;
import dev.eoslint.analyzer.rule.Finding;
import dev.eoslint.analyzer.rule.Severity;
import dev.eoslint.analyzer.source.Progress;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** What eoslint says of the programs that the proofs of the rules run on a broker. */
final class ProofLintTest {

  private static final LintSettings EVERY_RULE = everyRule();

  @TempDir private Path project;

  /** A proof fails on the broker unless it has an observation, so none is missing here. */
  private static Stream<Named<Proof>> proofs() {
    return Observations.ofRepository().all().stream()
        .map(Observation::rule)
        .distinct()
        .map(rule -> Named.of(rule, Proof.declaredFor(rule)));
  }

  private static Stream<Named<Proof>> proofsOfAutomaticFixes() {
    return proofs().filter(proof -> Files.exists(fixedProgramOf(proof.getPayload())));
  }

  @ParameterizedTest
  @MethodSource("proofs")
  void theWrongProgramBreaksItsRule(Proof proof) throws IOException {
    assertThat(lint(proof.wrong(), "wrong").unfolded())
        .as("%s", proof.wrong())
        .extracting(Finding::rule)
        .hasSameElementsAs(
            Stream.concat(Stream.of(proof.rule()), proof.consequences().stream()).toList());
  }

  @ParameterizedTest
  @MethodSource("proofs")
  void theRepairedProgramBreaksNoRule(Proof proof) throws IOException {
    assertThat(lint(proof.repaired(), "repaired").findings())
        .as("%s", proof.repaired())
        .allMatch(finding -> finding.severity() == Severity.INFO)
        .extracting(Finding::rule)
        .containsExactlyElementsOf(proof.shared());
  }

  @ParameterizedTest
  @MethodSource("proofsOfAutomaticFixes")
  void theAutomaticFixYieldsTheFixedProgram(Proof proof) throws IOException, CheckException {
    Path source = project.resolve("Fixed.java");
    Files.writeString(source, Files.readString(proof.wrong().get(0)).replace("Wrong", "Fixed"));

    FixOutcome outcome =
        new Fixer(
                Linting.LINTER,
                new LintRequest(project, List.of(project), EVERY_RULE),
                new Fixer.Options(false, true, file -> true))
            .fix(Progress.NONE);

    assertThat(outcome.fixed()).hasSize(1);
    assertThat(outcome.remaining().findings()).isEmpty();
    assertThat(withoutClassComment(source)).isEqualTo(withoutClassComment(fixedProgramOf(proof)));
  }

  private static Path fixedProgramOf(Proof proof) {
    return proof.wrong().get(0).resolveSibling("Fixed.java");
  }

  private static String withoutClassComment(Path source) throws IOException {
    return Files.readString(source).replaceFirst("(?ms)^/\\*\\*.*?\\*/", "");
  }

  /**
   * Lints programs as the whole of an application, with the files that lie beside them and are no
   * programs, and with those of one of the folders there.
   */
  private LintResult lint(List<Path> programs, String folder) throws IOException {
    for (Path program : programs) {
      Path home = program.resolveSibling("");
      place(program, folder, programs.size() == 1 ? project : project.resolve(home.getFileName()));
    }
    return Linting.lint(project, EVERY_RULE);
  }

  private static void place(Path program, String folder, Path module) throws IOException {
    Path file =
        module
            .resolve(Path.of("src", "main", "java"))
            .resolve(Repository.classIn(program).replace('.', '/') + ".java");
    Files.createDirectories(file.resolveSibling(""));
    Files.copy(program, file);
    Path home = program.resolveSibling("");
    copyFiles(home, module);
    copyFiles(home.resolve(folder), module);
  }

  private static void copyFiles(Path folder, Path module) throws IOException {
    if (!Files.isDirectory(folder)) {
      return;
    }
    try (Stream<Path> files = Files.list(folder)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        if (!file.toString().endsWith(".java")) {
          Files.copy(file, module.resolve(file.getFileName()));
        }
      }
    }
  }

  private static LintSettings everyRule() {
    LintSettings settings =
        LintSettings.defaults()
            .withGate(gate -> gate.withFailOnUnchecked(false))
            .withStrict(true)
            .withMinimumConfidence(Confidence.LOW);
    for (String name : Linting.LINTER.catalogue().names()) {
      settings = settings.withRule(name, RuleSetting.ON);
    }
    return settings;
  }
}
