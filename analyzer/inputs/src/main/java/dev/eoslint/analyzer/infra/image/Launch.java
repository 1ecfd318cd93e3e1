package dev.eoslint.analyzer.infra.image;

import dev.eoslint.analyzer.config.DockerInstruction.Text;
import dev.eoslint.analyzer.config.ShellQuotes;
import dev.eoslint.analyzer.config.placeholder.InstanceUniqueNames;
import dev.eoslint.analyzer.infra.workload.Carrier;
import dev.eoslint.analyzer.infra.workload.Expansion;
import dev.eoslint.analyzer.infra.workload.JavaCommand;
import dev.eoslint.analyzer.infra.workload.Workload;
import dev.eoslint.analyzer.infra.workload.WorkloadContainer;
import dev.eoslint.analyzer.knowledge.names.Folders;
import dev.eoslint.analyzer.model.Provenance;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.Value;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The start of an {@link Image} under deployments that can replace its variables and its command.
 */
public final class Launch {
  private static final Pattern VARIABLE = Pattern.compile("[A-Z_][A-Z0-9_]*+");

  /** {@code $0}, {@code $1} or {@code "$@"}. */
  private static final Pattern PARAMETER = Pattern.compile("\"?\\$\\{?([\\d@*])}?\"?");

  /** A reference that Spring does not resolve. */
  private static final Pattern ONLY_FOR_SHELL = Pattern.compile("\\$[\\w(]|`");

  private final Image image;
  private final List<Workload> workloads;
  private final boolean inProduction;
  private final Predicate<String> maybeSet;
  private final Map<String, Value> deployed;
  private final Map<String, Value> variables = new HashMap<>();

  private Launch(
      Image image,
      List<Workload> workloads,
      boolean inProduction,
      Map<String, Value> deployed,
      Predicate<String> maybeSet) {
    this.image = image;
    this.inProduction = inProduction;
    this.workloads = workloads;
    this.deployed = new HashMap<>(deployed);
    this.maybeSet = maybeSet;
  }

  /**
   * Returns the variables and properties that the program gets.
   *
   * @param deployed what {@code workloads} and launch scripts set
   * @param maybeSet whether a file that is not understood may set a name
   * @param evaluates whether a shell reads the options once more, as after {@code eval}
   */
  public static Map<String, Value> variables(
      Image image,
      List<Workload> workloads,
      boolean inProduction,
      Map<String, Value> deployed,
      Predicate<String> maybeSet,
      boolean evaluates) {
    Map<String, Value> all = new Launch(image, workloads, inProduction, deployed, maybeSet).run();
    all.replaceAll((name, value) ->
        evaluates
                && name.contains(".")
                && value.text().filter(ONLY_FOR_SHELL.asPredicate()).isPresent()
            ? unknown(name, value)
            : value);
    return Map.copyOf(all);
  }

  private Map<String, Value> run() {
    image.environment().forEach(this::setDefault);
    variables.putAll(deployed);
    Command entrypoint = image.entrypoint();
    List<Word> line = new ArrayList<>(words(entrypoint, false, Launch::replacesEntrypoint));
    List<Word> start = List.copyOf(line);
    if (!entrypoint.hasScript()) {
      line.addAll(words(image.command(), entrypoint.awaitsScript(), Launch::replacesCommand));
    }
    dropUndelivered(start, line);
    List<Word> options = new ArrayList<>();
    JavaCommand.OPTIONS_OF_JVM.forEach(name -> options.addAll(wordsOf(name)));
    if (line.stream().noneMatch(word -> Folders.name(word.name()).equals("java"))) {
      JavaCommand.OPTIONS_OF_SCRIPTS.forEach(name -> options.addAll(wordsOf(name)));
    }
    options.addAll(beforeProgram(line));
    options.addAll(wordsOf(JavaCommand.LAST_OPTIONS));
    setProperties("-D", options);
    setProperties("--", line);
    return variables;
  }

