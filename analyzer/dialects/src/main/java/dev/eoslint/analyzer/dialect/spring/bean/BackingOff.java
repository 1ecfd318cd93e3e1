package dev.eoslint.analyzer.dialect.spring.bean;

import dev.eoslint.analyzer.dialect.spring.bean.BeanConditions.Match;
import dev.eoslint.analyzer.dialect.spring.bean.SpringBeans.Bean;
import dev.eoslint.analyzer.engine.domain.Scalars;
import dev.eoslint.analyzer.ir.Annotation;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.knowledge.names.LibraryName;
import dev.eoslint.analyzer.knowledge.names.Words;
import dev.eoslint.analyzer.library.ClassPath;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides the conditions of a library's beans on other beans: those of the application, of other
 * libraries, and of Boot's own configuration for Kafka.
 *
 * <p>Source: {@code OnBeanCondition}, {@code AutoConfigurationSorter} and {@code
 * KafkaAutoConfiguration} of Spring Boot.
 */
final class BackingOff {
  static final String ON_MISSING_BEAN = "ConditionalOnMissingBean";
  static final String ON_BEAN = "ConditionalOnBean";

  private static final String BOOTS = "KafkaAutoConfiguration";

  private final List<Bean> all;
  private final ClassPath classPath;
  private final Map<Bean, Set<String>> lineage = new HashMap<>();
  private final Function<String, List<TypeSymbol>> components;
  private final Predicate<TypeSymbol> autoConfigured;

  /**
   * Takes every bean method that may exist, and what finds the annotated classes of a type by its
   * simple name.
   */
  BackingOff(
      List<Bean> all,
      ClassPath classPath,
      Function<String, List<TypeSymbol>> components,
      Predicate<TypeSymbol> autoConfigured) {
    this.all = all;
    this.classPath = classPath;
    this.components = components;
    this.autoConfigured = autoConfigured;
  }

  Match of(Bean bean) {
    return Stream.concat(
            bean.method().declaration().annotations().stream(),
            bean.method()
                .owner()
                .enclosing()
                .flatMap(type -> type.declaration().annotations().stream()))
        .map(annotation ->
            switch (annotation.simpleName()) {
              case ON_MISSING_BEAN ->
                  wanted(annotation, bean)
                      .map(each -> isMissing(each, bean))
                      .reduce(Match.YES, Match::and);
              // Boot has more beans than are known here, so one that is not found may still
              // exist.
              case ON_BEAN ->
                  wanted(annotation, bean)
                          .allMatch(each ->
                              each.filter(name ->
                                      isOfBoot(name)
                                          || others(name, bean)
                                              .anyMatch(other -> !other.isConditional()))
                                  .isPresent())
                      ? Match.YES
                      : Match.MAYBE;
              default -> Match.YES;
            })
        .reduce(Match.YES, Match::and);
  }

  /** Returns whether {@code bean} is only made if there is no other of {@code type}. */
  static boolean yieldsTo(TypeSymbol type, Bean bean) {
    return bean.method().declaration().annotations().stream()
        .filter(each -> each.simpleName().equals(ON_MISSING_BEAN))
        .flatMap(condition -> wanted(condition, bean))
        .anyMatch(Optional.of(type.qualifiedName())::equals);
  }

  /** Returns the qualified types and the bean names that a condition asks for. */
  private static Stream<Optional<String>> wanted(Annotation condition, Bean bean) {
    TypeSymbol scope = bean.method().owner();
    List<Optional<String>> named =
        BeanConditions.classNames(condition, scope, "value", "type", "name").toList();
    if (condition
        .member("annotation")
        .or(() -> condition.member("parameterizedContainer"))
        .isPresent()) {
      return Stream.of(Optional.empty());
    }
    return named.isEmpty() ? Stream.of(Optional.of(bean.type().name())) : named.stream();
  }

  private Match isMissing(Optional<String> wanted, Bean bean) {
    if (wanted.isEmpty()) {
      return Match.MAYBE;
    }
    List<Bean> earlier =
        others(wanted.get(), bean).filter(other -> comesFirst(other, bean)).toList();
    boolean component =
        components.apply(Words.afterLastDot(wanted.get())).stream()
            .anyMatch(type -> Site.libraryOf(type.file().path()).isEmpty());
    if (component
        || earlier.stream().anyMatch(other -> !other.isConditional())
        || (isOfBoot(wanted.get()) && followsBoot(bean))) {
      return Match.NO;
    }
    return earlier.isEmpty() ? Match.YES : Match.MAYBE;
  }

