package dev.eoslint.maven;

import dev.eoslint.analyzer.lint.LintSettings;
import dev.eoslint.reports.cache.Transcript;
import java.io.Serializable;

/** The settings that the goal needs before it can look for an earlier result. */
record GoalSettings(boolean readLibraries) implements Serializable {

  static GoalSettings of(LintSettings settings) {
    return new GoalSettings(settings.libraries().read());
  }

  static GoalSettings of(Transcript stored) {
    return new GoalSettings(Boolean.parseBoolean(stored.text("readLibraries").orElseThrow()));
  }

  Transcript toTranscript() {
    Transcript stored = new Transcript();
    stored.add("readLibraries", Boolean.toString(readLibraries));
    return stored;
  }
}