  /** An empty value, and one for a name such as {@code POD_NAME}, only hold the place. */
  private void setDefault(String name, Image.Variable variable) {
    if (!InstanceUniqueNames.isInstanceUnique(name)
        && !variable.value().text().equals(Optional.of(""))) {
      set(name, variable.value());
    }
  }

  /** A {@code -D} after the main class or jar is an argument of the program, and sets nothing. */
  private static List<Word> beforeProgram(List<Word> line) {
    JavaCommand command = new JavaCommand();
    List<Word> options = new ArrayList<>();
    for (Word word : line) {
      command.read(asRead(word));
      if (!command.hasProgram()) {
        options.add(word);
      }
    }
    return options;
  }

  /**
   * Removes the properties of deployments that the image's command does not pass on. One that gets
   * through in only some of its places becomes unknown.
   *
   * @param entrypoint the start of {@code line}, which the arguments of a container follow
   */
  private void dropUndelivered(List<Word> entrypoint, List<Word> line) {
    List<WorkloadContainer> containers =
        workloads.stream().flatMap(each -> each.containers().stream()).toList();
    for (String name : List.copyOf(deployed.keySet())) {
      Set<Boolean> arrivals =
          containers.stream()
              .flatMap(container ->
                  container.carriersOf(name).stream()
                      .map(carrier ->
                          switch (container.replaced()) {
                            case NOTHING -> delivers(carrier, line);
                            case ARGUMENTS -> delivers(carrier, entrypoint);
                            case ENTRYPOINT -> true;
                          }))
              .collect(Collectors.toSet());
      if (arrivals.contains(false)) {
        deployed.computeIfPresent(
            name, (_, value) -> arrivals.contains(true) ? unknown(name, value) : null);
        variables.compute(name, (_, _) -> deployed.get(name));
      }
    }
  }

  /** Takes the part of the image's command that a container keeps. */
  private boolean delivers(Carrier carrier, List<Word> kept) {
    Command entrypoint = image.entrypoint();
    return switch (carrier) {
      case Carrier.Variable(String name) ->
          !JavaCommand.OPTIONS_OF_SCRIPTS.contains(name)
              || JavaCommand.passesOn(name, kept.stream().map(Launch::asRead).toList());
      case Carrier.Argument(int index, boolean isJvmOption) ->
          entrypoint.passesOn(index) && !(isJvmOption && beforeProgram(kept).size() < kept.size());
    };
  }

  private static String asRead(Word word) {
    return word.value().isPresent() ? word.name() + "=" : word.name();
  }

  /**
   * Where a deployment sets the same property, the order on the final command line is not known.
   */
  private void setProperties(String prefix, List<Word> words) {
    for (Word word : words) {
      if (word.name().startsWith(prefix) && word.value().isPresent()) {
        String name = word.name().substring(prefix.length());
        Value other = deployed.get(name);
        if (other == null) {
          set(name, word.value().get());
        } else if (!other.sameMeaning(word.value().get())) {
          variables.put(name, unknown(name, other));
        }
      }
    }
  }

  private void set(String name, Value value) {
    boolean mayDiffer = value.hasPart(Value.Unknown.class) && !Provenance.isComputedAlike(value);
    variables.put(name, mayDiffer || maybeSet.test(name) ? unknown(name, value) : value);
  }

  private static Value unknown(String name, Value value) {
    return value.hasPart(Value.PerInstance.class)
        ? value
        : new Value.External(name, Optional.empty(), value.origins());
  }

