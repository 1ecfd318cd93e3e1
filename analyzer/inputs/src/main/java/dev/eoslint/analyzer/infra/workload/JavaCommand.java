package dev.eoslint.analyzer.infra.workload;

import dev.eoslint.analyzer.knowledge.library.ApiTables;
import dev.eoslint.analyzer.knowledge.names.Folders;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Reads the words of a command line in order, and tells where the options of the JVM end. In {@code
 * java -cp lib shop.Main -Dx=1}, the {@code -D} is an argument of the program and sets no property.
 *
 * <p>Source: the synopsis in the manual of the {@code java} command.
 */
public final class JavaCommand {
  /** The variables with options that the JVM reads itself, before its command line. */
  public static final List<String> OPTIONS_OF_JVM =
      List.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS");

  /** The one that it reads after its command line. */
  public static final String LAST_OPTIONS = "_JAVA_OPTIONS";

  /** Those that Java ignores. Start scripts and base images pass them on by convention. */
  public static final List<String> OPTIONS_OF_SCRIPTS =
      List.of("JAVA_OPTS", "JAVA_OPTIONS", "JVM_OPTS", "JAVA_OPTS_APPEND", "CATALINA_OPTS");

  /** The options that take the next word as their value. */
  private static final Set<String> WITH_VALUE = ApiTables.names("java-options-with-value");

  private static final Set<String> NAME_THE_PROGRAM = Set.of("-jar", "-m", "--module");
  private static final Pattern PROGRAM =
      Pattern.compile("(?:\\w++[./])*+[A-Z][\\w$]*+|[^-@].*\\.(?:jar|war|java)");

  private enum Part {
    OTHER_COMMAND,
    OPTIONS,
    OPTIONS_AFTER_JAR,
    ARGUMENTS
  }

  private Part part = Part.OTHER_COMMAND;
  private String previous = "";

  /**
   * Returns whether the options in one of the {@link #OPTIONS_OF_SCRIPTS} get to the JVM. A command
   * that starts Java itself must name the variable before the main class or jar.
   */
  public static boolean passesOn(String variable, List<String> words) {
    Pattern reference = Pattern.compile("\\$[{(]?" + variable + "\\b");
    JavaCommand command = new JavaCommand();
    boolean startsJava = false;
    for (String word : words) {
      command.read(word);
      if (!command.hasProgram() && reference.matcher(word).find()) {
        return true;
      }
      startsJava |= Folders.name(word).equals("java");
    }
    return !startsJava;
  }

  /** Takes the next word, without its quotes. */
  public void read(String word) {
    if (Folders.name(word).equals("java") && !WITH_VALUE.contains(previous)) {
      part = Part.OPTIONS;
    } else if ((word.equals("-jar") && part != Part.ARGUMENTS)
        || (NAME_THE_PROGRAM.contains(word) && part == Part.OPTIONS)) {
      part = Part.OPTIONS_AFTER_JAR;
    } else if (!WITH_VALUE.contains(previous) && isProgram(word)) {
      part = Part.ARGUMENTS;
    }
    previous = word;
  }

  /** A variable such as {@code $JAVA_OPTS} may hold options, unless it stands for the jar. */
  private boolean isProgram(String word) {
    return switch (part) {
      case OPTIONS -> PROGRAM.matcher(word).matches();
      case OPTIONS_AFTER_JAR -> !word.startsWith("-") && !word.contains("OPT");
      case OTHER_COMMAND, ARGUMENTS -> false;
    };
  }

  /** Says that a shell starts another command here. */
  void end() {
    part = Part.OTHER_COMMAND;
  }

  /** Returns whether the main class or jar was read, so that further words go to the program. */
  public boolean hasProgram() {
    return part == Part.ARGUMENTS;
  }
}
