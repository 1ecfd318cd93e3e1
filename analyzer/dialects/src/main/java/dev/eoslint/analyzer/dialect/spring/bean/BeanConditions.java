package dev.eoslint.analyzer.dialect.spring.bean;

import dev.eoslint.analyzer.config.spring.SpringEnvironment;
import dev.eoslint.analyzer.dialect.inject.AnnotationValue;
import dev.eoslint.analyzer.dialect.spi.ModuleContext;
import dev.eoslint.analyzer.environment.Configurations;
import dev.eoslint.analyzer.environment.VariableSearch;
import dev.eoslint.analyzer.ir.Annotation;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Decides the conditions of beans that depend on the application's properties and class path. Those
 * that depend on other beans are left to {@link BackingOff}.
 *
 * <p>Source: {@code OnPropertyCondition} and {@code OnClassCondition} of Spring Boot.
 */
record BeanConditions(ModuleContext module, Unset unset) {

  /** What is assumed of a property or profile that the application's files leave out. */
  enum Unset {
    /** A property stays unset, which is the rule for those of a library. */
    STAYS,
    /** It stays unset, unless a file for deployment names it. */
    STAYS_UNLESS_NAMED,
    MAY_BE_SET
  }

  BeanConditions(ModuleContext module) {
    this(module, Unset.STAYS);
  }

  /** An application has its own beans for a reason, so a deployment may well switch them on. */
  static BeanConditions ofOwnCode(ModuleContext module) {
    return new BeanConditions(module, Unset.MAY_BE_SET);
  }

  /** Whether conditions hold, in every profile. */
  enum Match {
    NO,
    MAYBE,
    YES;

    Match and(Match other) {
      return compareTo(other) <= 0 ? this : other;
    }

    static Match of(Optional<Boolean> known) {
      return known.map(holds -> holds ? YES : NO).orElse(MAYBE);
    }

    /** Returns what holds for cases of which any may apply. */
    static Match ofCases(Stream<Match> cases) {
      return cases.reduce((one, other) -> one == other ? one : MAYBE).orElse(MAYBE);
    }
  }

  Match of(TypeSymbol type) {
    return of(type.declaration().annotations(), type, new HashSet<>())
        .and(type.outer().map(this::of).orElse(Match.YES));
  }

  Match of(Annotation condition, TypeSymbol scope) {
    return of(condition, scope, new HashSet<>());
  }

  Match of(MethodSymbol method) {
    return of(method.declaration().annotations(), method.owner(), new HashSet<>());
  }

  private Match of(List<Annotation> annotations, TypeSymbol scope, Set<TypeSymbol> composed) {
    return annotations.stream()
        .map(annotation -> of(annotation, scope, composed))
        .reduce(Match.YES, Match::and);
  }

  private Match of(Annotation annotation, TypeSymbol scope, Set<TypeSymbol> composed) {
    Optional<TypeSymbol> declared = scope.resolveName(annotation.name()).flatMap(JavaType::symbol);
    if (declared.isPresent()) {
      return composed.add(declared.get())
          ? of(declared.get().declaration().annotations(), declared.get(), composed)
          : Match.YES;
    }
    return switch (annotation.simpleName()) {
      case "ConditionalOnProperty" -> onProperty(annotation, scope, "");
      case "ConditionalOnBooleanProperty" -> onProperty(annotation, scope, "true");
      case "ConditionalOnClass" -> onClasses(annotation, scope, true);
      case "ConditionalOnMissingClass" -> onClasses(annotation, scope, false);
      case BackingOff.ON_MISSING_BEAN, BackingOff.ON_BEAN -> Match.YES;
      case "Profile" -> onProfiles(annotation, scope);
      default -> annotation.simpleName().startsWith("Conditional") ? Match.MAYBE : Match.YES;
    };
  }

  private Match onProfiles(Annotation annotation, TypeSymbol scope) {
    return AnnotationValue.in(annotation, scope, "value")
        .map(value -> Match.of(value.text().flatMap(this::activates)))
        .max(Comparator.naturalOrder())
        .orElse(Match.MAYBE);
  }

  private Optional<Boolean> activates(String expression) {
    SpringEnvironment environment = module.configurations().springEnvironment();
    return environment
        .activates(expression)
        .or(() ->
            unset == Unset.STAYS_UNLESS_NAMED && seesAllSettings()
                ? new DefaultProfiles(module.configurations(), module.project())
                    .activate(expression)
                : Optional.empty());
  }

  private Match onProperty(Annotation annotation, TypeSymbol scope, String expectedByDefault) {
    Optional<String> prefix = prefixOf(annotation, scope);
    Optional<String> expected = text(annotation, "havingValue", scope, expectedByDefault);
    Optional<Boolean> ifMissing =
        text(annotation, "matchIfMissing", scope, "false").map(Boolean::valueOf);
    if (prefix.isEmpty() || expected.isEmpty()) {
      return Match.MAYBE;
    }
    return AnnotationValue.in(annotation, scope, "name", "value")
        .map(AnnotationValue::text)
        .map(name ->
            name.map(known -> onProperty(prefix.get() + known, expected.get(), ifMissing))
                .orElse(Match.MAYBE))
        .reduce(Match.YES, Match::and);
  }

