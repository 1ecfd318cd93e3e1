package dev.eoslint.benchmarks.calls;

import com.github.javaparser.ast.body.CallableDeclaration;
import com.github.javaparser.ast.body.MethodDeclaration;
import com.github.javaparser.ast.body.Parameter;
import com.github.javaparser.ast.body.TypeDeclaration;
import com.github.javaparser.ast.expr.Expression;
import com.github.javaparser.ast.expr.MethodCallExpr;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Finds the methods that a call can run, by class hierarchy analysis. */
record Targets(Hierarchy hierarchy, Resolver resolver) {

  Stream<? extends CallableDeclaration<?>> of(Call call) {
    return call.receiver().declaration().stream().flatMap(type -> in(type, call));
  }

  private Stream<? extends CallableDeclaration<?>> in(TypeDeclaration<?> type, Call call) {
    if (call.method().equals(Call.NEW)) {
      return Stream.concat(
          type.getConstructors().stream().filter(each -> accepts(each, call)), tasksOf(type));
    }
    boolean onSuper =
        call.syntax() instanceof MethodCallExpr syntax
            && syntax.getScope().filter(Expression::isSuperExpr).isPresent();
    return (onSuper ? Stream.of(type) : hierarchy.downFrom(type).stream())
        .flatMap(each -> nearest(each, call));
  }

  /** Returns the fitting overloads of the nearest supertype that implements any. */
  private Stream<MethodDeclaration> nearest(TypeDeclaration<?> type, Call call) {
    return hierarchy.upFrom(type).stream()
        .map(each ->
            each.getMethodsByName(call.method()).stream()
                .filter(method -> method.getBody().isPresent() && accepts(method, call))
                .toList())
        .filter(overloads -> !overloads.isEmpty())
        .limit(1)
        .flatMap(List::stream);
  }

  /** Returns the methods that an executor runs when it gets a new object of this type. */
  private Stream<MethodDeclaration> tasksOf(TypeDeclaration<?> type) {
    return hierarchy.upFrom(type).stream()
            .flatMap(Hierarchy::parentsOf)
            .anyMatch(parent -> parent.getNameAsString().matches("Runnable|Callable|Thread"))
        ? Stream.of("run", "call").flatMap(name -> resolver.methods(type, name).limit(1))
        : Stream.empty();
  }

  private boolean accepts(CallableDeclaration<?> method, Call call) {
    if (call.arguments().isEmpty()) {
      return true;
    }
    List<Expression> arguments = call.arguments().get();
    List<Parameter> fixed = method.getParameters().stream().filter(p -> !p.isVarArgs()).toList();
    return (method.isVariableArityMethod()
            ? arguments.size() >= fixed.size()
            : arguments.size() == fixed.size())
        && IntStream.range(0, fixed.size()).allMatch(i -> fits(arguments.get(i), fixed.get(i)));
  }

  /** Returns false only if both types are in the sources, and no object can have both. */
  private boolean fits(Expression argument, Parameter parameter) {
    Optional<StaticType> given = resolver.typeOf(argument);
    Optional<StaticType> taken = resolver.of(parameter.getType());
    Optional<TypeDeclaration<?>> one = given.flatMap(StaticType::declaration);
    Optional<TypeDeclaration<?>> other = taken.flatMap(StaticType::declaration);
    if (one.isEmpty() || other.isEmpty()) {
      return true;
    }
    return (given.get().isElement() || !taken.get().isElement())
        && (hierarchy.isSubtype(one.get(), other.get())
            || hierarchy.isSubtype(other.get(), one.get()));
  }
}
