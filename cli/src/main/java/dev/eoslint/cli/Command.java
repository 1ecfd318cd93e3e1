package dev.eoslint.cli;

import dev.eoslint.analyzer.lint.SettingsException;
import java.io.IOException;

/** One of the commands of {@code eoslint}. */
sealed interface Command permits CheckCommand, ExplainCommand, RulesCommand {

  /** Returns how it is called and what it takes. */
  Usage usage();

  /**
   * Does its work.
   *
   * @throws UsageException when an argument has a value that makes no sense
   * @throws SettingsException when the settings file is wrong
   * @throws IOException when the output cannot be written
   */
  ExitCode run(Arguments arguments) throws UsageException, SettingsException, IOException;
}
