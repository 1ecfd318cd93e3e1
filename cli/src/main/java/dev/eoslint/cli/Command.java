package dev.eoslint.cli;

import dev.eoslint.analyzer.check.CheckException;
import dev.eoslint.analyzer.lint.SettingsException;
import java.io.IOException;
import java.util.concurrent.ExecutionException;

/** One of the commands of {@code eoslint}. */
sealed interface Command
    permits BaselineCommand,
        CheckCommand,
        ExplainCommand,
        FixCommand,
        InboxCommand,
        LspCommand,
        MapCommand,
        RulesCommand,
        SchemaCommand,
        WhyCommand {

  /** Returns how it is called and what it takes. */
  Usage usage();

  /**
   * Does its work.
   *
   * @throws UsageException when an argument has a value that makes no sense
   * @throws SettingsException when the settings file is wrong
   * @throws CheckException when the baseline or the merge base is unusable
   * @throws IOException when the output cannot be written
   * @throws ExecutionException with one of the above, or a fault, from another thread
   */
  ExitCode run(Arguments arguments)
      throws UsageException, SettingsException, CheckException, IOException, ExecutionException;
}
