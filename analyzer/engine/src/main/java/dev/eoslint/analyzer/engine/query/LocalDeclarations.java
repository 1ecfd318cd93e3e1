package dev.eoslint.analyzer.engine.query;

import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Method;
import dev.eoslint.analyzer.ir.Statement;
import dev.eoslint.analyzer.ir.TreeWalk;
import dev.eoslint.analyzer.ir.TypeDeclaration;
import dev.eoslint.analyzer.ir.TypeName;
import dev.eoslint.analyzer.ir.Variable;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Finds the declaration of a name that is known to be a local variable or a parameter. */
public final class LocalDeclarations {
  private final IdentityHashMap<Statement, List<Variable>> byCode = new IdentityHashMap<>();
  private final IdentityHashMap<Expression.Name, Optional<Variable>> byName =
      new IdentityHashMap<>();

  /** Locals cannot shadow each other, so it is the last declaration before the use. */
  public Optional<Variable> of(Expression.Name name, TypeSymbol in) {
    return byName.computeIfAbsent(
        name,
        use ->
            around(use.site(), in)
                .filter(
                    each ->
                        each.name().equals(use.identifier())
                            && each.site().compareTo(use.site()) <= 0)
                .max(Comparator.comparing(Variable::site)));
  }

  private Stream<Variable> around(Site use, TypeSymbol type) {
    TypeDeclaration declared = type.declaration();
    List<Method> methods =
        declared.methods().stream().filter(method -> method.site().contains(use)).toList();
    return Stream.of(
            methods.stream().flatMap(method -> method.parameters().stream()),
            methods.stream()
                .flatMap(method -> method.body().stream())
                .flatMap(body -> byCode.computeIfAbsent(body, LocalDeclarations::in).stream()),
            Stream.concat(
                    declared.initialValues(),
                    declared.initialisers().stream().map(TypeDeclaration.Initialiser::body))
                .filter(code -> code.site().contains(use))
                .flatMap(code -> in(code).stream()),
            type.outer().filter(any -> type.isLocal()).stream()
                .flatMap(outer -> around(use, outer)))
        .flatMap(each -> each);
  }

  /** Returns the variables that {@code code} declares, at any depth. */
  static List<Variable> in(Statement code) {
    List<Variable> found = new ArrayList<>();
    new TreeWalk(
            statement -> {
              if (statement instanceof Statement.LocalVariables locals) {
                found.addAll(locals.variables());
              } else if (statement instanceof Statement.Loop loop) {
                loop.element().ifPresent(found::add);
              } else if (statement instanceof Statement.Try attempt) {
                attempt.handlers().forEach(handler -> found.add(parameterOf(handler)));
              }
            },
            expression -> {
              if (expression instanceof Expression.Lambda lambda) {
                found.addAll(lambda.parameters());
              } else if (expression instanceof Expression.InstanceOf test) {
                test.binding().ifPresent(found::add);
              }
            })
        .visit(code);
    return found;
  }

  private static Variable parameterOf(Statement.Catch handler) {
    TypeName type =
        handler.types().size() == 1
            ? handler.types().get(0)
            : new TypeName(handler.site(), "var", List.of(), 0);
    return new Variable(
        handler.site(), handler.variable(), type, Optional.empty(), Set.of(), List.of());
  }
}
