package dev.eoslint.analyzer.dialect.aop;

import dev.eoslint.analyzer.checker.program.AroundAdvice;
import dev.eoslint.analyzer.checker.program.AroundAdvice.Watched;
import dev.eoslint.analyzer.checker.program.Routine;
import dev.eoslint.analyzer.dialect.inject.AnnotationValue;
import dev.eoslint.analyzer.dialect.spring.bean.MergedAnnotation;
import dev.eoslint.analyzer.dialect.spring.bean.MergedAnnotations;
import dev.eoslint.analyzer.dialect.spring.delivery.ProxyAnnotations;
import dev.eoslint.analyzer.engine.exception.Failures;
import dev.eoslint.analyzer.ir.Method;
import dev.eoslint.analyzer.knowledge.library.Exceptions;
import dev.eoslint.analyzer.knowledge.names.Guess;
import dev.eoslint.analyzer.knowledge.names.LibraryName;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.source.Numerals;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Reads the annotations that make a proxy call {@code method} again, or another in its place.
 *
 * <p>Source: {@code AnnotationAwareRetryOperationsInterceptor} and {@code
 * RecoverAnnotationRecoveryHandler} of Spring Retry, {@code RetryAnnotationBeanPostProcessor} of
 * Spring 7, and {@code FallbackMethod} of Resilience4j.
 */
record RetryPolicies(MethodSymbol method) {
  private static final String SPRING_RETRY = "org.springframework.retry.annotation.Retryable";
  private static final String RECOVER = "org.springframework.retry.annotation.Recover";
  private static final String SPRING = "org.springframework.resilience.annotation.Retryable";
  private static final String MICRONAUT = "io.micronaut.retry.annotation.Retryable";
  private static final String MICROPROFILE = "org.eclipse.microprofile.faulttolerance.Retry";
  private static final String FALLBACK = "org.eclipse.microprofile.faulttolerance.Fallback";

  /** In the default order of their aspects, outermost first. */
  private static final List<String> RESILIENCE4J =
      List.of(
          "io.github.resilience4j.retry.annotation.Retry",
          "io.github.resilience4j.circuitbreaker.annotation.CircuitBreaker",
          "io.github.resilience4j.ratelimiter.annotation.RateLimiter",
          "io.github.resilience4j.timelimiter.annotation.TimeLimiter",
          "io.github.resilience4j.bulkhead.annotation.Bulkhead");

  private static final Set<String> OTHERS =
      Set.of(SPRING_RETRY, RECOVER, SPRING, MICRONAUT, MICROPROFILE, FALLBACK);

  /** An annotation. Spring's proxies, unlike generated subclasses, miss calls on {@code this}. */
  record Policy(
      Site site,
      AroundAdvice.Attempts attempts,
      List<Recovery> recoveries,
      List<String> notRecoverable,
      boolean seesSelf) {
    Policy certainIf(boolean known) {
      return new Policy(site, attempts.certainIf(known), recoveries, notRecoverable, seesSelf);
    }

    AroundAdvice advice(Function<MethodSymbol, Routine> lower) {
      return new AroundAdvice.Retry(
          site,
          attempts,
          recoveries.stream().map(each -> each.lowered(lower)).toList(),
          notRecoverable);
    }
  }

  /** A method for the failures of a type; {@code position} is that of its parameter, or -1. */
  record Recovery(MethodSymbol method, JavaType exception, int position) {
    static Recovery of(MethodSymbol method, int position) {
      return new Recovery(
          method,
          position < 0
              ? JavaType.library("java.lang.Throwable")
              : method.owner().resolve(method.declaration().parameters().get(position).type()),
          position);
    }

    private AroundAdvice.Recovery lowered(Function<MethodSymbol, Routine> lower) {
      String name = Exceptions.nameOf(exception.name());
      boolean ofOutage =
          exception.symbol().isEmpty()
              && !exception.name().startsWith("java.lang.")
              && !Failures.blamesRequest(name);
      return new AroundAdvice.Recovery(lower.apply(method), name, position, ofOutage);
    }
  }

