package dev.eoslint.analyzer.engine.query;

import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Statement;
import dev.eoslint.analyzer.ir.TreeWalk;
import dev.eoslint.analyzer.ir.Variable;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.source.SourceFile;
import dev.eoslint.analyzer.symbols.JavaProject;
import dev.eoslint.analyzer.symbols.LocalSymbol;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import dev.eoslint.analyzer.symbols.TypedExpression;
import dev.eoslint.analyzer.symbols.VariableSymbol;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The statements of a method that compute one argument of a call in it, or a field: a backward
 * slice over variables.
 *
 * @param statements those that come before the call, in their order
 */
public record ArgumentSlice(MethodSymbol caller, List<Statement> statements, Expression argument) {
  private static final int MOST_FILES = 12;

  /** Returns a slice for each call of {@code callee}, or none if one of them cannot be sliced. */
  public static List<ArgumentSlice> of(MethodSymbol callee, int index) {
    TypeSymbol owner = callee.owner();
    JavaProject project = owner.project();
    boolean constructs = callee.declaration().isConstructor();
    List<SourceFile> files = project.filesContaining(owner.declaration().name());
    if (files.size() > MOST_FILES
        || project.subtypesOf(owner).findAny().isPresent()
        || project.mentions(
            constructs
                ? owner.declaration().name() + "::new"
                : "::" + callee.declaration().name())) {
      return List.of();
    }
    List<Optional<ArgumentSlice>> slices =
        argumentsIn(files, callee, index)
            .map(argument ->
                argument
                    .method()
                    .filter(caller -> !caller.declaration().isGenerated())
                    .flatMap(caller -> in(caller, argument.expression())))
            .toList();
    return slices.contains(Optional.empty())
        ? List.of()
        : slices.stream().map(Optional::orElseThrow).toList();
  }

  /** Returns the slice for what {@code method} leaves in a field of its object. */
  public static Optional<ArgumentSlice> ofField(MethodSymbol method, String field) {
    Site body = method.declaration().body().orElseThrow().site();
    Site end =
        new Site(body.file(), body.endLine(), body.endColumn(), body.endLine(), body.endColumn());
    return in(
        method, new Expression.Select(end, new Expression.This(end, Optional.empty()), field));
  }

  /**
   * Returns the arguments for a parameter. Overloads pass it on under its name, at whichever
   * position.
   */
  private static Stream<TypedExpression> argumentsIn(
      List<SourceFile> files, MethodSymbol callee, int index) {
    String parameter = callee.declaration().parameters().get(index).name();
    return callee
        .owner()
        .declaredMethods(each -> each.name().equals(callee.declaration().name()))
        .flatMap(overload -> {
          int position =
              overload.declaration().parameters().stream()
                  .map(Variable::name)
                  .toList()
                  .indexOf(parameter);
          return position < 0
              ? Stream.empty()
              : overload.callsIn(files).flatMap(call -> call.arguments().skip(position).limit(1));
        });
  }

  private static Optional<ArgumentSlice> in(MethodSymbol caller, Expression argument) {
    Statement.Block body = caller.declaration().body().orElseThrow();
    Set<VariableSymbol> given = variablesIn(Stream.of(argument), caller);
    if (TreeWalk.find(Expression.class, body)
        .anyMatch(
            code -> code.site().compareTo(argument.site()) > 0 && mayAddTo(given, code, caller))) {
      // The callee may read the map only after the caller has added more.
      return Optional.empty();
    }
    Set<VariableSymbol> needed = variablesIn(Syntax.partsOf(argument).stream(), caller);
    caller.locals().stream()
        .filter(local ->
            local.declaration().site().compareTo(argument.site()) < 0
                && isAlias(local, given, caller))
        .forEach(needed::add);
    Deque<Statement> slice = new ArrayDeque<>();
    for (Statement statement : before(argument.site(), body)) {
      if (needed.stream()
              .anyMatch(variable -> statement.site().contains(variable.declaration().site()))
          || TreeWalk.find(Expression.class, statement)
              .anyMatch(code -> mayChange(needed, code, caller))) {
        slice.push(statement);
        needed.addAll(variablesIn(TreeWalk.find(Expression.class, statement), caller));
      }
    }
    // Any code can have filled a static map before the caller runs.
    return needed.stream()
            .anyMatch(variable -> isMapField(variable) && variable.declaration().isStatic())
        ? Optional.empty()
        : Optional.of(new ArgumentSlice(caller, List.copyOf(slice), argument));
  }