  boolean isMetByFixedProperties(Annotation condition, TypeSymbol scope) {
    return condition.simpleName().endsWith("Property")
        && of(condition, scope) == Match.YES
        && AnnotationValue.in(condition, scope, "name", "value")
            .allMatch(
                name -> isSettled(prefixOf(condition, scope).orElse("") + name.text().orElse("")));
  }

  private static Optional<String> prefixOf(Annotation condition, TypeSymbol scope) {
    return text(condition, "prefix", scope, "")
        .map(text -> text.isEmpty() || text.endsWith(".") ? text : text + ".");
  }

  /** Returns the values that the condition on a class asks of properties. */
  static Map<String, String> requiredBy(TypeSymbol type) {
    Map<String, String> required = new HashMap<>();
    for (Annotation condition :
        type.declaration().annotation("ConditionalOnProperty").stream().toList()) {
      Optional<String> prefix = prefixOf(condition, type);
      String value = text(condition, "havingValue", type, "").orElse("");
      if (prefix.isPresent() && !value.isEmpty()) {
        AnnotationValue.in(condition, type, "name", "value")
            .flatMap(name -> name.text().stream())
            .forEach(name -> required.put(prefix.get() + name, value));
      }
    }
    return required;
  }

  static boolean matchesIfMissing(TypeSymbol type) {
    return type.declaration()
        .annotation("ConditionalOnProperty")
        .flatMap(condition -> text(condition, "matchIfMissing", type, "false"))
        .filter("false"::equals)
        .isEmpty();
  }

  private Match onProperty(String name, String expected, Optional<Boolean> ifMissing) {
    SpringEnvironment environment = module.configurations().springEnvironment();
    Match match =
        Match.ofCases(
            environment.views().stream()
                .map(view ->
                    Match.of(
                        view.find(name)
                            .map(property ->
                                property
                                    .value()
                                    .text()
                                    .map(text ->
                                        expected.isEmpty()
                                            ? !text.equalsIgnoreCase("false")
                                            : text.equalsIgnoreCase(expected)))
                            .orElse(ifMissing.filter(any -> environment.complete())))));
    return match == Match.NO && unset != Unset.STAYS && !isSettled(name) ? Match.MAYBE : match;
  }

  /** Returns whether a property is taken to be as the files have it. */
  private boolean isSettled(String name) {
    VariableSearch search = new VariableSearch(module.configurations());
    return seesAllSettings()
        && (search.isFixed(name)
            || (unset == Unset.STAYS_UNLESS_NAMED && isNamedNowhere(name, search)));
  }

  private boolean isNamedNowhere(String name, VariableSearch search) {
    return !search.maybeSet(name)
        && search.entriesEndingIn(name).findAny().isEmpty()
        && module.project().filesContaining(name).stream()
            .map(module.project()::contentOf)
            .noneMatch(code ->
                code.contains("setProperty")
                    || code.contains("setDefaultProperties")
                    || code.contains("SpringApplicationBuilder"))
        && module.configurations().springEnvironment().views().stream()
            .allMatch(view -> view.find(name).isEmpty());
  }

  private boolean seesAllSettings() {
    Configurations configurations = module.configurations();
    return configurations.springEnvironment().complete()
        && !configurations.hasUnreadPropertySources();
  }

  private Match onClasses(Annotation annotation, TypeSymbol scope, boolean wanted) {
    return classNames(annotation, scope, "value", "name")
        .map(name -> Match.of(name.flatMap(this::exists).map(present -> present == wanted)))
        .reduce(Match.YES, Match::and);
  }

  private Optional<Boolean> exists(String className) {
    // Code that is analyzed for its use of Kafka runs with the classes for it.
    boolean ofKafka =
        unset != Unset.STAYS
            && (SpringTypes.isKnown(className)
                || className.startsWith("org.apache.kafka.clients."));
    return ofKafka || module.project().type(className).isPresent()
        ? Optional.of(true)
        : module.classPath().hasClass(className);
  }

  /**
   * Returns the classes that members name by literal or by text, and nothing for one that is not
   * known.
   */
  static Stream<Optional<String>> classNames(
      Annotation annotation, TypeSymbol scope, String... members) {
    return AnnotationValue.in(annotation, scope, members)
        .map(value -> value.className().or(value::text).map(name -> name.replace('$', '.')));
  }

  private static Optional<String> text(
      Annotation annotation, String member, TypeSymbol scope, String byDefault) {
    return AnnotationValue.of(annotation, member, scope)
        .map(AnnotationValue::text)
        .orElse(Optional.of(byDefault));
  }
}
