package dev.eoslint.proofs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.analyzer.check.CheckException;
import dev.eoslint.analyzer.fixer.FixOutcome;
import dev.eoslint.analyzer.fixer.Fixer;
import dev.eoslint.analyzer.lint.Linter;
import dev.eoslint.analyzer.source.Progress;
import dev.eoslint.rules.BuiltInRules;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import javax.tools.ToolProvider;

/** A wrong program after the safe fixes of {@code eoslint fix}. */
final class FixedProgram {

  private FixedProgram() {}

  /**
   * Fixes and compiles a copy of a program that relays records, and returns its start.
   *
   * @param project an empty folder
   */
  static Run relaying(Class<?> wrong, Path project) throws IOException, CheckException {
    Path source = project.resolve("Fixed.java");
    // Under its own name, the class of this build would be loaded instead.
    Files.writeString(
        source,
        Files.readString(Repository.sourceOf(wrong)).replace(wrong.getSimpleName(), "Fixed"));

    FixOutcome outcome =
        new Fixer(
                new Linter(BuiltInRules.ruleSet()),
                Proof.request(project),
                new Fixer.Options(false, true, file -> true))
            .fix(Progress.NONE);
    assertThat(outcome.fixed()).hasSize(1);
    assertThat(outcome.remaining().findings()).isEmpty();

    ByteArrayOutputStream messages = new ByteArrayOutputStream();
    int status =
        ToolProvider.getSystemJavaCompiler()
            .run(
                null,
                messages,
                messages,
                "-proc:none",
                "-cp",
                System.getProperty("java.class.path"),
                "-d",
                project.toString(),
                source.toString());
    assertThat(status).as(messages.toString(StandardCharsets.UTF_8)).isZero();

    URL[] classes = {project.toUri().toURL()};
    return Run.relaying(
        (brokers, group) ->
            new IsolatedProgram(
                wrong.getPackageName() + ".Fixed",
                new URLClassLoader(classes, wrong.getClassLoader()),
                brokers,
                group),
        program -> program::relay);
  }
}
