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
import java.util.ArrayDeque;
import java.util.ArrayList;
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
 * slice over names.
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
    List<ArgumentSlice> slices = new ArrayList<>();
    for (TypeSymbol type :
        files.stream().flatMap(file -> project.typesIn(file).stream()).toList()) {
      for (Expression argument : argumentsIn(type, callee, index)) {
        Optional<ArgumentSlice> slice =
            type.declaredMethods(
                    method -> !method.isGenerated() && method.site().contains(argument.site()))
                .findFirst()
                .flatMap(caller -> in(caller, argument));
        if (slice.isEmpty()) {
          return List.of();
        }
        slices.add(slice.get());
      }
    }
    return slices;
  }

  /** Returns the slice for what {@code method} leaves in a field of its object. */
  public static Optional<ArgumentSlice> ofField(MethodSymbol method, String field) {
    Site body = method.declaration().body().orElseThrow().site();
    Site end =
        new Site(body.file(), body.endLine(), body.endColumn(), body.endLine(), body.endColumn());
    return in(
        method, new Expression.Select(end, new Expression.This(end, Optional.empty()), field));
  }

  /** Overloads pass a parameter on under its name, at whichever position. */
  private static List<Expression> argumentsIn(TypeSymbol type, MethodSymbol callee, int index) {
    String parameter = callee.declaration().parameters().get(index).name();
    List<Expression> found = new ArrayList<>();
    TreeWalk.find(Expression.class, type.declaration())
        .filter(
            code ->
                type.declaration().memberTypes().stream()
                    .noneMatch(member -> member.site().contains(code.site())))
        .flatMap(code -> argumentsOf(code, type, callee).stream())
        .forEach(
            arguments ->
                callee
                    .owner()
                    .declaration()
                    .methods(callee.declaration().name(), arguments.size())
                    .stream()
                    .map(
                        overload ->
                            overload.parameters().stream()
                                .map(Variable::name)
                                .toList()
                                .indexOf(parameter))
                    .filter(position -> position >= 0 && position < arguments.size())
                    .forEach(position -> found.add(arguments.get(position))));
    return found;
  }

  private static Optional<List<Expression>> argumentsOf(
      Expression code, TypeSymbol in, MethodSymbol callee) {
    if (code instanceof Expression.Creation made
        && callee.declaration().isConstructor()
        && made.type().simpleName().equals(callee.owner().declaration().name())
        && in.resolve(made.type()).is(callee.owner().qualifiedName())) {
      return Optional.of(made.arguments());
    }
    return code instanceof Expression.Call call && call.name().equals(callee.declaration().name())
        ? Optional.of(call.arguments())
        : Optional.empty();
  }

  private static Optional<ArgumentSlice> in(MethodSymbol caller, Expression argument) {
    Variables variables = new Variables(caller.owner(), variablesOf(caller).toList());
    Statement.Block body = caller.declaration().body().orElseThrow();
    if (isChangedAfter(argument, body, variables)) {
      return Optional.empty();
    }
    Set<String> needed = namesIn(new Statement.ExpressionStatement(argument.site(), argument));
    List<Statement> earlier = before(argument.site(), body);
    earlier.forEach(statement -> addAliases(statement, argument, needed));
    Deque<Statement> slice = new ArrayDeque<>();
    for (Statement statement : earlier) {
      if (defines(statement, needed)
          || TreeWalk.find(Expression.class, statement)
              .anyMatch(code -> variables.areChangedBy(code, needed))) {
        slice.push(statement);
        needed.addAll(namesIn(statement));
      }
    }
    // Any code can have filled a static map before the caller runs.
    boolean isShared =
        needed.stream()
            .flatMap(name -> variables.mapField(name).stream())
            .anyMatch(Variable::isStatic);
    return isShared
        ? Optional.empty()
        : Optional.of(new ArgumentSlice(caller, List.copyOf(slice), argument));
  }

  /** The callee may read the map only after the caller has added more. */
  private static boolean isChangedAfter(Expression argument, Statement body, Variables variables) {
    String name = argument.variableName().orElse("");
    return TreeWalk.find(Expression.class, body)
        .filter(code -> code.site().compareTo(argument.site()) > 0)
        .anyMatch(
            code ->
                Stream.concat(MapUses.writtenBy(code), MapUses.handedOnBy(code))
                        .anyMatch(name::equals)
                    || (callsOwnMethod(code) && variables.mapField(name).isPresent()));
  }

  /** What the names in the caller stand for. */
  private record Variables(TypeSymbol owner, List<Variable> locals) {
    boolean areChangedBy(Expression code, Set<String> names) {
      return mayChange(code, owner).filter(names::contains).anyMatch(this::isMutable)
          || (callsOwnMethod(code) && names.stream().anyMatch(name -> mapField(name).isPresent()));
    }

    Optional<Variable> mapField(String name) {
      return owner
          .fieldInScope(name)
          .filter(any -> local(name).isEmpty())
          .map(TypeSymbol.FieldSymbol::declaration)
          .filter(
              field ->
                  field.type().simpleName().equals("Properties")
                      || field.type().simpleName().endsWith("Map"));
    }

    private boolean isMutable(String name) {
      return local(name)
          .map(variable -> !variable.type().simpleName().equals("String"))
          .orElseGet(
              () -> owner.field(name).filter(field -> !field.declaration().isStatic()).isPresent());
    }

    private Optional<Variable> local(String name) {
      return locals.stream().filter(each -> each.name().equals(name)).findFirst();
    }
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

  /** After {@code var helper = new Helper(props)}, a call on the helper can change the map. */
  private static void addAliases(Statement code, Expression argument, Set<String> needed) {
    TreeWalk.find(Variable.class, code)
        .filter(
            local ->
                local.initialiser().stream()
                    .flatMap(
                        value ->
                            value instanceof Expression.Creation made
                                    && !made.type().simpleName().startsWith("Kafka")
                                ? made.arguments().stream()
                                : Stream.of(value))
                    .anyMatch(
                        value ->
                            value.variableName().isPresent()
                                && value.variableName().equals(argument.variableName())))
        .forEach(local -> needed.add(local.name()));
  }

  private static boolean defines(Statement code, Set<String> names) {
    return TreeWalk.find(Variable.class, code).map(Variable::name).anyMatch(names::contains)
        || TreeWalk.find(Expression.class, code).anyMatch(each -> isOneOf(names, each.assigned()));
  }

  /** Returns the variables whose objects it can change. Kafka's clients copy their settings. */
  private static Stream<String> mayChange(Expression code, TypeSymbol in) {
    Stream<Expression> others = Stream.empty();
    if (code instanceof Expression.Call call) {
      others = call.scope().stream();
    } else if (code instanceof Expression.Creation made
        && !in.resolve(made.type()).name().startsWith("org.apache.kafka.")) {
      others = made.arguments().stream();
    }
    return Stream.concat(
        MapUses.handedOnBy(code), others.flatMap(each -> each.variableName().stream()));
  }

  private static boolean isOneOf(Set<String> names, Optional<Expression> code) {
    return code.flatMap(Expression::variableName).filter(names::contains).isPresent();
  }

  private static Set<String> namesIn(Statement code) {
    return TreeWalk.find(Expression.class, code)
        .flatMap(each -> each.variableName().stream())
        .collect(Collectors.toCollection(HashSet::new));
  }

  /** Returns the parameters and local variables of a method. */
  public static Stream<Variable> variablesOf(MethodSymbol method) {
    return method.locals().stream().map(LocalSymbol::declaration);
  }
}
