package dev.eoslint.maven;

import dev.eoslint.analyzer.lint.FailingLevel;
import dev.eoslint.analyzer.lint.Gate;
import dev.eoslint.analyzer.lint.LintResult;
import java.io.Serializable;
import java.util.Optional;

/** The options of the gate in which the modules of a build may differ. */
record ModuleOptions(
    Optional<FailingLevel> failOn, Optional<Boolean> failOnGaps, Optional<Boolean> failOnIncomplete)
    implements Serializable {

  /** Returns a result that is judged with these options in place of those of the settings file. */
  LintResult over(LintResult result) {
    return result.withGate(this::over);
  }

  private Gate over(Gate inFile) {
    Gate gate = failOn.map(inFile::withFailOn).orElse(inFile);
    gate = failOnGaps.map(gate::withFailOnGaps).orElse(gate);
    return failOnIncomplete.map(gate::withFailOnIncomplete).orElse(gate);
  }
}
