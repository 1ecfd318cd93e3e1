package dev.eoslint.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.eoslint.analyzer.lint.Linter;
import dev.eoslint.rules.BuiltInRules;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.Map;

/** One call of the {@code eoslint} command, without the seconds that a new process takes. */
public record InProcess(int exitCode, String out, String err) {

  private static final Linter LINTER = new Linter(BuiltInRules.ruleSet());

  public static InProcess run(Path folder, String... arguments) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    ByteArrayOutputStream err = new ByteArrayOutputStream();
    Surroundings surroundings =
        new Surroundings(
            InputStream.nullInputStream(), out, err, Map.of(), folder.toAbsolutePath(), false);
    int exitCode = new CommandRun(surroundings).exitCode(() -> LINTER, arguments);
    return new InProcess(exitCode, out.toString(UTF_8), err.toString(UTF_8));
  }
}
