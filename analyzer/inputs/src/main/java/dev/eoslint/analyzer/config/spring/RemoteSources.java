package dev.eoslint.analyzer.config.spring;

import dev.eoslint.analyzer.config.ConfigDocument;
import dev.eoslint.analyzer.config.ConfigEntry;
import dev.eoslint.analyzer.knowledge.DataTable;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds where a Spring application asks a server for more properties. */
public final class RemoteSources {
  /** The property that imports files and servers. */
  public static final String IMPORT = "spring.config.import";

  private static final List<String> PREFIXES =
      DataTable.list(RemoteSources.class, "remote-sources.txt", "remote-sources");

  private static final Pattern SERVER =
      Pattern.compile(
          "(?:^|,)\\s*+(?:\\$\\{[\\w.-]++:)?+(?:optional:)?+(?!file:|classpath|configtree:|env:)[a-z][a-z-]++:");

  private RemoteSources() {}

  /** Returns the entries of a document that import a server or configure the client of one. */
  public static Stream<ConfigEntry> in(ConfigDocument document) {
    return Stream.concat(
        document.entries().stream()
            .filter(entry -> SpringNames.same(IMPORT, entry.key().split("\\[", 2)[0]))
            .filter(entry -> namesServer(entry.value())),
        configuredIn(document));
  }

  /** Returns the entries of {@link #in}, except for clients that only a variable turns on. */
  public static Stream<ConfigEntry> usedByDefault(ConfigDocument document) {
    List<String> off =
        PREFIXES.stream()
            .filter(source ->
                Layer.texts(document, source + ".enabled").stream()
                    .anyMatch(text -> text.startsWith("${") && text.endsWith(":false}")))
            .toList();
    return in(document)
        .filter(entry ->
            off.stream()
                .noneMatch(source -> SpringNames.remainder(source, entry.key()).isPresent()));
  }

  /** Returns whether a location of an import, or its default, is neither a file nor a folder. */
  public static boolean namesServer(String locations) {
    return SERVER.matcher(locations).find();
  }

  /** Returns the entries that configure the client of a server, unless it is turned off. */
  static Stream<ConfigEntry> configuredIn(ConfigDocument document) {
    return PREFIXES.stream()
        .flatMap(source ->
            document.entries().stream()
                .filter(entry ->
                    SpringNames.same(source, entry.key())
                        || SpringNames.remainder(source, entry.key()).isPresent())
                .filter(any ->
                    Stream.of(source, source.substring(0, source.lastIndexOf('.')))
                        .noneMatch(
                            name -> Layer.texts(document, name + ".enabled").contains("false"))));
  }
}
