package dev.eoslint.analyzer.engine.query;

import dev.eoslint.analyzer.ir.Annotation;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Method;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol.FieldSymbol;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** Which methods give a value to which instance fields of their type, found once for each field. */
public final class FieldChanges {

  private static final Set<String> FILLING =
      Set.of(
          "put",
          "setProperty",
          "putAll",
          "putIfAbsent",
          "load",
          "loadFromXML",
          "remove",
          "replace",
          "merge",
          "compute",
          "computeIfAbsent",
          "clear");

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

  /** Returns whether {@code method}, of the type that declares {@code field}, gives it a value. */
  boolean assigns(Method method, FieldSymbol field) {
    return changes(method, field, Change::assigned);
  }

  private boolean isChangedLater(FieldSymbol field, Function<Change, Set<String>> way) {
    return instanceMethods(field.owner()).stream()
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
    for (Annotation annotation : method.annotations()) {
      if (initialisers.contains(annotation.simpleName())) {
        return true;
      }
    }
    return false;
  }

  /** Returns the instance methods with a body that {@code type} itself declares. */
  static List<Method> instanceMethods(TypeSymbol type) {
    List<Method> methods = new ArrayList<>();
    for (Method method : type.declaration().methods()) {
      if (!method.isConstructor() && !method.isStatic() && method.body().isPresent()) {
        methods.add(method);
      }
    }
    return methods;
  }

  private static Change find(MethodSymbol method) {
    Change change = new Change(new HashSet<>(), new HashSet<>());
    TreeWalk walk =
        new TreeWalk(
            expression -> {
              if (expression instanceof Expression.Assignment assignment) {
                fieldName(assignment.target()).ifPresent(change.assigned()::add);
              } else if (expression instanceof Expression.Call call
                  && FILLING.contains(call.name())) {
                call.scope().flatMap(FieldChanges::fieldName).ifPresent(change.filled()::add);
              }
            });
    method.declaration().body().ifPresent(walk::visit);
    return change;
  }

  private static Optional<String> fieldName(Expression target) {
    if (target instanceof Expression.Name simple) {
      return Optional.of(simple.identifier());
    } else if (target instanceof Expression.Select select
        && select.scope() instanceof Expression.This) {
      return Optional.of(select.name());
    }
    return Optional.empty();
  }
}
