package dev.eoslint.analyzer.fix;

import dev.eoslint.analyzer.knowledge.names.Folders;
import dev.eoslint.analyzer.knowledge.names.Words;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.source.FileKind;
import dev.eoslint.analyzer.source.SourceFile;
import dev.eoslint.analyzer.source.SourceText;
import dev.eoslint.analyzer.source.SourceTree;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds the lines that read a property. It searches the text, since the analysis does not run code
 * that has nothing to do with Kafka.
 */
final class PropertyUses {

  /** Group 1 is the name. */
  static final Pattern PLACEHOLDER = Pattern.compile("\\$\\{([\\w.\\[\\]-]++)");

  private static final Pattern LOOKUP =
      Pattern.compile("(?:\\bget\\w*+\\(|Property\\([^)\"]{0,80}+)\\s*+\"([\\w.\\[\\]-]++)\"");

  private static final Pattern BINDING =
      Pattern.compile(
          "@(?:[\\w.]+\\.)?Config(?:urationProperties|Mapping|Properties)\\([^)\"]*+\"([\\w.-]++)\"");

  private static final Pattern WORD = Pattern.compile("\\w+");

  private static final Set<FileKind> CONFIGURATION =
      Set.of(FileKind.PROPERTIES, FileKind.YAML, FileKind.XML);

  private record Search(Pattern pattern, String scope, boolean inJava) {}

  private final SourceTree sources;
  private final Map<Search, Map<String, List<Site>>> found = new HashMap<>();

  PropertyUses(SourceTree sources) {
    this.sources = sources;
  }

  /** Returns the placeholders of a property that is defined in {@code file}. */
  Stream<Site> placeholders(String name, String file) {
    return Stream.concat(
        lines(new Search(PLACEHOLDER, moduleOf(file), false), name), inJava(PLACEHOLDER, name));
  }

  /** Returns the calls and annotations that ask for a property by its name. */
  Stream<Site> lookups(String name) {
    return inJava(LOOKUP, name);
  }

  /** Returns the classes that are bound to a prefix of a property, and have a member for it. */
  Stream<Site> bindings(String name) {
    List<Site> bound = new ArrayList<>();
    for (int dot = name.indexOf('.'); dot > 0; dot = name.indexOf('.', dot + 1)) {
      String member = Words.joined(name.substring(dot + 1).replaceFirst("\\..*", ""));
      inJava(BINDING, name.substring(0, dot))
          .filter(site ->
              sources.file(site.file()).stream()
                  .anyMatch(file ->
                      Words.joined(sources.text(file).withoutComments().content())
                          .contains(member)))
          .forEach(bound::add);
    }
    return bound.stream();
  }

  private Stream<Site> inJava(Pattern pattern, String name) {
    Matcher word = WORD.matcher(name);
    return word.find() ? lines(new Search(pattern, word.group(), true), name) : Stream.empty();
  }

  private Stream<Site> lines(Search search, String name) {
    return found
        .computeIfAbsent(search, this::run)
        .getOrDefault(Words.joined(name), List.of())
        .stream();
  }

  private Map<String, List<Site>> run(Search search) {
    List<SourceFile> files =
        search.inJava()
            ? Stream.concat(
                    sources.javaFilesContaining(search.scope()).stream(),
                    sources.files(FileKind.OTHER_JVM_SOURCE).stream())
                .toList()
            : sources.files().stream()
                .filter(file -> CONFIGURATION.contains(file.kind()))
                .filter(file -> moduleOf(file.path()).equals(search.scope()))
                .toList();
    Map<String, List<Site>> byName = new HashMap<>();
    for (SourceFile file : files) {
      SourceText text = sources.text(file);
      Matcher use = search.pattern().matcher(text.withoutComments().content());
      while (use.find()) {
        int number = text.lineOf(use.start());
        String line = text.line(number);
        if (!line.stripLeading().matches("(?:#|//|/?\\*).*")) {
          byName
              .computeIfAbsent(Words.joined(use.group(1)), any -> new ArrayList<>())
              .add(new Site(file.path(), number, 1, number, line.length() + 1));
        }
      }
    }
    return byName;
  }

  private static String moduleOf(String file) {
    int sources = ("/" + file).lastIndexOf("/src/");
    return sources < 0 ? Folders.beforeName(file) : file.substring(0, sources);
  }
}
