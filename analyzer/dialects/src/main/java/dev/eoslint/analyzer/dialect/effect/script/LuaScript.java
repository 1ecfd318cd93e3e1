package dev.eoslint.analyzer.dialect.effect.script;

import dev.eoslint.analyzer.dialect.spi.TextParser;
import dev.eoslint.analyzer.knowledge.library.ApiTables;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds a command in a Lua script that adds something each time, with no check that could stop it.
 */
@TextParser
final class LuaScript {
  private static final Set<String> ADDING = ApiTables.names("redis-adding-commands");
  private static final Set<String> RESETTING = Set.of("DEL", "UNLINK", "LREM");
  private static final Set<String> WITHOUT_MARK = ApiTables.names("redis-commands-without-mark");

  private static final Pattern TEXT_OR_COMMENT =
      Pattern.compile("('[^'\\n]*+'|\"[^\"\\n]*+\")|--\\[(=*+)\\[(?s:.*?)(?:\\]\\2\\]|\\z)|--.*+");

  /**
   * The first group shows that the answer is used. The second is the name, if it is written out.
   */
  private static final Pattern COMMAND =
      Pattern.compile(
          "(?:([-=<>(,{+*/.]|\\b(?:if|elseif|while|until|not|and|or|in|return))\\s*+)?\\bredis\\.p?call\\b(?:\\s*+\\(\\s*+['\"](\\w++)['\"])?");

  private static final Pattern DECISION =
      Pattern.compile("\\b(?:if|elseif|while|for|until|and|or|assert)\\b");
  private static final Pattern EQUALITY = Pattern.compile("[=~]=\\s*+(?!nil|false)");
  private static final Pattern FUNCTION = Pattern.compile("\\bfunction\\b");

  private static final Pattern ASSIGNED = Pattern.compile("\\b(\\w++)\\s*+$");
  private static final Pattern WORD_BREAK = Pattern.compile("\\W++");

  /** These bound the work, since each command is compared with each other one and with the code. */
  private static final int MOST_COMMANDS = 100;

  private static final int LONGEST_CODE = 20_000;

  private record Command(String name, boolean answers, int start, int end) {}

  private final String code;
  private final List<Command> commands;

  LuaScript(String text) {
    code = TEXT_OR_COMMENT.matcher(text).replaceAll(part -> part.group(1) == null ? " " : "$1");
    commands =
        COMMAND
            .matcher(code)
            .results()
            .map(call ->
                new Command(
                    Objects.requireNonNullElse(call.group(2), "").toUpperCase(Locale.ROOT),
                    call.group(1) != null,
                    call.start(),
                    call.end()))
            .toList();
  }

  static boolean isOne(String text) {
    return text.contains("redis.call") || text.contains("redis.pcall");
  }

  /** Returns the name of the first such command; none in a script that is too large to judge. */
  Optional<String> repeatedCommand() {
    if (commands.size() > MOST_COMMANDS || code.length() > LONGEST_CODE) {
      return Optional.empty();
    }
    return commands.stream()
        .filter(command ->
            adds(command)
                && !replaces(command)
                && !addsAnswerOfWrite(command)
                && !mayBeCheck(command)
                && (!mayBeGuarded(command) || onlyTestsAmounts()))
        .map(Command::name)
        .findFirst();
  }

  /** A stream rejects an id that it has, so only an entry with the id {@code *} is added again. */
  private boolean adds(Command command) {
    return ADDING.contains(command.name())
        && (!command.name().equals("XADD") || code.contains("'*'") || code.contains("\"*\""));
  }

  /** A counter per record, whose answer decides on another write, is itself the duplicate check. */
  private boolean mayBeCheck(Command command) {
    return commands.stream()
        .anyMatch(later -> !WITHOUT_MARK.contains(later.name()) && mayDecide(command, later));
  }

  /** Only an answer of Redis can differ in a retry. A function may run after any of them. */
  private boolean mayBeGuarded(Command command) {
    boolean inAnyOrder = FUNCTION.matcher(code).region(0, command.start()).find();
    return commands.stream()
        .anyMatch(other ->
            inAnyOrder ? other.answers() && !other.equals(command) : mayDecide(other, command));
  }

  private boolean mayDecide(Command question, Command later) {
    return question.answers()
        && question.start() < later.start()
        && DECISION.matcher(code).region(0, later.end()).find();
  }

  /** That enough stock is left holds again in a retry. */
  private boolean onlyTestsAmounts() {
    return commands.stream().filter(each -> !WITHOUT_MARK.contains(each.name())).count() == 1
        && (code.contains("<") || code.contains(">"))
        && !EQUALITY.matcher(code).find();
  }

  /** A script may clear a key and fill it anew, or move an element to the front of its list. */
  private boolean replaces(Command command) {
    return commands.stream()
        .anyMatch(earlier ->
            earlier.start() < command.start()
                && RESETTING.contains(earlier.name())
                && keyOf(earlier).equals(keyOf(command)));
  }

  /** The amount may be what SADD has answered, which is 0 in a retry. */
  private boolean addsAnswerOfWrite(Command command) {
    return command.name().contains("CRBY")
        && commands.stream()
            .filter(earlier ->
                earlier.answers()
                    && earlier.start() < command.start()
                    && !adds(earlier)
                    && !WITHOUT_MARK.contains(earlier.name()))
            .flatMap(earlier -> ASSIGNED.matcher(code).region(0, earlier.start()).results())
            .anyMatch(variable ->
                WORD_BREAK.splitAsStream(argumentsOf(command)).anyMatch(variable.group(1)::equals));
  }

  private List<String> keyOf(Command command) {
    return Stream.of(argumentsOf(command).split(",", -1))
        .skip(1)
        .limit(1)
        .map(String::strip)
        .toList();
  }

  private String argumentsOf(Command command) {
    return code.substring(command.end(), Math.max(command.end(), code.indexOf(')', command.end())));
  }
}