  static boolean isAnnotation(String type) {
    return OTHERS.contains(type) || RESILIENCE4J.contains(type);
  }

  /** Returns the policies, outermost first. */
  List<Policy> all() {
    Method declared = method.declaration();
    if (declared.isConstructor()
        || declared.isStatic()
        || declared.isGenerated()
        || declared.modifiers().contains("private")
        || isRecover(method)) {
      return List.of();
    }
    return Stream.of(
            find(SPRING)
                .filter(found ->
                    mentions("EnableResilientMethods")
                        || mentions("RetryAnnotationBeanPostProcessor"))
                .map(RetryPolicies::ofSpring),
            RESILIENCE4J.stream().flatMap(this::ofResilience4j),
            find(SPRING_RETRY).filter(found -> mentions("EnableRetry")).map(this::ofSpringRetry),
            find(MICRONAUT).map(RetryPolicies::ofMicronaut),
            find(FALLBACK).map(this::ofFallback),
            find(MICROPROFILE).map(RetryPolicies::ofMicroProfile))
        .flatMap(Function.identity())
        .toList();
  }

  /** Returns where Spring Retry is given an interceptor, which replaces all other attributes. */
  Optional<Site> ownInterceptor() {
    return find(SPRING_RETRY)
        .filter(found -> found.member("interceptor").isPresent())
        .map(MergedAnnotation::site)
        .findFirst();
  }

  /** Returns whether a policy is the retry of Resilience4j, which its settings describe. */
  boolean isDescribedBySettings(Policy policy) {
    return find(RESILIENCE4J.getFirst()).anyMatch(found -> found.site().equals(policy.site()));
  }

  private Stream<MergedAnnotation> find(String type) {
    return Stream.concat(
            MergedAnnotations.on(method, type).stream(),
            MergedAnnotations.on(method.owner(), type).stream())
        .limit(1);
  }

  private boolean mentions(String word) {
    return !method.owner().project().filesContaining(word).isEmpty();
  }

  private static Policy ofSpring(MergedAnnotation found) {
    String unit = ProxyAnnotations.constant(found, "timeUnit");
    long delay =
        Arrays.stream(TimeUnit.values())
            .filter(each -> each.name().equals(unit))
            .findFirst()
            .orElse(TimeUnit.MILLISECONDS)
            .toMillis(number(found.elements("delayString", "delay"), 1000));
    AroundAdvice.Attempts attempts =
        new AroundAdvice.Attempts(
            1 + number(found.elements("maxRetriesString", "maxRetries"), 3),
            delay,
            found.exceptions("includes", "value"),
            found.exceptions("excludes"),
            true,
            Watched.CALL_AND_CHAIN,
            hasNone(found, "predicate") && namesKnownClasses(found, "excludes"));
    return new Policy(found.site(), attempts, List.of(), List.of(), false);
  }

  private Policy ofSpringRetry(MergedAnnotation found) {
    List<AnnotationValue> delays =
        found.elements("backoff").stream()
            .flatMap(backOff ->
                backOff.annotation().stream()
                    .flatMap(nested ->
                        Stream.of("delay", "value")
                            .flatMap(name ->
                                AnnotationValue.of(nested, name, backOff.scope()).stream())))
            .toList();
    AroundAdvice.Attempts attempts =
        new AroundAdvice.Attempts(
            number(found.elements("maxAttemptsExpression", "maxAttempts"), 3),
            number(delays, 1000),
            found.exceptions("retryFor", "value", "include"),
            found.exceptions("noRetryFor", "exclude"),
            true,
            Watched.CALL,
            hasNone(found, "exceptionExpression", "interceptor", "stateful")
                && namesKnownClasses(found, "noRetryFor", "exclude"));
    return new Policy(
        found.site(),
        attempts,
        recoverMethods(text(found, "recover")),
        found.exceptions("notRecoverable"),
        false);
  }