  private List<Word> words(
      Command command, boolean isScript, Predicate<WorkloadContainer> replaces) {
    List<Text> arguments = command.arguments();
    int script = command.scriptIndex(isScript);
    boolean hasScript = script >= 0 && script < arguments.size();
    List<Word> line = new ArrayList<>();
    arguments
        .subList(0, hasScript ? script : arguments.size())
        .forEach(argument -> add(unless(replaces, List.of(literal(argument))), line));
    if (hasScript) {
      ShellQuotes quotes = new ShellQuotes();
      for (Text piece : Word.piecesOf(arguments.get(script))) {
        String written = command.inShell() ? piece.written() : unquoted(piece);
        int valueStart = written.indexOf('=') + 1;
        quotes.read(written.substring(0, valueStart));
        String quote = quotes.open();
        quotes.read(written.substring(valueStart) + " ");
        Matcher parameter = PARAMETER.matcher(written);
        List<Word> words =
            parameter.matches()
                ? parameters(parameter.group(1), command, script)
                : expanded(written, quote, piece.site());
        add(unless(replaces, words), line);
      }
    }
    return line;
  }

  /** A word such as {@code NAME=value} sets a variable for the words after it. */
  private void add(List<Word> words, List<Word> line) {
    for (Word word : words) {
      word.value()
          .filter(any -> VARIABLE.matcher(word.name()).matches())
          .ifPresent(value -> set(word.name(), value));
      line.add(word);
    }
  }

  /** Returns what {@code $name} is in the script of a command: {@code $@} leaves out {@code $0}. */
  private List<Word> parameters(String name, Command command, int script) {
    List<List<Word>> all = new ArrayList<>();
    command.arguments().stream().skip(script + 1L).forEach(own -> all.add(List.of(literal(own))));
    if (command.equals(image.entrypoint()) && !image.command().inShell()) {
      image
          .command()
          .arguments()
          .forEach(added -> all.add(unless(Launch::replacesCommand, List.of(literal(added)))));
    }
    boolean single = Character.isDigit(name.charAt(0));
    return all.stream()
        .skip(single ? Integer.parseInt(name) : 1)
        .limit(single ? 1 : all.size())
        .flatMap(List::stream)
        .toList();
  }

  private static Word literal(Text argument) {
    return Word.of(unquoted(argument), value -> Value.known(value, argument.site()));
  }

  private static String unquoted(Text json) {
    return json.written().replace("\\\"", "").replace("\"", "").replace("\\\\", "\\");
  }

  /** Returns the words that a shell makes of one whose value starts within {@code quote}. */
  private List<Word> expanded(String written, String quote, Site site) {
    return Expansion.onlyVariable(written)
        .map(this::optionsIn)
        .orElseGet(() ->
            List.of(
                Word.of(
                    written,
                    value ->
                        Expansion.byShell(
                            Value.known(quote + value, site),
                            site,
                            name -> Optional.ofNullable(variables.get(name))))));
  }

  /** Returns the words of a variable, and a reference to it if a deployment may add options. */
  private List<Word> optionsIn(String name) {
    List<Word> words = new ArrayList<>(wordsOf(name));
    if (JavaCommand.OPTIONS_OF_SCRIPTS.contains(name)) {
      words.add(new Word("$" + name, Optional.empty()));
    }
    return words;
  }

  private List<Word> wordsOf(String name) {
    List<Word> words =
        Optional.ofNullable(image.environment().get(name))
            .map(Image.Variable::words)
            .orElse(List.of());
    return unless(
        container -> container.variables().containsKey(name),
        maybeSet.test(name) ? uncertain(words) : words);
  }

  /**
   * A Compose file with one instance may serve a developer, while production runs the image as it
   * is.
   */
  private List<Word> unless(Predicate<WorkloadContainer> replaces, List<Word> words) {
    if (workloads.stream().flatMap(each -> each.containers().stream()).noneMatch(replaces)) {
      return words;
    }
    boolean always =
        inProduction
            && workloads.stream().flatMap(each -> each.containers().stream()).allMatch(replaces);
    return always ? List.of() : uncertain(words);
  }

  private static List<Word> uncertain(List<Word> words) {
    return words.stream().map(Word::uncertain).toList();
  }

  private static boolean replacesEntrypoint(WorkloadContainer container) {
    return container.replaced() == WorkloadContainer.Replaced.ENTRYPOINT;
  }

  private static boolean replacesCommand(WorkloadContainer container) {
    return container.replaced() != WorkloadContainer.Replaced.NOTHING;
  }
}
