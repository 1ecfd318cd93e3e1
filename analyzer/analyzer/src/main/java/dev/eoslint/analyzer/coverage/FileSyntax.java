package dev.eoslint.analyzer.coverage;

import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.JavaFile;
import dev.eoslint.analyzer.ir.Method;
import dev.eoslint.analyzer.ir.Statement;
import dev.eoslint.analyzer.ir.TreeWalk;
import dev.eoslint.analyzer.ir.TypeDeclaration;
import dev.eoslint.analyzer.ir.Variable;
import dev.eoslint.analyzer.model.Site;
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
  private final JavaFile file;
  private final List<TypeDeclaration> types = new ArrayList<>();
  private final List<Expression> uses = new ArrayList<>();
  private final Map<String, List<Local>> locals = new HashMap<>();
  private final Map<Site, Expression.Call> callsByLambda = new HashMap<>();
  private final Set<Site> statements = new HashSet<>();
  private final Set<String> mentioned = new HashSet<>();

  /** A parameter or local variable, and the code that can see it. */
  record Local(Variable variable, Site scope, Optional<Expression> iterable) {}

  FileSyntax(JavaFile file) {
    this.file = file;
    TreeWalk walk = new TreeWalk(this::statement, this::expression);
    for (TypeDeclaration type : file.types()) {
      declare(type);
      walk.visit(type);
    }
  }

  private void declare(TypeDeclaration outermost) {
    for (TypeDeclaration type : DeclaredTypes.withMembers(outermost).toList()) {
      types.add(type);
      type.methods().forEach(method -> declare(method.parameters(), method.site()));
    }
  }

  private void declare(List<Variable> variables, Site scope) {
    variables.forEach(variable -> declare(new Local(variable, scope, Optional.empty())));
  }

  private void declare(Local local) {
    locals.computeIfAbsent(local.variable().name(), first -> new ArrayList<>()).add(local);
  }

  private void declareAll(List<Statement> code, Site scope) {
    for (Statement statement : code) {
      if (statement instanceof Statement.LocalVariables declared) {
        declare(declared.variables(), scope);
      }
    }
  }

  private void statement(Statement statement) {
    if (statement instanceof Statement.Block block) {
      declareAll(block.statements(), block.site());
      for (Statement each : block.statements()) {
        if (each instanceof Statement.ExpressionStatement alone) {
          statements.add(alone.expression().site());
        }
      }
    } else if (statement instanceof Statement.Try attempt) {
      declareAll(attempt.resources(), attempt.site());
    } else if (statement instanceof Statement.Loop loop) {
      declareAll(loop.initialisers(), loop.site());
      loop.element().ifPresent(each -> declare(new Local(each, loop.site(), loop.iterable())));
    } else if (statement instanceof Statement.LocalType local) {
      declare(local.declaration());
    }
  }

  private void expression(Expression expression) {
    if (expression instanceof Expression.Call call) {
      use(call, call.name());
      call.arguments().stream()
          .filter(Expression.Lambda.class::isInstance)
          .forEach(lambda -> callsByLambda.put(lambda.site(), call));
    } else if (expression instanceof Expression.MethodReference reference) {
      use(reference, reference.name());
    } else if (expression instanceof Expression.Creation creation) {
      uses.add(creation);
      creation.body().ifPresent(this::declare);
    } else if (expression instanceof Expression.Lambda lambda) {
      declare(lambda.parameters(), lambda.site());
    } else if (expression instanceof Expression.Switch choice) {
      choice.cases().forEach(each -> declareAll(each.body(), choice.site()));
    } else if (expression instanceof Expression.InstanceOf test) {
      test.binding()
          .ifPresent(
              binding ->
                  methodAround(test.site())
                      .ifPresent(method -> declare(List.of(binding), method.site())));
    }
  }

  private void use(Expression expression, String name) {
    mentioned.add(name);
    if (EndpointTable.hasMember(name)) {
      uses.add(expression);
    }
  }

  JavaFile file() {
    return file;
  }

  /** Returns all types, the local and anonymous ones among them. */
  List<TypeDeclaration> types() {
    return types;
  }

  /** Returns the creations, and the calls and method references with a name of the table. */
  List<Expression> uses() {
    return uses;
  }

  /** Returns the variable that a name means, unless it is a field. */
  Optional<Local> local(Expression.Name name) {
    return locals.getOrDefault(name.identifier(), List.of()).stream()
        .filter(local -> local.scope().contains(name.site()))
        .filter(local -> local.variable().site().compareTo(name.site()) < 0)
        .max(Comparator.comparing(local -> local.variable().site()));
  }

  /** Returns the call that gets the lambda at {@code site} as an argument. */
  Optional<Expression.Call> callWithLambda(Site site) {
    return Optional.ofNullable(callsByLambda.get(site));
  }

  /** Returns the types that hold {@code site}, innermost first. */
  List<TypeDeclaration> typesAround(Site site) {
    return types.stream()
        .filter(type -> type.site().contains(site))
        .sorted(Comparator.comparing(TypeDeclaration::site).reversed())
        .toList();
  }

  /** Returns the innermost method of a named type that holds {@code site}. */
  Optional<Method> methodAround(Site site) {
    return typesAround(site).stream()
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