  private Stream<Bean> others(String wanted, Bean bean) {
    return all.stream()
        .filter(other -> !other.equals(bean))
        .filter(other ->
            other.names().contains(wanted)
                || lineage.computeIfAbsent(other, this::typesOf).contains(wanted));
  }

  private Set<String> typesOf(Bean bean) {
    return Stream.concat(
            Stream.of(bean.type().name()),
            bean.type().symbol().stream().flatMap(type -> type.superTypeNames().stream()))
        .flatMap(type -> classPath.lineageOf(type).stream())
        .collect(Collectors.toSet());
  }

  /**
   * The application's configuration precedes all auto-configurations, and within a class the
   * methods keep their order.
   */
  private boolean comesFirst(Bean other, Bean bean) {
    if (other.site().library().isEmpty()) {
      return true;
    }
    TypeSymbol one = outermost(other);
    TypeSymbol two = outermost(bean);
    if (one.equals(two)) {
      return other.site().compareTo(bean.site()) < 0;
    }
    if (autoConfigured.test(one) != autoConfigured.test(two)) {
      return autoConfigured.test(two);
    }
    String first = one.declaration().name();
    String second = two.declaration().name();
    return !orders(two, "before", first)
        && !orders(one, "after", second)
        && (orders(one, "before", second)
            || orders(two, "after", first)
            || (rank(one) == rank(two)
                ? one.qualifiedName().compareTo(two.qualifiedName()) < 0
                : rank(one) < rank(two)));
  }

  private boolean followsBoot(Bean bean) {
    TypeSymbol configuration = outermost(bean);
    return autoConfigured.test(configuration)
        && !orders(configuration, "before", BOOTS)
        && (orders(configuration, "after", BOOTS)
            || (rank(configuration) == 0
                ? configuration.qualifiedName().compareTo("org.springframework.boot") > 0
                : rank(configuration) > 0));
  }

  /**
   * Returns the value of {@code @AutoConfigureOrder}, which decides before the name does. Boot's
   * own has 0.
   */
  private static long rank(TypeSymbol configuration) {
    return configuration
        .declaration()
        .annotation("AutoConfigureOrder")
        .flatMap(order -> order.member("value"))
        .map(BackingOff::number)
        .orElse(0L);
  }

  private static long number(Expression code) {
    if (code instanceof Expression.Literal literal && Scalars.isNumber(literal.text())) {
      return Long.parseLong(literal.text());
    } else if (code instanceof Expression.Unary signed && signed.operator().equals("-")) {
      return -number(signed.operand());
    } else if (code instanceof Expression.Binary sum && Set.of("-", "+").contains(sum.operator())) {
      return number(sum.left())
          + (sum.operator().equals("-") ? -number(sum.right()) : number(sum.right()));
    }
    return switch (code instanceof Expression.Select constant
        ? constant.name()
        : code.simpleName().orElse("")) {
      case "HIGHEST_PRECEDENCE", "MIN_VALUE" -> Integer.MIN_VALUE;
      case "LOWEST_PRECEDENCE", "MAX_VALUE" -> Integer.MAX_VALUE;
      default -> 0;
    };
  }

  private static TypeSymbol outermost(Bean bean) {
    return bean.method().owner().enclosing().reduce((inner, outer) -> outer).orElseThrow();
  }

  /** Returns whether a class asks to be configured {@code before} or {@code after} another one. */
  private static boolean orders(TypeSymbol type, String direction, String other) {
    return type.declaration().annotations().stream()
        .flatMap(annotation ->
            annotation.simpleName().equalsIgnoreCase("AutoConfigure" + direction)
                ? BeanConditions.classNames(annotation, type, "value", "name")
                : BeanConditions.classNames(annotation, type, direction, direction + "Name"))
        .flatMap(Optional::stream)
        .anyMatch(name -> Words.afterLastDot(name).equals(other));
  }

  private static boolean isOfBoot(String wanted) {
    return LibraryName.BOOT_KAFKA_BEAN.matches(Words.afterLastDot(wanted));
  }
}
