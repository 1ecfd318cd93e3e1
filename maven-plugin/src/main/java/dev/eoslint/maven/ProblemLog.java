package dev.eoslint.maven;

import dev.eoslint.reports.FixCode;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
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

  /** Matches the line feed before the first line of a fix's code. */
  private static final Pattern BEFORE_CODE = Pattern.compile("\n(?=" + FixCode.INDENT + "\\S)");

  /** Logs a warning. The code of its fix gets no level in front, so that it can be pasted. */
  void warn(String problem) {
    log.info("");
    String[] proseAndCode = BEFORE_CODE.split(problem, 2);
    int last = proseAndCode.length > 1 ? proseAndCode[0].lastIndexOf('\n') + 1 : problem.length();
    problem.substring(0, last).lines().forEach(log::warn);
    if (last < problem.length()) {
      log.warn(aligned(problem.substring(last), "[WARNING] "));
    }
  }

  /**
   * Logs an error with one call, as Maven's compiler does. Its details then have no level, so a
   * file that they mention does not become an error of its own.
   */
  void error(String problem) {
    log.info("");
    log.error(aligned(problem, "[ERROR] "));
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

  /** Lines up the later lines of one call with the first, which follows the level. */
  private static String aligned(String text, String level) {
    return text.lines()
        .collect(Collectors.joining(System.lineSeparator() + " ".repeat(level.length())));
  }
}
