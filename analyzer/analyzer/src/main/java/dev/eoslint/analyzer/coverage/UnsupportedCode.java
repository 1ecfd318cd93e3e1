package dev.eoslint.analyzer.coverage;

import dev.eoslint.analyzer.coverage.UnsupportedFramework.SettingMarker;
import dev.eoslint.analyzer.knowledge.names.Folders;
import dev.eoslint.analyzer.kotlin.CompiledKotlin;
import dev.eoslint.analyzer.kotlin.KotlinText;
import dev.eoslint.analyzer.model.ClassPathAdvice;
import dev.eoslint.analyzer.model.CoverageGap;
import dev.eoslint.analyzer.model.CoverageGap.Kind;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.source.FileKind;
import dev.eoslint.analyzer.source.SourceFile;
import dev.eoslint.analyzer.source.SourceTree;
import dev.eoslint.analyzer.source.TriggerWords;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Finds Kafka code that the analysis cannot check, by its imports and configuration keys.
 *
 * <p>A module gets one gap for each language or framework, however many files use it.
 */
public final class UnsupportedCode {

  private final BuildFolders builds;
  private final Marks marks;
  private final Map<Use, List<Site>> evidence = new LinkedHashMap<>();

  private UnsupportedCode(SourceTree sources) {
    this.builds = new BuildFolders(sources);
    this.marks = new Marks(sources);
  }

  /**
   * Returns the gaps in the files whose root-relative path passes {@code reported}, in natural
   * order.
   */
  public static List<CoverageGap> gaps(SourceTree sources, Predicate<String> reported) {
    UnsupportedCode search = new UnsupportedCode(sources);
    sources.files().stream().filter(file -> reported.test(file.path())).forEach(search::inspect);
    search.addKotlinWithoutImports(sources, reported);
    return search.evidence.entrySet().stream()
        .map(use -> use.getKey().gap(use.getValue(), sources))
        .sorted()
        .toList();
  }

  /**
   * Returns {@code words} plus the keys that identify a framework in a file that never mentions
   * Kafka, such as a connector definition.
   */
  public static TriggerWords addTriggersTo(TriggerWords words) {
    return words.withConfigurationWords(
        Marks.FRAMEWORKS.stream()
            .flatMap(framework -> framework.settings().stream())
            .filter(marker -> !marker.brokerNeutral() && !marker.mentionsKafka())
            .map(SettingMarker::key)
            .toList());
  }

  /** Returns the gap of a project without pipelines, if its build depends on Kafka. */
  public static Optional<CoverageGap> withoutPipelines(
      SourceTree sources, Predicate<String> reported) {
    return new BuildFolders(sources)
        .kafkaDependencies()
        .filter(site -> reported.test(site.file()))
        .findFirst()
        .map(site ->
            new CoverageGap(
                site,
                Kind.UNREACHED_CODE,
                "The build depends on Kafka, but no code was found that consumes or sends records.",
                "If a library does that for this project, have it read with --classpath or the Maven or Gradle plugin.",
                new ClassPathAdvice(true, "")));
  }

  private void inspect(SourceFile file) {
    Set<Use> seen = new HashSet<>();
    marks.in(file).stream()
        .filter(
            mark -> mark.artifacts().isEmpty() || builds.declares(file.path(), mark.artifacts()))
        .sorted(Comparator.comparing(Marks.Mark::site))
        .forEach(mark -> {
          Use use = new Use(builds.moduleOf(file.path()), mark.kind(), mark.name());
          if (seen.add(use)) {
            evidence.computeIfAbsent(use, first -> new ArrayList<>()).add(mark.site());
          }
        });
  }

  /**
   * A function of Spring Cloud Stream, or a service that a Java listener calls, imports nothing of
   * Kafka.
   */
  private void addKotlinWithoutImports(SourceTree sources, Predicate<String> reported) {
    Map<String, List<Site>> byModule = new LinkedHashMap<>();
    for (SourceFile file : sources.files(FileKind.OTHER_JVM_SOURCE)) {
      String module = builds.moduleOf(file.path());
      if (KotlinText.isKotlin(file.path())
          && file.path().startsWith(Folders.child(module, "src/main") + "/")
          && reported.test(file.path())
          && !sources.derived(file, KotlinText.OF_FILE).declarations().isEmpty()) {
        byModule.computeIfAbsent(module, first -> new ArrayList<>()).add(Site.startOf(file.path()));
      }
    }
    if (!byModule.isEmpty()) {
      byModule
          .keySet()
          .retainAll(builds.kafkaDependencies().map(site -> builds.moduleOf(site.file())).toList());
      byModule.forEach((module, files) ->
          evidence.putIfAbsent(new Use(module, Kind.UNSUPPORTED_LANGUAGE, Marks.KOTLIN), files));
    }
  }

  /** The use of one language or framework in one module. */
  private record Use(String module, Kind kind, String name) {
    CoverageGap gap(List<Site> onePerFile, SourceTree sources) {
      String extent =
          onePerFile.size() == 1 ? "this file" : onePerFile.size() + " files of this module";
      if (name.equals(Marks.KOTLIN)) {
        // The classes of tests are never read, so compiling them would not help.
        boolean inMainSources =
            onePerFile.stream()
                .flatMap(site -> sources.file(site.file()).stream())
                .anyMatch(file -> !file.test());
        return new CoverageGap(
            onePerFile.get(0),
            kind,
            "Kotlin is not checked without its compiled classes, and none were found for %s."
                .formatted(extent),
            CompiledKotlin.COMPILE,
            List.of(),
            inMainSources,
            ClassPathAdvice.NONE,
            /* headline= */ false);
      }
      return new CoverageGap(
          onePerFile.get(0),
          kind,
          "%s is not supported, so its use of Kafka in %s was not checked.".formatted(name, extent),
          "Review the delivery guarantees of this code yourself; then exclude it.");
    }
  }
}
