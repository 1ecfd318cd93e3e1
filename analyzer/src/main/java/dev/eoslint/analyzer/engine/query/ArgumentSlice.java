package dev.eoslint.analyzer.engine.query;

import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Statement;
import dev.eoslint.analyzer.ir.TreeWalk;
import dev.eoslint.analyzer.ir.Variable;
import dev.eoslint.analyzer.knowledge.library.LibraryMethod;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.source.SourceFile;
import dev.eoslint.analyzer.symbols.JavaProject;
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
import java.util.function.Predicate;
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
    Statement.Block body = caller.declaration().body().orElseThrow();
    Set<String> needed = namesIn(new Statement.ExpressionStatement(argument.site(), argument));
    // The callee may read the map only after the caller has added more.
    if (TreeWalk.find(Expression.Call.class, body)
        .anyMatch(
            call ->
                call.site().compareTo(argument.site()) > 0
                    && LibraryMethod.WRITES_MAP.has(call.name())
                    && isOneOf(needed, call.scope()))) {
      return Optional.empty();
    }
    Set<String> texts =
        variablesOf(caller)
            .filter(each -> each.type().simpleName().equals("String"))
            .map(Variable::name)
            .collect(Collectors.toSet());
    Deque<Statement> slice = new ArrayDeque<>();
    for (Statement statement : before(argument.site(), body)) {
      if (defines(statement, needed)
          || mayChange(statement, name -> needed.contains(name) && !texts.contains(name))) {
        slice.push(statement);
        needed.addAll(namesIn(statement));
      }
    }
    return Optional.of(new ArgumentSlice(caller, List.copyOf(slice), argument));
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

  private static boolean defines(Statement code, Set<String> names) {
    return LocalDeclarations.in(code).stream().map(Variable::name).anyMatch(names::contains)
        || TreeWalk.find(Expression.class, code).anyMatch(each -> isOneOf(names, each.assigned()));
  }

  private static boolean mayChange(Statement code, Predicate<String> object) {
    return TreeWalk.find(Expression.Call.class, code)
        .flatMap(call -> Stream.concat(call.scope().stream(), call.arguments().stream()))
        .map(
            operand ->
                operand instanceof Expression.MethodReference method ? method.scope() : operand)
        .flatMap(operand -> operand.variableName().stream())
        .anyMatch(object);
  }

  private static boolean isOneOf(Set<String> names, Optional<Expression> code) {
    return code.flatMap(Expression::variableName).filter(names::contains).isPresent();
  }

  /** Classes and constants start with a capital, and no statement changes them. */
  private static Set<String> namesIn(Statement code) {
    return TreeWalk.find(Expression.class, code)
        .flatMap(each -> each.variableName().stream())
        .filter(name -> !Character.isUpperCase(name.charAt(0)))
        .collect(Collectors.toCollection(HashSet::new));
  }

  /** Returns the parameters and local variables of a method. */
  public static Stream<Variable> variablesOf(MethodSymbol method) {
    return Stream.concat(
        method.declaration().parameters().stream(),
        method.declaration().body().stream().flatMap(body -> LocalDeclarations.in(body).stream()));
  }
}