  private static boolean mayAddTo(Set<VariableSymbol> maps, Expression code, MethodSymbol in) {
    return !Collections.disjoint(
            maps, variablesIn(Stream.concat(MapUses.writtenBy(code), MapUses.handedOnBy(code)), in))
        || (callsOwnMethod(code) && maps.stream().anyMatch(ArgumentSlice::isMapField));
  }

  /**
   * Returns whether code assigns one of some variables, or may change its object. Kafka's clients
   * copy their settings.
   */
  private static boolean mayChange(
      Set<VariableSymbol> variables, Expression code, MethodSymbol in) {
    Stream<Expression> others =
        code instanceof Expression.Creation made
                && !in.owner().resolve(made.type()).name().startsWith("org.apache.kafka.")
            ? made.arguments().stream()
            : in.part(code).receiver().map(TypedExpression::expression).stream();
    return variablesIn(code.assigned().stream(), in).stream().anyMatch(variables::contains)
        || variablesIn(Stream.concat(MapUses.handedOnBy(code), others), in).stream()
            .anyMatch(variable -> variables.contains(variable) && isMutable(variable))
        || (callsOwnMethod(code) && variables.stream().anyMatch(ArgumentSlice::isMapField));
  }

  private static boolean isMapField(VariableSymbol variable) {
    String type = variable.declaration().type().simpleName();
    return variable instanceof TypeSymbol.FieldSymbol
        && (type.equals("Properties") || type.endsWith("Map"));
  }

  private static boolean isMutable(VariableSymbol variable) {
    return variable instanceof LocalSymbol
        ? !variable.declaration().type().simpleName().equals("String")
        : !variable.declaration().isStatic();
  }

  private static boolean callsOwnMethod(Expression code) {
    return code instanceof Expression.Call && CallStack.isOnSelf(code);
  }

  /** Returns the statements that have run on the way to {@code place}, the last one first. */
  private static List<Statement> before(Site place, Statement.Block body) {
    List<Statement> earlier = new ArrayList<>();
    new TreeWalk(
            statement -> {
              if (statement.site().contains(place) && statement instanceof Statement.Block block) {
                earlier.addAll(block.statements());
              } else if (statement.site().contains(place)
                  && statement instanceof Statement.Try attempt) {
                earlier.addAll(attempt.resources());
              }
            },
            expression -> {
              if (expression instanceof Expression.Switch choice) {
                choice.cases().stream()
                    .filter(each -> each.site().contains(place))
                    .forEach(each -> earlier.addAll(each.body()));
              }
            })
        .visit(body);
    return earlier.stream()
        .filter(each -> each.site().compareTo(place) < 0 && !each.site().contains(place))
        .sorted(Comparator.comparing(Statement::site).reversed())
        .toList();
  }

  /**
   * Returns whether a call on a local can change a map, as after {@code var helper = new
   * Helper(props)}.
   */
  private static boolean isAlias(LocalSymbol local, Set<VariableSymbol> maps, MethodSymbol in) {
    Stream<Expression> held =
        local.declaration().initialiser().stream()
            .flatMap(value ->
                value instanceof Expression.Creation made
                        && !made.type().simpleName().startsWith("Kafka")
                    ? made.arguments().stream()
                    : Stream.of(value));
    return !Collections.disjoint(maps, variablesIn(held, in));
  }

  private static Set<VariableSymbol> variablesIn(Stream<Expression> code, MethodSymbol in) {
    return code.filter(each -> each.variableName().isPresent())
        .flatMap(each -> in.part(each).variable().stream())
        .collect(Collectors.toCollection(HashSet::new));
  }
}
