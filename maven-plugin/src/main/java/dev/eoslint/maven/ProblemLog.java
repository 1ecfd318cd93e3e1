package dev.eoslint.maven;

import org.apache.maven.plugin.logging.Log;

/**
 * Logs warnings and errors so that each gets one node in IntelliJ IDEA's tree of a Maven run. A
 * problem is a headline and any lines of detail, separated by {@code \n}.
 *
 * <p>The IDE's {@code MessageNotifier} joins adjacent warning lines into one node. Its {@code
 * BuildErrorNotification} makes a node of each error line with {@code .java:} or {@code .kt:},
 * takes all text before that for the path, and ignores other error lines.
 */
record ProblemLog(Log log) {

  /** Lines up the details of an error with its headline, which follows the level. */
  private static final String INDENT = " ".repeat("[ERROR] ".length());

  void warn(String problem) {
    log.info("");
    problem.lines().forEach(log::warn);
  }

  /**
   * Logs an error with one call, as Maven's compiler does. Its details then have no level, so a
   * file that they mention does not become an error of its own.
   */
  void error(String problem) {
    log.info("");
    log.error(problem.replace("\n", System.lineSeparator() + INDENT));
  }

  /** Logs an error that gets a node only as a warning, unless {@code -q} would hide it then. */
  void errorAsWarning(String problem) {
    if (log.isWarnEnabled()) {
      warn(problem);
    } else {
      error(problem);
    }
  }

  /** Returns whether the IDE would take the {@code file} from an error's headline, and no other. */
  static boolean locates(String headline, String file) {
    int java = headline.indexOf(".java:");
    int kotlin = headline.indexOf(".kt:");
    boolean oneLanguage = (java < 0) != (kotlin < 0);
    return oneLanguage
        && headline.substring(0, headline.indexOf(':', Math.max(java, kotlin))).equals(file);
  }
}
