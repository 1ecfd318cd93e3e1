package dev.eoslint.analyzer.engine.query;

import dev.eoslint.analyzer.ir.Annotation;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Method;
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
import java.util.stream.Stream;

/**
 * Finds, from syntax, whether the instance methods of a class assign one of its fields, or change
 * the map in it, after construction and initialization. Answers are cached per field. {@link
 * FieldWrites} searches the rest of the project too.
 */
public final class FieldChanges {

  private final Set<String> initialisers;

  private final Map<FieldSymbol, Boolean> assignedLater = new HashMap<>();
  private final Map<FieldSymbol, Boolean> filledLater = new HashMap<>();

  /** Takes the simple names of the annotations that mark a method to run after construction. */
  public FieldChanges(Set<String> initialisers) {
    this.initialisers = initialisers;
  }

  /** Returns whether a method gives a value to {@code field} after the object has started. */
  public boolean isAssignedLater(FieldSymbol field) {
    return !field.declaration().isFinal()
        && assignedLater.computeIfAbsent(
            field, asked -> laterMethods(asked).anyMatch(method -> assigns(method, asked)));
  }

  /** Returns whether a method changes the map in {@code field} after the object has started. */
  public boolean isFilledLater(FieldSymbol field) {
    return filledLater.computeIfAbsent(
        field, asked -> laterMethods(asked).anyMatch(method -> fills(method, asked)));
  }

  /**
   * Returns the keys of the later changes of the map in {@code field}, if each is a single put in
   * its own class.
   */
  public Optional<List<Expression>> laterKeys(FieldSymbol field) {
    List<Expression> writes =
        laterMethods(field).flatMap(method -> usesOf(field, method, MapUses::writtenBy)).toList();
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
    List<MethodSymbol> writers =
        laterMethods(field)
            .filter(method -> assigns(method, field) || fills(method, field))
            .toList();
    return writers.size() == 1
            && !isHandedOn(
                field, method -> !method.site().equals(writers.get(0).declaration().site()))
            && field.declaration().modifiers().contains("private")
        ? Optional.of(writers.get(0))
        : Optional.empty();
  }

  /**
   * Returns whether some of the methods of its class pass the map in {@code field} to code that may
   * change it.
   */
  public static boolean isHandedOn(FieldSymbol field, Predicate<Method> among) {
    return field
        .owner()
        .declaredMethods(among)
        .flatMap(method -> usesOf(field, method, MapUses::handedOnBy))
        .findAny()
        .isPresent();
  }

  /** Returns whether {@code method} gives a value to a field of its own object. */
  static boolean assigns(MethodSymbol method, FieldSymbol field) {
    return usesOf(
            field,
            method,
            code ->
                code instanceof Expression.Assignment it ? Stream.of(it.target()) : Stream.empty())
        .findAny()
        .isPresent();
  }

  private static boolean fills(MethodSymbol method, FieldSymbol field) {
    return usesOf(field, method, MapUses::writtenBy).findAny().isPresent();
  }

  boolean isChangedOnStartup(FieldSymbol field) {
    return instanceMethods(field.owner())
        .anyMatch(method ->
            isStarting(method.declaration()) && (assigns(method, field) || fills(method, field)));
  }

  /**
   * Returns the methods that may run once the object has started, those of heirs too for a
   * protected field.
   */
  private Stream<MethodSymbol> laterMethods(FieldSymbol field) {
    TypeSymbol owner = field.owner();
    Stream<TypeSymbol> heirs =
        field.declaration().modifiers().contains("protected")
            ? owner.project().subtypesOf(owner)
            : Stream.empty();
    return Stream.concat(Stream.of(owner), heirs)
        .flatMap(FieldChanges::instanceMethods)
        .filter(method -> !isStarting(method.declaration()));
  }

  /**
   * Returns the expressions of a method that have a field of its own object among these operands.
   */
  private static Stream<Expression> usesOf(
      FieldSymbol field, MethodSymbol method, Function<Expression, Stream<Expression>> operands) {
    return !method.mayUse(field)
        ? Stream.empty()
        : method
            .find(Expression.class)
            .filter(code ->
                operands
                    .apply(code)
                    .anyMatch(operand ->
                        (operand.variableName().isPresent() || field.declaration().isStatic())
                            && method.part(operand).mayName(field)));
  }

  /** Returns the instance fields that {@code type} itself declares. */
  public static List<FieldSymbol> instanceFields(TypeSymbol type) {
    return type.declaredFields().filter(field -> !field.declaration().isStatic()).toList();
  }

  /** Returns whether a container calls {@code method} when it has constructed the object. */
  boolean isStarting(Method method) {
    return method.annotations().stream()
        .map(Annotation::simpleName)
        .anyMatch(initialisers::contains);
  }

  /** Returns the instance methods with a body that {@code type} itself declares. */
  static Stream<MethodSymbol> instanceMethods(TypeSymbol type) {
    return type.declaredMethods(
        method -> !method.isConstructor() && !method.isStatic() && method.body().isPresent());
  }
}
