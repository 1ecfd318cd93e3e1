package dev.eoslint.analyzer.infra.image;

import dev.eoslint.analyzer.config.DockerInstruction.Text;
import dev.eoslint.analyzer.config.placeholder.InstanceUniqueNames;
import dev.eoslint.analyzer.infra.workload.Expansion;
import dev.eoslint.analyzer.knowledge.names.Folders;
import dev.eoslint.analyzer.model.CommonPart;
import dev.eoslint.analyzer.model.CoverageGap;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.Value;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** What a stage of a Dockerfile has set. */
public final class Image {
  private static final int MAX_WORDS = 1_000;
  private static final Pattern ARGUMENT =
      Pattern.compile("(?:[^\\s\"'\\\\]++|\\\\.|\"(?:[^\"\\\\]++|\\\\.)*+\"|'[^']*+')++");
  private static final Pattern EQUALS = Pattern.compile("=");
  private static final Pattern SPACE = Pattern.compile("\\s");

  /**
   * The official images of Java and Linux, which set no {@code WORKDIR} and change to no folder.
   */
  private static final Pattern WORKS_IN_ROOT =
      Pattern.compile(
          "(?:docker\\.io/)?(?:library/)?(?:eclipse-temurin|openjdk|amazoncorretto|alpine|debian|ubuntu)(?:[:@].*)?");

  private static final Pattern STARTS_JAVA =
      Pattern.compile("\"?(?:exec\\s+)?(?:\\S*/)?java(?:[\"\\s](?s:.*))?");

  /** A variable, as one value and as the words that a command line gets from it. */
  record Variable(Value value, List<Word> words) {}

  private final String base;
  private final Map<String, Variable> arguments = new HashMap<>();
  private final Map<String, Variable> environment = new TreeMap<>();
  private final List<CoverageGap> unread = new ArrayList<>();
  private Command entrypoint = Command.NONE;
  private Command command = Command.NONE;
  private boolean hasOwnCommand;
  private boolean hasWorkingFolder;
  private Optional<String> workingFolder = Optional.empty();

  Image(String base) {
    this.base = base;
  }

  /** Returns the image from outside the file that it builds on. */
  public String base() {
    return base;
  }

  Map<String, Variable> environment() {
    return Collections.unmodifiableMap(environment);
  }

  /**
   * Returns its {@code WORKDIR}, if that is a known absolute path. Without one, Java runs in the
   * root, unless an unknown base image or a script changes the folder.
   */
  public Optional<String> workingFolder() {
    return !hasWorkingFolder && WORKS_IN_ROOT.matcher(base).matches() && startsJavaItself()
        ? Optional.of("/")
        : workingFolder;
  }

  private boolean startsJavaItself() {
    Command first = entrypoint.arguments().isEmpty() ? command : entrypoint;
    return first.arguments().stream()
        .skip(Math.max(first.scriptIndex(false), 0))
        .limit(1)
        .anyMatch(argument -> STARTS_JAVA.matcher(argument.written().strip()).matches());
  }

  void setWorkingFolder(Text text) {
    hasWorkingFolder = true;
    workingFolder =
        expanded(text.written().strip(), text.site()).text().filter(path -> path.startsWith("/"));
  }

  Command entrypoint() {
    return entrypoint;
  }

  Command command() {
    return entrypoint.inShell() ? Command.NONE : command;
  }

  /** Returns whether its command line names a file, such as {@code start.sh}. */
  public boolean starts(String fileName) {
    return Stream.of(entrypoint, command())
        .flatMap(each -> each.arguments().stream())
        .flatMap(argument -> Word.piecesOf(argument).stream())
        .anyMatch(piece -> Folders.name(piece.written().replace("\"", "")).equals(fileName));
  }

  List<CoverageGap> unread() {
    return List.copyOf(unread);
  }

  void addUnread(CoverageGap gap) {
    unread.add(gap);
  }

  static List<Text> argumentsOf(Text text) {
    return text.find(ARGUMENT);
  }

  static boolean hasUnclosedQuote(Text text) {
    return ARGUMENT
        .matcher(text.written())
        .replaceAll("")
        .chars()
        .anyMatch(each -> each == '"' || each == '\'');
  }

  Image nextStage() {
    Image next = new Image(base);
    next.arguments.putAll(arguments);
    next.environment.putAll(environment);
    next.unread.addAll(unread);
    next.entrypoint = entrypoint;
    next.command = command;
    next.hasWorkingFolder = hasWorkingFolder;
    next.workingFolder = workingFolder;
    return next;
  }

  /** Docker drops a {@code CMD} that was inherited. */
  void setEntrypoint(Text text) {
    entrypoint = Command.of(text);
    command = hasOwnCommand ? command : Command.NONE;
  }

  void setCommand(Text text) {
    command = Command.of(text);
    hasOwnCommand = true;
  }

  /** Takes {@code NAME value} or pairs of {@code NAME=value}, which all see the earlier values. */
  void setVariables(Text text) {
    List<Text> pairs = argumentsOf(text);
    Map<String, Variable> set = new HashMap<>();
    if (!pairs.isEmpty() && !pairs.get(0).written().contains("=")) {
      set.put(nameOf(pairs.get(0)), variable(text.after(SPACE), text.site()));
    } else {
      pairs.forEach(pair -> set.put(nameOf(pair), variable(pair.after(EQUALS), pair.site())));
    }
    environment.putAll(set);
  }

  /**
   * Takes an {@code ARG}.
   *
   * @param global what stands before the first stage
   * @param mayBePassed whether the build may give an argument another value
   */
  void declareArguments(Text text, Image global, Predicate<String> mayBePassed) {
    for (Text pair : argumentsOf(text)) {
      String name = nameOf(pair);
      Value passed =
          new Value.Unknown(List.of(pair.site()), Optional.of(CommonPart.BUILD_ARGUMENT));
      Variable unknown = new Variable(passed, List.of());
      Variable byDefault =
          pair.written().contains("=")
              ? variable(pair.after(EQUALS), pair.site())
              : global.arguments.getOrDefault(name, unknown);
      arguments.put(
          name,
          mayBePassed.test(name)
              ? new Variable(
                  unknown.value(), byDefault.words().stream().map(Word::uncertain).toList())
              : byDefault);
    }
  }

  /** Variables are filled in by the build, so {@code $HOSTNAME} is not that of a container. */
  Value expanded(String written, Site site) {
    return Expansion.byDocker(
        written,
        site,
        name ->
            visible(name)
                .map(Variable::value)
                .or(() ->
                    InstanceUniqueNames.isInstanceUnique(name)
                        ? Optional.of(Value.known("", site))
                        : Optional.empty()));
  }

  private Variable variable(Text value, Site site) {
    String quote = value.written().startsWith("'") ? "'" : "";
    return new Variable(
        expanded(value.written(), site),
        Word.piecesOf(value).stream()
            .flatMap(piece -> words(piece, quote).stream())
            .limit(MAX_WORDS)
            .toList());
  }

  private List<Word> words(Text piece, String quote) {
    return Expansion.onlyVariable(piece.written())
        .flatMap(this::visible)
        .map(Variable::words)
        .orElseGet(() ->
            List.of(Word.of(piece.written(), value -> expanded(quote + value, piece.site()))));
  }

  private Optional<Variable> visible(String name) {
    return Optional.ofNullable(environment.get(name))
        .or(() -> Optional.ofNullable(arguments.get(name)));
  }

  private static String nameOf(Text pair) {
    return pair.written().split("=", 2)[0].replace("\"", "");
  }
}
