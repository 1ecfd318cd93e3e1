package dev.eoslint.analyzer.coverage;

import dev.eoslint.analyzer.knowledge.names.Folders;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.source.FileKind;
import dev.eoslint.analyzer.source.FreeText;
import dev.eoslint.analyzer.source.SourceFile;
import dev.eoslint.analyzer.source.SourceTree;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The folders that have a build file, and the Kafka artifacts that those files name. */
final class BuildFolders {

  private static final Pattern INACTIVE_XML =
      Pattern.compile(
          "(?s)<!--.*?(?:-->|\\z)|<(dependencyManagement|exclusions|modules)>.*?(?:</\\1>|\\z)");

  /** A dependency of Maven, or a line of a Gradle file with coordinates or a catalog's alias. */
  private static final Pattern DEPENDENCY =
      Pattern.compile(
          "<dependency>[\\s\\S]*?</dependency>|(?m:^[ \\t]*(?:implementation|api|compile)\\b.*)");

  private final SourceTree sources;
  private final Map<String, List<SourceFile>> buildFiles = new HashMap<>();
  private final Map<String, String> declarations = new HashMap<>();

  BuildFolders(SourceTree sources) {
    this.sources = sources;
    for (SourceFile file : sources.files()) {
      if (file.kind() == FileKind.GRADLE
          || (file.kind() == FileKind.XML && file.name().equals("pom.xml"))) {
        // A version catalog is in gradle/ and serves the build above it.
        String folder =
            file.name().endsWith(".toml") ? Folders.parent(file.folder()) : file.folder();
        buildFiles.computeIfAbsent(folder, first -> new ArrayList<>()).add(file);
      }
    }
  }

  /** Returns the nearest folder above {@code path} that has a build file, or else the root. */
  String moduleOf(String path) {
    String folder = Folders.parent(path);
    while (!folder.isEmpty() && !buildFiles.containsKey(folder)) {
      folder = Folders.parent(folder);
    }
    return folder;
  }

  /** Returns whether a build file in any folder above {@code path} names one of the artifacts. */
  boolean declares(String path, List<String> artifacts) {
    String module = moduleOf(path);
    String declared = declarations.computeIfAbsent(module, this::kafkaLines);
    return artifacts.stream().anyMatch(declared::contains)
        || (!module.isEmpty() && declares(module, artifacts));
  }

  /** Returns where the build files name a dependency on Kafka that is not for tests alone. */
  Stream<Site> kafkaDependencies() {
    return buildFiles.values().stream()
        .flatMap(List::stream)
        .filter(SourceFile::matters)
        .flatMap(file ->
            DEPENDENCY
                .matcher(activeText(file))
                .results()
                .map(MatchResult::group)
                .filter(text -> text.contains("kafka") && !text.contains("test"))
                .limit(1)
                .map(text -> lineOf(text, file)))
        .sorted();
  }

  private Site lineOf(String part, SourceFile file) {
    String text = sources.text(file).withoutComments().content();
    int line =
        1
            + (int)
                text.chars().limit(Math.max(0, text.indexOf(part))).filter(c -> c == '\n').count();
    return new Site(file.path(), line, 1, line, 1);
  }

  private String kafkaLines(String folder) {
    return buildFiles.getOrDefault(folder, List.of()).stream()
        .filter(SourceFile::matters)
        .flatMap(file -> activeText(file).lines())
        .filter(line -> line.contains("kafka") && !line.stripLeading().startsWith("#"))
        .collect(Collectors.joining("\n"));
  }

  private String activeText(SourceFile file) {
    String text = sources.text(file).content();
    if (file.kind() == FileKind.XML) {
      return INACTIVE_XML.matcher(text).replaceAll("");
    }
    char[] active = text.toCharArray();
    FreeText.in(text).stream()
        .filter(FreeText::isComment)
        .forEach(comment -> Arrays.fill(active, comment.start(), comment.end(), ' '));
    return new String(active);
  }
}
