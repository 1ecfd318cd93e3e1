package dev.eoslint.analyzer.analysis;

import dev.eoslint.analyzer.config.Assignment;
import dev.eoslint.analyzer.config.Assignments;
import dev.eoslint.analyzer.config.ConfigFile;
import dev.eoslint.analyzer.config.ConfigurationFiles;
import dev.eoslint.analyzer.config.FlatKeys;
import dev.eoslint.analyzer.source.FileKind;
import dev.eoslint.analyzer.source.SourceFile;
import dev.eoslint.analyzer.source.SourceText;
import dev.eoslint.analyzer.source.SourceTree;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Searches files of any language for the values that they may give the main settings. */
final class OutsideValues {
  /** Each spelling of Kafka's keys has one of these. */
  private static final List<String> WORDS_OF_KEYS =
      List.of(
          "isolation",
          "autocommit",
          "auto_commit",
          "auto-commit",
          "auto.commit",
          "transactional",
          "idprefix",
          "id_prefix",
          "id-prefix",
          "id.prefix");

  private static final Set<FileKind> NEVER_SETTINGS =
      Set.of(FileKind.JAVA, FileKind.GRADLE, FileKind.SQL, FileKind.LUA, FileKind.MESSAGE_SCHEMA);

  /**
   * These can describe a deployment, but Kafka's bare keys there belong to clients of their own.
   */
  private static final Pattern PROGRAM =
      Pattern.compile(
          ".*\\.(?:[cm]?js|ts|py|ipynb|rb|go|cs|rs|php|exs?|clj|kts?|scala|groovy|xml)");

  private static final Pattern KAFKA_TOOL =
      Pattern.compile(
          "-console-(?:consumer|producer)|kafka-(?:acls|transactions|verifiable)|-perf-test|\\bk(?:afka)?cat\\s");

  /** Bounds the keys that are compared with each name of their line. A line is listed only once. */
  static final int MOST_KEYS_IN_LINE = 200;

  /** A longer word is data. Taking it apart as a name would take long. */
  private static final int LONGEST_NAME = 500;

  private final ConfigurationFiles files;
  private final List<FeedingName> names;
  private final List<String> words;

  OutsideValues(ConfigurationFiles files, List<FeedingName> names) {
    this.files = files;
    this.names = names;
    this.words =
        Stream.concat(WORDS_OF_KEYS.stream(), names.stream().map(FeedingName::word))
            .distinct()
            .toList();
  }

  /** Returns the files that may have one, among those that a test lets pass. */
  List<SourceFile> candidatesIn(SourceTree sources, Predicate<SourceFile> wanted) {
    return sources.containingAny(
        Stream.concat(sources.files().stream(), sources.otherTexts().stream())
            .filter(file ->
                !file.test()
                    && !file.isInLibrary()
                    && !NEVER_SETTINGS.contains(file.kind())
                    && wanted.test(file))
            .filter(file ->
                !PROGRAM.matcher(file.name()).matches()
                    || !(file.path().contains("src/main/") || file.name().equals("pom.xml")))
            .toList(),
        words);
  }

  /** Returns those of a file, in the order of their lines. */
  List<OutsideValue> in(SourceFile file) {
    SourceText text = files.text(file).withoutComments();
    boolean program = PROGRAM.matcher(file.name()).matches();
    Map<Integer, List<String>> nested = file.kind() == FileKind.YAML ? keysByLine(file) : Map.of();
    List<OutsideValue> found = new ArrayList<>();
    boolean ofTool = false;
    int command = 1;
    for (int number = 1; number <= text.lineCount(); number++) {
      if (!nested.containsKey(number) && !hasWord(text.line(number))) {
        continue;
      }
      // Each line is read once for the command that it belongs to.
      for (; command <= number; command++) {
        ofTool =
            (ofTool && text.line(command - 1).stripTrailing().endsWith("\\"))
                || KAFKA_TOOL.matcher(text.line(command)).find();
      }
      boolean onlyOfApplication = program || ofTool;
      List<String> keys = nested.getOrDefault(number, List.of());
      Assignments.in(text, number).stream()
          .distinct()
          .flatMap(each -> of(qualified(each, keys)))
          .filter(each -> !onlyOfApplication || each.nameInApplication().isPresent())
          .forEach(found::add);
    }
    return found;
  }

  /** Returns the settings that an assignment may give its value. */
  Stream<OutsideValue> of(Assignment assignment) {
    if (assignment.name().length() > LONGEST_NAME) {
      return Stream.empty();
    }
    return Stream.concat(
        OutsideValue.ofKey(assignment),
        names.stream()
            .filter(name -> name.isSetBy(assignment))
            .map(name -> new OutsideValue(name.setting(), assignment, Optional.of(name))));
  }

  /** Returns the flat keys with a word, since a name can be spread over several levels. */
  private Map<Integer, List<String>> keysByLine(SourceFile file) {
    return files.read(file).stream()
        .flatMap(ConfigFile::entries)
        .filter(entry -> hasWord(entry.key()))
        .collect(
            Collectors.groupingBy(
                entry -> entry.keySite().startLine(),
                Collectors.mapping(
                    entry -> FlatKeys.withoutBrackets(entry.key()), Collectors.toList())));
  }

  private static Assignment qualified(Assignment assignment, List<String> keys) {
    String ending = "." + assignment.name();
    return keys.stream()
        .limit(MOST_KEYS_IN_LINE)
        .filter(key -> key.endsWith(ending))
        .findFirst()
        .map(assignment::withName)
        .orElse(assignment);
  }

  private boolean hasWord(String text) {
    return words.stream().anyMatch(text.toLowerCase(Locale.ROOT)::contains);
  }
}
