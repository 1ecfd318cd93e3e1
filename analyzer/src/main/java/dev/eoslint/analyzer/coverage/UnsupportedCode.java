package dev.eoslint.analyzer.coverage;

import dev.eoslint.analyzer.config.ConfigEntry;
import dev.eoslint.analyzer.config.ConfigReaders;
import dev.eoslint.analyzer.coverage.UnsupportedFramework.SettingMarker;
import dev.eoslint.analyzer.coverage.UnsupportedFramework.TypeMarker;
import dev.eoslint.analyzer.model.CoverageGap;
import dev.eoslint.analyzer.model.CoverageGap.Kind;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.source.Deferred;
import dev.eoslint.analyzer.source.SourceFile;
import dev.eoslint.analyzer.source.SourceText;
import dev.eoslint.analyzer.source.SourceTree;
import dev.eoslint.analyzer.source.TriggerWords;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Finds Kafka code that the analysis cannot check, by its imports and configuration keys.
 *
 * <p>A module gets one gap for each language or framework, however many files use it.
 */
public final class UnsupportedCode {

  private static final List<UnsupportedFramework> FRAMEWORKS = UnsupportedFramework.load();
  private static final List<String> MARKER_TYPES =
      FRAMEWORKS.stream()
          .flatMap(framework -> framework.types().stream())
          .map(TypeMarker::type)
          .distinct()
          .toList();
  private static final List<String> MARKER_PACKAGES =
      FRAMEWORKS.stream()
          .flatMap(framework -> framework.types().stream())
          .map(TypeMarker::rootPackage)
          .distinct()
          .toList();

  private final SourceTree sources;
  private final BuildFolders builds;
  private final Predicate<SourceFile> mayNameMarkerType;
  private final Map<Use, List<Site>> evidence = new LinkedHashMap<>();

  private UnsupportedCode(SourceTree sources) {
    this.sources = sources;
    this.builds = new BuildFolders(sources);
    this.mayNameMarkerType = sources.perhapsContaining(MARKER_TYPES);
  }

  /**
   * Returns the gaps in the files whose root-relative path passes {@code reported}, in natural
   * order.
   */
  public static List<CoverageGap> gaps(SourceTree sources, Predicate<String> reported) {
    UnsupportedCode search = new UnsupportedCode(sources);
    sources.files().stream().filter(file -> reported.test(file.path())).forEach(search::inspect);
    return search.evidence.entrySet().stream()
        .map(use -> use.getKey().gap(use.getValue()))
        .sorted()
        .toList();
  }

  /**
   * Returns {@code words} plus the keys that identify a framework in a file that never mentions
   * Kafka, such as a connector definition.
   */
  public static TriggerWords addTriggersTo(TriggerWords words) {
    return words.withConfigurationWords(
        FRAMEWORKS.stream()
            .flatMap(framework -> framework.settings().stream())
            .filter(marker -> !marker.brokerNeutral() && !marker.mentionsKafka())
            .map(SettingMarker::key)
            .toList());
  }

  private void inspect(SourceFile file) {
    switch (file.kind()) {
      case JAVA -> inspectJava(file);
      case OTHER_JVM_SOURCE -> inspectOtherLanguage(file);
      case PROPERTIES, YAML, JSON -> inspectConfiguration(file);
      default -> {}
    }
  }

  private void inspectOtherLanguage(SourceFile file) {
    if (file.matters()) {
      Imports.of(sources.text(file))
          .findKafkaLibrary()
          .ifPresent(site -> add(Kind.UNSUPPORTED_LANGUAGE, languageOf(file), site));
    }
  }

  private static String languageOf(SourceFile file) {
    if (file.name().endsWith(".kt")) {
      return "Kotlin";
    }
    return file.name().endsWith(".scala") ? "Scala" : "Groovy";
  }

  private void inspectJava(SourceFile file) {
    if (!mayNameMarkerType.test(file)) {
      return;
    }
    SourceText text = sources.text(file);
    if (MARKER_PACKAGES.stream().noneMatch(text.content()::contains)) {
      return;
    }
    Imports imports = Imports.of(text);
    for (UnsupportedFramework framework : FRAMEWORKS) {
      addFirst(
          framework,
          framework.types().stream()
              .filter(marker -> !marker.brokerNeutral() || connectsToKafka(framework, file))
              .flatMap(marker -> imports.find(marker.rootPackage(), marker.type()).stream()));
    }
  }

  private void inspectConfiguration(SourceFile file) {
    // The bindings of a broker-neutral framework need not mention Kafka.
    if (!file.matters() && !file.name().startsWith("application")) {
      return;
    }
    SourceText text = sources.text(file);
    Deferred<List<ConfigEntry>> entries = new Deferred<>(() -> entries(file, text));
    for (UnsupportedFramework framework : FRAMEWORKS) {
      addFirst(
          framework,
          framework.settings().stream()
              .filter(marker -> marker.mayOccurIn(text.content(), file.kind()))
              .filter(marker -> !marker.brokerNeutral() || connectsToKafka(framework, file))
              .flatMap(marker -> entries.get().stream().filter(marker::matches))
              .map(ConfigEntry::keySite));
    }
  }

  private static List<ConfigEntry> entries(SourceFile file, SourceText text) {
    return ConfigReaders.read(file, text).stream()
        .flatMap(content -> content.documents().stream())
        .flatMap(document -> document.entries().stream())
        .toList();
  }

  private boolean connectsToKafka(UnsupportedFramework framework, SourceFile file) {
    return builds.declares(file.path(), framework.artifacts());
  }

  private void addFirst(UnsupportedFramework framework, Stream<Site> sites) {
    sites
        .min(Comparator.naturalOrder())
        .ifPresent(site -> add(Kind.UNSUPPORTED_FRAMEWORK, framework.name(), site));
  }

  private void add(Kind kind, String name, Site site) {
    evidence
        .computeIfAbsent(
            new Use(builds.moduleOf(site.file()), kind, name), first -> new ArrayList<>())
        .add(site);
  }

  /** The use of one language or framework in one module. */
  private record Use(String module, Kind kind, String name) {
    CoverageGap gap(List<Site> onePerFile) {
      String extent =
          onePerFile.size() == 1 ? "this file" : onePerFile.size() + " files of this module";
      return new CoverageGap(
          onePerFile.get(0),
          kind,
          "%s is not supported, so its use of Kafka in %s was not checked.".formatted(name, extent),
          "Review the delivery guarantees of this code yourself; exclude it to accept the gap.");
    }
  }
}
