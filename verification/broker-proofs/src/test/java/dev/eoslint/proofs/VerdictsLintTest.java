package dev.eoslint.proofs;

import dev.eoslint.analyzer.lint.LintSettings;
import dev.eoslint.proofs.programs.verdicts.Steps;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The poll loops that {@link VerdictsTest} crashes get the verdicts that it proves. */
final class VerdictsLintTest {

  private static Stream<Class<?>> programs() {
    return VerdictsTest.VERDICTS.entrySet().stream()
        .sorted(Map.Entry.comparingByValue())
        .map(Map.Entry::getKey);
  }

  @ParameterizedTest
  @MethodSource("programs")
  void theLoopGetsItsVerdict(Class<?> program, @TempDir Path project) throws IOException {
    for (Class<?> type : List.of(program, Steps.class)) {
      Path copy = project.resolve("src/main/java/" + type.getName().replace('.', '/') + ".java");
      Files.createDirectories(copy.resolveSibling(""));
      Files.copy(Repository.sourceOf(type), copy);
    }

    Linting.confirmVerdict(
        Linting.lint(project, LintSettings.defaults()), VerdictsTest.VERDICTS.get(program));
  }
}
