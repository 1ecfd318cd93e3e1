package dev.eoslint.cli;

import dev.eoslint.analyzer.lint.Linter;
import dev.eoslint.analyzer.lint.SettingsSchema;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.Supplier;

/** Prints the JSON Schema of the settings file. */
record SchemaCommand(Supplier<Linter> linter, Surroundings surroundings) implements Command {

  @Override
  public Usage usage() {
    return new Usage(
        "settings-schema",
        "[-h]",
        List.of("Prints the JSON Schema of the settings file, for editors."),
        List.of(new Usage.OptionSection("Options", List.of(Usage.HELP))));
  }

  @Override
  public ExitCode run(Arguments arguments) throws UsageException, IOException {
    arguments.requireParameters();
    surroundings
        .out()
        .write(SettingsSchema.of(linter.get().catalogue()).getBytes(StandardCharsets.UTF_8));
    return ExitCode.CLEAN;
  }
}
