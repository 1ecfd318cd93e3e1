package dev.eoslint.analyzer.coverage;

import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.JavaFile;
import dev.eoslint.analyzer.ir.Method;
import dev.eoslint.analyzer.ir.Statement;
import dev.eoslint.analyzer.ir.TreeWalk;
import dev.eoslint.analyzer.ir.TypeDeclaration;
import dev.eoslint.analyzer.ir.Variable;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.symbols.JavaProject;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import dev.eoslint.analyzer.symbols.TypedExpression;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The declarations and calls of one file, collected in one walk. */
final class FileSyntax {
  private final List<TypeSymbol> types = new ArrayList<>();
  private final List<TypedExpression> uses = new ArrayList<>();
  private final Map<Site, Expression.Call> callsByLambdaParameter = new HashMap<>();
  private final Set<Site> statements = new HashSet<>();
  private final Set<String> mentioned = new HashSet<>();

  FileSyntax(JavaFile file, JavaProject project) {
    TreeWalk walk = new TreeWalk(this::statement, this::expression);
    for (TypeDeclaration type : file.types()) {
      declare(project.topLevel(file, type));
      walk.visit(type);
    }
  }

  private void declare(TypeSymbol type) {
    types.add(type);
    type.declaration().memberTypes().forEach(member -> declare(type.inner(member)));
  }

  private void statement(Statement statement) {
    if (statement instanceof Statement.Block block) {
      for (Statement each : block.statements()) {
        if (each instanceof Statement.ExpressionStatement alone) {
          statements.add(alone.expression().site());
        }
      }
    } else if (statement instanceof Statement.LocalType local) {
      declare(typeAround(local.site()).inner(local.declaration()));
    }
  }

  private void expression(Expression expression) {
    expression.methodName().ifPresent(name -> use(expression, name));
    if (expression instanceof Expression.Call call) {
      for (Expression argument : call.arguments()) {
        if (argument instanceof Expression.Lambda lambda) {
          lambda.parameters().forEach(each -> callsByLambdaParameter.put(each.site(), call));
        }
      }
    } else if (expression instanceof Expression.Creation creation) {
      TypeSymbol in = typeAround(creation.site());
      uses.add(new TypedExpression(creation, in));
      creation.body().map(in::inner).ifPresent(this::declare);
    }
  }

  private void use(Expression expression, String name) {
    mentioned.add(name);
    if (EndpointTable.hasMember(name)) {
      uses.add(new TypedExpression(expression, typeAround(expression.site())));
    }
  }

  /** Returns all types, the local and anonymous ones among them. */
  List<TypeSymbol> types() {
    return types;
  }

  /** Returns the creations, and the calls and method references with a name of the table. */
  List<TypedExpression> uses() {
    return uses;
  }

  /** Returns the call that gets the lambda with this parameter as an argument. */
  Optional<Expression.Call> callWithLambdaOf(Variable parameter) {
    return Optional.ofNullable(callsByLambdaParameter.get(parameter.site()));
  }

  /** Returns the types that hold {@code site}, innermost first. */
  List<TypeSymbol> typesAround(Site site) {
    return types.stream()
        .filter(type -> type.declaration().site().contains(site))
        .sorted(Comparator.comparing((TypeSymbol type) -> type.declaration().site()).reversed())
        .toList();
  }

  private TypeSymbol typeAround(Site site) {
    return typesAround(site).stream().findFirst().orElse(types.get(0));
  }

  /** Returns the innermost method of a named type that holds {@code site}. */
  Optional<Method> methodAround(Site site) {
    return typesAround(site).stream()
        .map(TypeSymbol::declaration)
        .filter(type -> !type.name().isEmpty())
        .flatMap(type -> type.methods().stream())
        .filter(method -> !method.isGenerated() && method.site().contains(site))
        .findFirst();
  }

  boolean isStatement(Expression expression) {
    return statements.contains(expression.site());
  }

  /** A framework can call a private method only if an annotation says so. */
  boolean isDead(Method method) {
    return method.isPrivateHelper() && !mentioned.contains(method.name());
  }
}
