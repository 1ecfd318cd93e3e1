package dev.eoslint.analyzer.analysis;

import dev.eoslint.analyzer.config.Assignment;
import dev.eoslint.analyzer.config.placeholder.InstanceUniqueNames;
import dev.eoslint.analyzer.knowledge.names.Words;
import dev.eoslint.analyzer.model.MainSetting;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A value that a file may give a main setting.
 *
 * @param name the name on the way that it sets; empty for Kafka's own key
 */
record OutsideValue(MainSetting setting, Assignment assignment, Optional<FeedingName> name) {
  /** The part of a name from which on a framework takes it. */
  private static final Pattern FRAMEWORK_KEY =
      Pattern.compile("(?i)(?<![^.])(?:spring|mp|quarkus|micronaut)[._].*");

  private static final Pattern OF_DATABASE =
      Pattern.compile(
          "(?i)(?!.*kafka)(?:.*[._-])?(?:db|jdbc|data-?(?:source|base)|\\w*sql\\w*|postgres|hibernate)[._-].*");

  private static final Pattern LEVEL_OF_DATABASE =
      Pattern.compile("(?i).*(?:serializable|repeatable|snapshot|read ).*|\\d");

  /** Nothing, or a structure as in a schema, which is no expression of a template. */
  private static final Pattern NO_VALUE = Pattern.compile("|null|~|\\[.*|\\{(?!\\{).*");

  private static final Pattern EXPRESSION =
      Pattern.compile("\\$\\{[^}]*+|\\$\\([^)]*+|\\$\\w++|\\{\\{[^}]*+|%[Hi]\\b");

  /** The expressions that neither Kubernetes, a template nor the application expands. */
  private static final Pattern ONLY_FOR_SHELL = Pattern.compile("\\$(?:\\w|\\((?:[a-z]|HOSTNAME))");

  /**
   * A name in an expression, other than an input of Terraform or of a chart, which replicas share.
   */
  private static final Pattern OPERAND =
      Pattern.compile("(?<![\\w.])(?!var\\.|local\\.)[A-Za-z][\\w.-]*+");

  private static final Pattern UNIQUE_OPERAND =
      Pattern.compile("random\\.\\w++|RANDOM|uuidgen|[Hi]");

  /** Returns those of an assignment to one of Kafka's keys, in any spelling. */
  static Stream<OutsideValue> ofKey(Assignment assignment) {
    String name = assignment.name();
    String parent = name.substring(0, Math.max(name.lastIndexOf('.'), 0));
    return MainSetting.namedIn(name)
        .filter(setting -> MainSetting.namedIn(parent).noneMatch(setting::equals))
        .map(setting -> new OutsideValue(setting, assignment, Optional.empty()))
        .filter(each -> !OF_DATABASE.matcher(name).matches())
        .filter(each ->
            each.setting != MainSetting.ISOLATION_LEVEL
                || !LEVEL_OF_DATABASE.matcher(assignment.value()).matches())
        .filter(each ->
            each.nameInApplication().isPresent()
                || !NO_VALUE.matcher(assignment.value()).matches());
  }

  /** Returns the end of its name under which an application takes it as it is, if there is one. */
  Optional<String> nameInApplication() {
    String written = assignment.name();
    return name.map(fed ->
            IntStream.range(0, written.length())
                .filter(start -> start == 0 || written.charAt(start - 1) == '.')
                .mapToObj(written::substring)
                .filter(end -> Words.joined(end).equals(Words.joined(fed.name())))
                .findFirst())
        .orElseGet(
            () -> FRAMEWORK_KEY.matcher(written).results().map(MatchResult::group).findFirst());
  }

  /** Returns whether its text shows that the main check would pass with it. */
  boolean isSafe() {
    return setting == MainSetting.TRANSACTIONAL_ID
        ? EXPRESSION
            .matcher(assignment.value())
            .results()
            .filter(expression ->
                assignment.readByShell() || !ONLY_FOR_SHELL.matcher(expression.group()).lookingAt())
            .flatMap(expression -> OPERAND.matcher(expression.group()).results())
            .map(MatchResult::group)
            .anyMatch(operand ->
                UNIQUE_OPERAND.matcher(operand).matches()
                    || InstanceUniqueNames.isInstanceUnique(operand))
        : isSafe(setting, assignment.value());
  }

  /** Returns whether a text is the value that a consumer's setting needs. */
  static boolean isSafe(MainSetting setting, String value) {
    return value
        .replace('-', '_')
        .equalsIgnoreCase(setting == MainSetting.AUTO_COMMIT ? "false" : "read_committed");
  }

  /** Returns whether {@code other} says the same, as far as this one's text shows its value. */
  boolean isRestatedBy(OutsideValue other) {
    String value = assignment.value();
    return setting == other.setting
        && (value.equalsIgnoreCase(other.assignment.value()) || !isLiteral(value));
  }

  private boolean isLiteral(String value) {
    return value.matches(
        setting == MainSetting.TRANSACTIONAL_ID
            ? "(?!var\\.|local\\.)[\\w.-]++"
            : "(?i)true|false|read[_-]\\w++");
  }
}