  /** Spring Retry takes a wider return type only if no method has the same one. */
  private List<Recovery> recoverMethods(Optional<String> name) {
    List<MethodSymbol> candidates =
        MergedAnnotations.methodsOf(method.owner()).stream()
            .filter(each ->
                name.map(each.declaration().name()::equals).orElseGet(() -> isRecover(each)))
            .toList();
    boolean exact = candidates.stream().anyMatch(this::returnsTheSame);
    return candidates.stream()
        .filter(each ->
            exact
                ? returnsTheSame(each)
                : ErasedTypes.mayFit(method.returnType(), each.returnType()))
        .filter(each ->
            takesArguments(
                afterException(each),
                (given, taken) ->
                    ErasedTypes.mayFit(given, taken) || ErasedTypes.isSubtype(taken, given)))
        .sorted(
            Comparator.<MethodSymbol, Integer>comparing(each -> -typesOf(each).size())
                .thenComparing(each -> !takesArguments(afterException(each), ErasedTypes::isSame)))
        .map(each -> Recovery.of(each, isException(each, 0) ? 0 : -1))
        .toList();
  }

  private static List<JavaType> afterException(MethodSymbol recover) {
    return typesOf(recover).stream().skip(isException(recover, 0) ? 1 : 0).toList();
  }

  /** Compares the parameters of {@code method} with {@code taken}, as far as both go. */
  private boolean takesArguments(List<JavaType> taken, BiPredicate<JavaType, JavaType> fits) {
    List<JavaType> given = typesOf(method);
    return IntStream.range(0, Math.min(given.size(), taken.size()))
        .allMatch(index -> fits.test(given.get(index), taken.get(index)));
  }

  /** An aspect does not see the annotations of a method that is overridden. */
  private Stream<Policy> ofResilience4j(String type) {
    boolean retries = type.endsWith(".Retry");
    Watched ofFuture =
        retries || type.endsWith(".TimeLimiter") ? Watched.FUTURE : Watched.CALL_AS_FUTURE;
    boolean future =
        Set.of("CompletableFuture", "CompletionStage").contains(method.returnType().simpleName());
    AroundAdvice.Attempts attempts =
        AroundAdvice.Attempts.of(retries ? 3 : 1, 500, future ? ofFuture : Watched.CALL_AND_CHAIN);
    return find(type)
        .filter(found -> method.owner().declaration().site().contains(found.site()))
        .map(found -> new Policy(found.site(), attempts, fallbackMethods(found), List.of(), false));
  }

  /** A fallback takes the exception, alone or after the arguments. A placeholder can name any. */
  private List<Recovery> fallbackMethods(MergedAnnotation found) {
    if (found.member("fallbackMethod").isEmpty()) {
      return List.of();
    }
    Optional<String> name =
        text(found, "fallbackMethod").filter(LibraryName.FALLBACK_METHOD_NAME::matches);
    int count = typesOf(method).size();
    return MergedAnnotations.methodsOf(method.owner()).stream()
        .filter(each ->
            name.map(each.declaration().name()::equals).orElseGet(() -> returnsTheSame(each)))
        .filter(each ->
            typesOf(each).size() == 1
                || (typesOf(each).size() == count + 1
                    && takesArguments(typesOf(each), ErasedTypes::isSame)))
        .filter(each -> ErasedTypes.mayFit(each.returnType(), method.returnType()))
        .filter(each -> isException(each, typesOf(each).size() - 1))
        .sorted(Comparator.comparing(each -> -typesOf(each).size()))
        .map(each -> Recovery.of(each, typesOf(each).size() - 1))
        .toList();
  }

