package dev.eoslint.analyzer.engine.query;

import dev.eoslint.analyzer.ir.Annotation;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Method;
import dev.eoslint.analyzer.ir.Statement;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol.FieldSymbol;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The constructor and initialization methods with which a dependency injection container, or an
 * unknown caller, sets up an object of a class. The interpreter runs them to create the receiver of
 * an entry point.
 *
 * @param constructor the one that is marked for injection, or else one that computes the arguments
 *     of another, or else the accessible one with most parameters
 * @param starters the methods that may run after the constructor, in order
 */
public record Lifecycle(Optional<MethodSymbol> constructor, List<Starter> starters) {

  /**
   * A method that a container calls, or one without parameters that gives a value to a client.
   *
   * @param clients the fields with clients that it gives a value to
   */
  public record Starter(MethodSymbol method, boolean annotated, List<String> clients) {

    /** Returns whether it runs, where {@code open} tells the fields that have no value yet. */
    public boolean runs(Predicate<String> open) {
      return annotated || clients.stream().anyMatch(open);
    }
  }

  /**
   * Finds that of {@code type}.
   *
   * @param injecting the annotations that mark a constructor for injection
   * @param isClient whether some semantics follow the objects of a type
   */
  public static Lifecycle of(
      TypeSymbol type, Set<String> injecting, FieldChanges changes, Predicate<JavaType> isClient) {
    return new Lifecycle(
        chosenConstructor(type, injecting),
        type.lineage().stream()
            .flatMap(each -> starters(each, changes, isClient))
            // A container injects through setters before it calls the methods without parameters.
            .sorted(
                Comparator.comparing(
                    starter -> starter.method().declaration().parameters().isEmpty()))
            .toList());
  }

  private static Stream<Starter> starters(
      TypeSymbol type, FieldChanges changes, Predicate<JavaType> isClient) {
    List<FieldSymbol> clients =
        type.lineage().stream()
            .flatMap(each -> FieldChanges.instanceFields(each).stream())
            .filter(field -> isClient.test(field.type()))
            .toList();
    return FieldChanges.instanceMethods(type)
        .map(method ->
            new Starter(method, changes.isStarting(method.declaration()), opened(method, clients)))
        .filter(starter -> starter.runs(field -> true))
        // A method that opens a consumer and goes on to read it in a loop is an entry point
        // instead.
        .filter(starter -> starter.clients().isEmpty() || !PollLoops.isReachedBy(starter.method()));
  }

  private static List<String> opened(MethodSymbol method, List<FieldSymbol> clients) {
    // The container calls a bean method by itself, so as a starter it would make a second client.
    if (Stream.of("Bean", "Produces", "Provides").anyMatch(method.declaration()::hasAnnotation)) {
      return List.of();
    }
    return clients.stream()
        .filter(field ->
            method.declaration().parameters().isEmpty() && FieldChanges.assigns(method, field))
        .map(field -> field.declaration().name())
        .toList();
  }

  private static Optional<MethodSymbol> chosenConstructor(TypeSymbol type, Set<String> injecting) {
    List<Method> constructors =
        type.declaration().methods().stream().filter(Method::isConstructor).toList();
    Optional<Method> marked =
        constructors.stream()
            .filter(each ->
                each.annotations().stream()
                    .map(Annotation::simpleName)
                    .anyMatch(injecting::contains))
            .findFirst();
    return marked
        .or(() -> constructors.stream().filter(Lifecycle::computesArguments).findFirst())
        .or(() ->
            constructors.stream()
                .max(
                    Comparator.comparing((Method each) -> !each.modifiers().contains("private"))
                        .thenComparingInt(each -> each.parameters().size())))
        .map(method -> new MethodSymbol(type, method));
  }

  /** The constructor that it calls is then mostly there for tests, and shows less. */
  private static boolean computesArguments(Method constructor) {
    return constructor.modifiers().contains("public")
        && constructor.body().stream()
            .flatMap(body -> body.statements().stream().limit(1))
            .anyMatch(first ->
                first instanceof Statement.ConstructorCall call
                    && !call.toSuper()
                    && call.arguments().stream()
                        .anyMatch(argument ->
                            argument instanceof Expression.Call
                                || argument instanceof Expression.Creation));
  }
}
