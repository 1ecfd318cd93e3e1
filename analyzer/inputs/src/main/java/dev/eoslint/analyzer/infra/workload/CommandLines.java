package dev.eoslint.analyzer.infra.workload;

import dev.eoslint.analyzer.config.ShellQuotes;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds properties and variables that command lines set. */
public final class CommandLines {

  private static final String UNQUOTED = "\\$\\([^()]*+\\)|`[^`]*+`|[^\\s;&|]";
  private static final Pattern VALUE =
      Pattern.compile("(?:\"[^\"]*+\"|'[^']*+'|" + UNQUOTED + ")*+");

  /** Options within one pair of quotes are split later, at their spaces. */
  private static final Pattern VALUE_IN_QUOTES = Pattern.compile("(?:" + UNQUOTED + ")*+");

  private static final Pattern PROPERTY =
      Pattern.compile("(?<![\\w.\\[\\]-])(?:--|-D)([A-Za-z][\\w.\\[\\]-]*+)=");
  private static final Pattern VARIABLE = Pattern.compile("(?<![^\\s;&|(])([A-Z_][A-Z0-9_]*+)=");

  private static final String QUOTED = "\"((?:[^\"\\\\]++|\\\\(?s:.))*+)\"?|'([^']*+)'?";
  private static final Pattern QUOTES = Pattern.compile(QUOTED);
  private static final Pattern ARGUMENT = Pattern.compile("(?:" + QUOTED + "|[^\\s\"'])++");

  private static final Pattern TOKEN =
      Pattern.compile("(?:=\"[^\"]*+\"|='[^']*+'|\\$\\([^()]*+\\)|[^\\s;&|\"'])++|[;&|]");

  private static final Pattern SCRIPT_OPTION = Pattern.compile("-[elux]*+c");

  private CommandLines() {}

  /**
   * Something that a command line sets.
   *
   * @param name a variable, or a property of Java or Spring
   * @param word its value as it is written, after the quote that is open where it starts
   * @param isJvmOption whether it is set with {@code -D}
   */
  record Assignment(String name, String word, boolean isJvmOption) {

    /** Returns the value without quotes, with references as they are written. */
    String value() {
      return unquoted(word);
    }
  }

  /** Returns what a command line sets, variables before properties. */
  static List<Assignment> assignments(String commandLine) {
    return Stream.of(VARIABLE, PROPERTY)
        .flatMap(names -> assignments(commandLine, names).stream())
        .toList();
  }

  private static List<Assignment> assignments(String commandLine, Pattern names) {
    List<Assignment> found = new ArrayList<>();
    ShellQuotes quotes = new ShellQuotes();
    int end = 0;
    for (Matcher name = names.matcher(commandLine); name.find(end); ) {
      quotes.read(commandLine.substring(end, name.end()));
      Matcher value = (quotes.open().isEmpty() ? VALUE : VALUE_IN_QUOTES).matcher(commandLine);
      end = value.region(name.end(), commandLine.length()).lookingAt() ? value.end() : name.end();
      String written = commandLine.substring(name.end(), end);
      found.add(
          new Assignment(name.group(1), quotes.open() + written, name.group().startsWith("-D")));
      quotes.read(written);
    }
    return found;
  }

  /** Returns the arguments that Compose makes of a command in one string. It expands nothing. */
  public static List<String> arguments(String commandLine) {
    return ARGUMENT.matcher(commandLine).results().map(word -> unquoted(word.group())).toList();
  }

  /**
   * Returns whether an argument is a script, as the one after {@code sh -c} is. Only a shell can
   * run several words that are passed as one, so the entry point need not be known.
   */
  static boolean isScript(String argument) {
    return !argument.startsWith("-") && argument.chars().anyMatch(Character::isWhitespace);
  }

  /** Returns the next part of a command line without each {@code -D} that goes to the program. */
  static String withoutIdleOptions(String part, JavaCommand command) {
    return TOKEN
        .matcher(part)
        .replaceAll(token -> {
          String word = token.group();
          if (";&|".contains(word)) {
            command.end();
          } else {
            command.read(word);
          }
          return command.hasProgram() && word.startsWith("-D")
              ? ""
              : Matcher.quoteReplacement(word);
        });
  }

  /** Returns the words of a part of a command line, without their quotes. */
  static Stream<String> words(String part) {
    return TOKEN.matcher(part).results().map(MatchResult::group);
  }

  /** Returns whether the argument after this one is the script of a shell. */
  public static boolean announcesScript(String argument) {
    return SCRIPT_OPTION.matcher(argument).matches();
  }

  /**
   * Returns whether a script of {@code sh -c} uses an argument that follows it. The first is its
   * {@code $0}, which {@code $@} leaves out.
   */
  public static boolean usesParameter(String script, int index) {
    return Pattern.compile("\\$\\{?(?:" + index + (index == 0 ? ")" : "|[@*])"))
        .matcher(script)
        .find();
  }

  private static String unquoted(String word) {
    return QUOTES
        .matcher(word)
        .replaceAll(quoted ->
            Matcher.quoteReplacement(
                quoted.group(1) == null ? quoted.group(2) : quoted.group(1).replace("\\\"", "\"")));
  }
}
