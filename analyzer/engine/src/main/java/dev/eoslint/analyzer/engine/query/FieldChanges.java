package dev.eoslint.analyzer.engine.query;

import dev.eoslint.analyzer.ir.Annotation;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Method;
import dev.eoslint.analyzer.ir.TreeWalk;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol.FieldSymbol;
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
 * Finds, from syntax, whether the instance methods of a class assign one of its fields, or change
 * the map in it, after construction and initialization. Answers are cached per field. {@link
 * FieldWrites} searches the rest of the project too.
 */
public final class FieldChanges {

  private final Set<String> initialisers;
  private final Map<MethodSymbol, Change> byMethod = new HashMap<>();
  private final Map<FieldSymbol, Boolean> assignedLater = new HashMap<>();
  private final Map<FieldSymbol, Boolean> filledLater = new HashMap<>();

  /** Takes the simple names of the annotations that mark a method to run after construction. */
  public FieldChanges(Set<String> initialisers) {
    this.initialisers = initialisers;
  }

  /**
   * What a method changes.
   *
   * @param assigned the names that it gives a value to
   * @param filled the names whose map it changes
   */
  private record Change(Set<String> assigned, Set<String> filled) {}

  /** Returns whether a method gives a value to {@code field} after the object has started. */
  public boolean isAssignedLater(FieldSymbol field) {
    return !field.declaration().isFinal()
        && assignedLater.computeIfAbsent(field, asked -> isChangedLater(asked, Change::assigned));
  }

  /** Returns whether a method changes the map in {@code field} after the object has started. */
  public boolean isFilledLater(FieldSymbol field) {
    return filledLater.computeIfAbsent(field, asked -> isChangedLater(asked, Change::filled));
  }

  /**
   * Returns the keys of the later changes of the map in {@code field}, if each is a single put in
   * its own class.
   */
  public Optional<List<Expression>> laterKeys(FieldSymbol field) {
    List<Expression.Call> writes =
        instanceMethods(field.owner()).stream()
            .filter(method -> !isStarting(method) && changes(method, field, Change::filled))
            .flatMap(method -> TreeWalk.find(Expression.Call.class, method))
            .filter(call -> MapUses.writtenBy(call).anyMatch(field.declaration().name()::equals))
            .toList();
    return writes.isEmpty()
            || isHandedOn(field, method -> !method.isConstructor() && !isStarting(method))
            || isAssignedLater(field)
            || field.declaration().modifiers().contains("protected")
            || writes.stream().anyMatch(call -> call.arguments().size() != 2)
        ? Optional.empty()
        : Optional.of(writes.stream().map(call -> call.arguments().get(0)).toList());
  }

  /** Returns the only method that assigns or fills a private field after its object has started. */
  public Optional<MethodSymbol> onlyWriterOf(FieldSymbol field) {
    List<Method> writers =
        instanceMethods(field.owner()).stream()
            .filter(
                method ->
                    !isStarting(method)
                        && (assigns(method, field) || changes(method, field, Change::filled)))
            .toList();
    return writers.size() == 1
            && !isHandedOn(field, method -> !method.site().equals(writers.get(0).site()))
            && field.declaration().modifiers().contains("private")
        ? Optional.of(new MethodSymbol(field.owner(), writers.get(0)))
        : Optional.empty();
  }

  /**
   * Returns whether some of the methods of its class pass the map in {@code field} to code that may
   * change it.
   */
  public static boolean isHandedOn(FieldSymbol field, Predicate<Method> among) {
    String name = field.declaration().name();
    return field.owner().declaration().methods().stream()
        .filter(among.and(method -> method.mayMention(name)))
        .flatMap(method -> TreeWalk.find(Expression.class, method))
        .flatMap(MapUses::handedOnBy)
        .anyMatch(name::equals);
  }

  /** Returns whether {@code method}, of the type that declares {@code field}, gives it a value. */
  boolean assigns(Method method, FieldSymbol field) {
    return changes(method, field, Change::assigned);
  }

  boolean isChangedOnStartup(FieldSymbol field) {
    return instanceMethods(field.owner()).stream()
        .filter(this::isStarting)
        .anyMatch(
            method ->
                assigns(method, field)
                    || changes(method, field, Change::filled)
                    || assignsByClassName(method, field));
  }

  private static boolean assignsByClassName(Method method, FieldSymbol field) {
    return TreeWalk.find(Expression.Assignment.class, method)
        .anyMatch(
            write ->
                write.target() instanceof Expression.Select select
                    && select.name().equals(field.declaration().name())
                    && select.scope().isName(field.owner().declaration().name()));
  }

  private boolean isChangedLater(FieldSymbol field, Function<Change, Set<String>> way) {
    TypeSymbol owner = field.owner();
    Stream<TypeSymbol> heirs =
        field.declaration().modifiers().contains("protected")
            ? owner.project().subtypesOf(owner)
            : Stream.empty();
    return Stream.concat(Stream.of(owner), heirs)
        .flatMap(type -> instanceMethods(type).stream())
        .anyMatch(method -> !isStarting(method) && changes(method, field, way));
  }

  private boolean changes(Method method, FieldSymbol field, Function<Change, Set<String>> way) {
    String name = field.declaration().name();
    MethodSymbol symbol = new MethodSymbol(field.owner(), method);
    return method.mayMention(name)
        && way.apply(byMethod.computeIfAbsent(symbol, FieldChanges::find)).contains(name);
  }

  /** Returns the instance fields that {@code type} itself declares. */
  public static List<FieldSymbol> instanceFields(TypeSymbol type) {
    return type.declaration().fields().stream()
        .filter(field -> !field.isStatic())
        .map(field -> new FieldSymbol(type, field))
        .toList();
  }

  /** Returns whether a container calls {@code method} when it has constructed the object. */
  boolean isStarting(Method method) {
    return method.annotations().stream()
        .map(Annotation::simpleName)
        .anyMatch(initialisers::contains);
  }

  /** Returns the instance methods with a body that {@code type} itself declares. */
  static List<Method> instanceMethods(TypeSymbol type) {
    return type.declaration().methods().stream()
        .filter(
            method -> !method.isConstructor() && !method.isStatic() && method.body().isPresent())
        .toList();
  }

  private static Change find(MethodSymbol method) {
    return new Change(
        CallStack.partsOf(method, Expression.Assignment.class)
            .flatMap(assignment -> assignment.target().variableName().stream())
            .collect(Collectors.toSet()),
        CallStack.partsOf(method, Expression.Call.class)
            .flatMap(MapUses::writtenBy)
            .collect(Collectors.toSet()));
  }
}
