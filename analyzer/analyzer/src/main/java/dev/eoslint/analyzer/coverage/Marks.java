package dev.eoslint.analyzer.coverage;

import dev.eoslint.analyzer.config.ConfigEntry;
import dev.eoslint.analyzer.config.ConfigReaders;
import dev.eoslint.analyzer.coverage.UnsupportedFramework.TypeMarker;
import dev.eoslint.analyzer.model.CoverageGap.Kind;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.source.Deferred;
import dev.eoslint.analyzer.source.Derivation;
import dev.eoslint.analyzer.source.SourceFile;
import dev.eoslint.analyzer.source.SourceText;
import dev.eoslint.analyzer.source.SourceTree;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Finds the imports and configuration keys that show an unsupported framework or language. */
final class Marks {
  static final String KOTLIN = "Kotlin";

  static final List<UnsupportedFramework> FRAMEWORKS = UnsupportedFramework.load();

  private static final List<String> TYPES = typeMarkers().map(TypeMarker::type).distinct().toList();
  private static final List<String> PACKAGES =
      typeMarkers().map(TypeMarker::rootPackage).distinct().toList();

  private static final Derivation<List<Mark>> IN_JAVA = (file, text) -> inJava(text);
  private static final Derivation<List<Mark>> IN_OTHER_LANGUAGE =
      (file, text) -> inOtherLanguage(file, text);
  private static final Derivation<List<Mark>> IN_CONFIGURATION =
      (file, text) -> inConfiguration(file, text);

  private final SourceTree sources;
  private final Predicate<SourceFile> mayNameType;

  /**
   * A sign of a framework or language.
   *
   * @param artifacts the dependencies of which the build must name one for this to be about Kafka;
   *     empty if it is in any case
   */
  record Mark(Kind kind, String name, Site site, List<String> artifacts) {}

  Marks(SourceTree sources) {
    this.sources = sources;
    this.mayNameType = sources.perhapsContaining(TYPES);
  }

  List<Mark> in(SourceFile file) {
    return switch (file.kind()) {
      case JAVA -> mayNameType.test(file) ? sources.derived(file, IN_JAVA) : List.of();
      case OTHER_JVM_SOURCE ->
          file.matters() ? sources.derived(file, IN_OTHER_LANGUAGE) : List.of();
      // The bindings of a broker-neutral framework need not mention Kafka.
      case PROPERTIES, YAML, JSON ->
          file.matters() || file.name().startsWith("application")
              ? sources.derived(file, IN_CONFIGURATION)
              : List.of();
      default -> List.of();
    };
  }

  private static Stream<TypeMarker> typeMarkers() {
    return FRAMEWORKS.stream().flatMap(framework -> framework.types().stream());
  }

  private static List<Mark> inOtherLanguage(SourceFile file, SourceText text) {
    return Imports.of(text).findKafkaLibrary().stream()
        .map(site -> new Mark(Kind.UNSUPPORTED_LANGUAGE, languageOf(file), site, List.of()))
        .toList();
  }

  private static String languageOf(SourceFile file) {
    if (file.name().endsWith(".kt")) {
      return KOTLIN;
    }
    return file.name().endsWith(".scala") ? "Scala" : "Groovy";
  }

  private static List<Mark> inJava(SourceText text) {
    if (PACKAGES.stream().noneMatch(text.content()::contains)) {
      return List.of();
    }
    Imports imports = Imports.of(text);
    List<Mark> marks = new ArrayList<>();
    for (UnsupportedFramework framework : FRAMEWORKS) {
      for (TypeMarker marker : framework.types()) {
        imports
            .find(marker.rootPackage(), marker.type())
            .ifPresent(site -> marks.add(mark(framework, site, marker.brokerNeutral())));
      }
    }
    return marks;
  }

  private static List<Mark> inConfiguration(SourceFile file, SourceText text) {
    Deferred<List<ConfigEntry>> entries = new Deferred<>(() -> entries(file, text));
    List<Mark> marks = new ArrayList<>();
    for (UnsupportedFramework framework : FRAMEWORKS) {
      for (UnsupportedFramework.SettingMarker marker : framework.settings()) {
        if (marker.mayOccurIn(text.content(), file.kind())) {
          entries.get().stream()
              .filter(marker::matches)
              .forEach(
                  entry -> marks.add(mark(framework, entry.keySite(), marker.brokerNeutral())));
        }
      }
    }
    return marks;
  }

  private static List<ConfigEntry> entries(SourceFile file, SourceText text) {
    return ConfigReaders.read(file, text).stream().flatMap(content -> content.entries()).toList();
  }

  private static Mark mark(UnsupportedFramework framework, Site site, boolean brokerNeutral) {
    return new Mark(
        Kind.UNSUPPORTED_FRAMEWORK,
        framework.name(),
        site,
        brokerNeutral ? framework.artifacts() : List.of());
  }
}