  private static Policy ofMicronaut(MergedAnnotation found) {
    AroundAdvice.Attempts attempts =
        new AroundAdvice.Attempts(
            1 + number(found.elements("attempts"), 3),
            1000,
            found.exceptions("includes", "value"),
            found.exceptions("excludes"),
            false,
            Watched.CALL_AND_CHAIN,
            hasNone(found, "predicate", "capturedException")
                && namesKnownClasses(found, "excludes"));
    return new Policy(found.site(), attempts, List.of(), List.of(), true);
  }

  private static Policy ofMicroProfile(MergedAnnotation found) {
    AroundAdvice.Attempts attempts =
        new AroundAdvice.Attempts(
            1 + number(found.elements("maxRetries"), 3),
            number(found.elements("delay"), 0),
            found.exceptions("retryOn"),
            found.exceptions("abortOn"),
            true,
            Watched.CALL_AND_CHAIN,
            namesKnownClasses(found, "abortOn"));
    return new Policy(found.site(), attempts, List.of(), List.of(), true);
  }

  private Policy ofFallback(MergedAnnotation found) {
    List<JavaType> applyOn =
        found.elements("applyOn").stream()
            .flatMap(value -> value.className().map(value.scope()::named).stream())
            .toList();
    List<Recovery> recoveries =
        Stream.concat(
                text(found, "fallbackMethod").stream()
                    .flatMap(name -> method.owner().methods(name, typesOf(method).size()).stream())
                    .filter(each -> takesArguments(typesOf(each), ErasedTypes::isSame)),
                typesIn(found, "value").flatMap(handler -> handler.methods("handle", 1).stream()))
            .limit(1)
            .flatMap(each ->
                applyOn.isEmpty()
                    ? Stream.of(Recovery.of(each, -1))
                    : applyOn.stream().map(type -> new Recovery(each, type, -1)))
            .toList();
    return new Policy(
        found.site(), AroundAdvice.Attempts.ONE, recoveries, found.exceptions("skipOn"), true);
  }

  /** Returns the classes of the project that an attribute names. */
  static Stream<TypeSymbol> typesIn(MergedAnnotation found, String member) {
    return found.elements(member).stream()
        .flatMap(value ->
            value.className().map(value.scope()::named).flatMap(JavaType::symbol).stream());
  }

  private static boolean hasNone(MergedAnnotation found, String... members) {
    return Stream.of(members).allMatch(member -> found.member(member).isEmpty());
  }

  /** Returns whether it is known which exceptions extend the classes that attributes name. */
  private static boolean namesKnownClasses(MergedAnnotation found, String... members) {
    return found.elements(members).stream()
        .flatMap(value -> value.className().map(value.scope()::named).stream())
        .allMatch(type ->
            type.symbol().isPresent()
                || type.name().startsWith("java.")
                || Exceptions.isListed(Exceptions.nameOf(type.name())));
  }

  private static boolean isRecover(MethodSymbol method) {
    return !MergedAnnotations.on(method, RECOVER).isEmpty();
  }

  private boolean returnsTheSame(MethodSymbol other) {
    return other.returnType().simpleName().equals(method.returnType().simpleName());
  }

  private static boolean isException(MethodSymbol method, int position) {
    if (position >= typesOf(method).size()) {
      return false;
    }
    JavaType type = typesOf(method).get(position);
    return Stream.concat(
            Stream.of(type.name()),
            type.symbol().stream().flatMap(own -> own.superTypeNames().stream()))
        .anyMatch(Guess.FALLBACK_EXCEPTION::matches);
  }

  private static List<JavaType> typesOf(MethodSymbol method) {
    return method.parameterTypes().toList();
  }

  private static Optional<String> text(MergedAnnotation found, String member) {
    return found.member(member).flatMap(AnnotationValue::text);
  }

  private static int number(List<AnnotationValue> values, int otherwise) {
    return values.stream()
        .flatMap(value -> value.text().stream())
        .filter(Numerals::fitsInt)
        .map(Integer::parseInt)
        .findFirst()
        .orElse(otherwise);
  }
}
