package dev.eoslint.analyzer.dialect.spring.bean;

import dev.eoslint.analyzer.dialect.spi.ModuleContext;
import dev.eoslint.analyzer.dialect.spi.TextParser;
import dev.eoslint.analyzer.dialect.spring.bean.BeanConditions.Match;
import dev.eoslint.analyzer.ir.Annotation;
import dev.eoslint.analyzer.kafka.KafkaVersion;
import dev.eoslint.analyzer.source.Deferred;
import dev.eoslint.analyzer.source.FileKind;
import dev.eoslint.analyzer.source.SourceFile;
import dev.eoslint.analyzer.source.SourceTree;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The configuration classes that the lists on the class path name, and those that the application
 * excludes.
 *
 * <p>Source: {@code AutoConfigurationImportSelector} of Spring Boot.
 */
@TextParser
final class AutoConfigurations {
  private static final Pattern QUALIFIED_NAME = Pattern.compile("\\w++(?:\\.\\w++)++");
  private static final Pattern COMMENT = Pattern.compile("(?m)#.*");

  private final ModuleContext module;
  private final Deferred<Set<String>> listed = new Deferred<>(this::read);
  private final Set<String> excluded = new HashSet<>();

  AutoConfigurations(ModuleContext module) {
    this.module = module;
  }

  Set<String> listed() {
    return listed.get();
  }

  private Set<String> read() {
    SourceTree sources = module.project().sources();
    return sources.files(FileKind.PROPERTIES).stream()
        .filter(file -> FileKind.registersBeans(file.name()) && isReadByBoot(file))
        .flatMap(file ->
            namesIn(COMMENT.matcher(sources.text(file).withoutComments().content()).replaceAll("")))
        .collect(Collectors.toSet());
  }

  static Stream<String> namesIn(String text) {
    return QUALIFIED_NAME.matcher(text).results().map(MatchResult::group);
  }

  /**
   * Boot 2.7 reads both kinds of list, earlier releases only spring.factories, and later ones only
   * the other.
   */
  private boolean isReadByBoot(SourceFile list) {
    Optional<KafkaVersion> boot =
        module.dependencies().version("org.springframework.boot:spring-boot");
    return !list.isInLibrary()
        || boot.map(version ->
                list.name().endsWith(".imports")
                    ? version.isMinorOrLater(KafkaVersion.of(2, 7))
                    : version.major() < 3)
            .orElse(true);
  }

  /** Notes what an annotation that enables auto-configuration excludes. */
  void exclude(Annotation annotation, TypeSymbol scope) {
    BeanConditions.classNames(annotation, scope, "exclude", "excludeName")
        .flatMap(Optional::stream)
        .forEach(excluded::add);
  }

  /** Returns whether a listed class is applied. */
  Match applies(String className) {
    if (excluded.contains(className)) {
      return Match.NO;
    }
    return Match.ofCases(
        module.configurations().springEnvironment().views().stream()
            .map(view ->
                view.all().stream()
                    .filter(property -> property.key().startsWith("spring.autoconfigure.exclude"))
                    .map(property ->
                        Match.of(
                            property
                                .value()
                                .text()
                                .map(text -> namesIn(text).noneMatch(className::equals))))
                    .reduce(Match.YES, Match::and)));
  }
}
