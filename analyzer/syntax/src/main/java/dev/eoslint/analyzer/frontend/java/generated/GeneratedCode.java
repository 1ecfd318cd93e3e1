package dev.eoslint.analyzer.frontend.java.generated;

import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Method;
import dev.eoslint.analyzer.ir.Statement;
import dev.eoslint.analyzer.ir.TypeName;
import dev.eoslint.analyzer.ir.Variable;
import dev.eoslint.analyzer.model.Site;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Makes trees of generated members. All of them stand where the source asks for them.
 *
 * @param site the annotation or the component
 */
record GeneratedCode(Site site) {

  Method method(
      String name, List<Variable> parameters, TypeName returned, List<Statement> statements) {
    return method(name, parameters, returned, statements, Set.of("public", Method.GENERATED));
  }

  Method staticMethod(
      String name, List<Variable> parameters, TypeName returned, List<Statement> statements) {
    return method(
        name, parameters, returned, statements, Set.of("public", "static", Method.GENERATED));
  }

  private Method method(
      String name,
      List<Variable> parameters,
      TypeName returned,
      List<Statement> statements,
      Set<String> modifiers) {
    Optional<Statement.Block> body = Optional.of(new Statement.Block(site, statements));
    return new Method(site, site, name, parameters, false, returned, body, modifiers, List.of());
  }

  TypeName type(String name) {
    return new TypeName(site, name, List.of(), 0);
  }

  TypeName nothing() {
    return type("void");
  }

  /** A parameter that stands for {@code field}, with its annotations: qualifiers among them. */
  Variable parameter(Variable field) {
    return new Variable(
        field.site(),
        field.name(),
        field.type(),
        Optional.empty(),
        Set.of("final"),
        field.annotations());
  }

  Expression ofThis(String field) {
    return new Expression.Select(site, new Expression.This(site, Optional.empty()), field);
  }

  Expression name(String identifier) {
    return new Expression.Name(site, identifier);
  }

  Expression create(TypeName type, List<Expression> arguments) {
    return new Expression.Creation(site, type, arguments, Optional.empty());
  }

  /** {@code this.field = value;}. */
  Statement assign(String field, Expression value) {
    return new Statement.ExpressionStatement(
        site, new Expression.Assignment(site, ofThis(field), "=", value));
  }

  Statement giveBack(Expression value) {
    return new Statement.Return(site, Optional.of(value));
  }

  Statement giveBackThis() {
    return giveBack(new Expression.This(site, Optional.empty()));
  }

  Expression call(Expression scope, String method, List<Expression> arguments) {
    return new Expression.Call(site, Optional.of(scope), method, arguments);
  }
}
