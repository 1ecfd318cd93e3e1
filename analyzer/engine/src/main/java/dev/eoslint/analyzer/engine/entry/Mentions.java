package dev.eoslint.analyzer.engine.entry;

import dev.eoslint.analyzer.engine.query.Syntax;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.JavaFile;
import dev.eoslint.analyzer.ir.Method;
import dev.eoslint.analyzer.ir.Statement;
import dev.eoslint.analyzer.ir.TreeWalk;
import dev.eoslint.analyzer.ir.TypeName;
import dev.eoslint.analyzer.ir.Variable;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import dev.eoslint.analyzer.symbols.TypedExpression;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Collects, from syntax alone, the type names, annotations, literals and callees that a method,
 * field or initializer mentions. These are the edges of the approximate call graph in {@link
 * ClientCallers}.
 */
final class Mentions {

  /** Stands for the type of a receiver that no declaration tells. */
  static final String ANY_TYPE = "";

  /** What a library may call of any object that it gets. */
  private static final List<String> OF_TASKS = List.of("run", "call");

  private final TypeSymbol owner;

  private final Set<String> words = new HashSet<>();
  private final Set<Callee> callees = new LinkedHashSet<>();
  private final TreeWalk walk = new TreeWalk(this::statement, this::expression);

  /**
   * What a call names.
   *
   * @param type the qualified name of the receiver's declared type, or {@link #ANY_TYPE}
   * @param member the name of the method or field
   */
  record Callee(String type, String member) {}

  private Mentions(TypeSymbol owner) {
    this.owner = owner;
  }

  /** Returns what a method mentions, its signature included. */
  static Mentions in(MethodSymbol method) {
    Mentions mentions = new Mentions(method.owner());
    Method declaration = method.declaration();
    declaration.annotations().forEach(each -> mentions.words.add(each.simpleName()));
    declaration.parameters().forEach(each -> mentions.type(each.type()));
    mentions.type(declaration.returnType());
    declaration.body().ifPresent(mentions.walk::visit);
    return mentions;
  }

  /** Returns what the declaration of a field mentions. */
  static Mentions in(Variable field, TypeSymbol owner) {
    Mentions mentions = new Mentions(owner);
    mentions.type(field.type());
    field.initialiser().ifPresent(mentions.walk::visit);
    return mentions;
  }

  /** Returns what the functions mention that a constructor assigns to fields, by field. */
  static Map<String, Mentions> inAssignedFunctions(MethodSymbol constructor) {
    Map<String, Mentions> byField = new LinkedHashMap<>();
    for (Expression.Assignment set : constructor.find(Expression.Assignment.class).toList()) {
      constructor
          .part(set.target())
          .ownField()
          .map(field -> field.declaration().name())
          .map(name -> byField.computeIfAbsent(name, first -> new Mentions(constructor.owner())))
          .ifPresent(mentions -> mentions.functionsIn(set.value()));
    }
    return byField;
  }

  private void functionsIn(Expression value) {
    Syntax.partsOf(value).stream().filter(Expression::isFunction).forEach(walk::visit);
  }

  /** Returns what the initialiser blocks of a type mention. */
  static Mentions inInitialisers(TypeSymbol owner) {
    Mentions mentions = new Mentions(owner);
    owner.declaration().initialisers().forEach(block -> mentions.walk.visit(block.body()));
    return mentions;
  }

  /** Returns the simple names of types, annotations and called methods, and all texts. */
  Set<String> words() {
    return words;
  }

  /** Returns the methods that may be called, and the fields that are used. */
  Set<Callee> callees() {
    return callees;
  }

  private void statement(Statement statement) {
    if (statement instanceof Statement.LocalVariables declared) {
      declared.variables().forEach(each -> type(each.type()));
    } else if (statement instanceof Statement.Loop loop) {
      loop.element().ifPresent(each -> type(each.type()));
    } else if (statement instanceof Statement.ConstructorCall) {
      ownMember(Method.CONSTRUCTOR);
    }
  }

  private void expression(Expression expression) {
    if (expression instanceof Expression.Name name
        && new TypedExpression(name, owner).local().isEmpty()) {
      ownMember(name.identifier());
      declaredType(name).ifPresent(this::type);
    } else if (expression instanceof Expression.Select select) {
      member(select.scope(), select.name());
    } else if (expression instanceof Expression.Call call) {
      call.scope()
          .ifPresentOrElse(scope -> member(scope, call.name()), () -> ownMember(call.name()));
      given(call.arguments());
    } else if (expression instanceof Expression.MethodReference reference) {
      member(
          reference.scope(),
          reference.name().equals("new") ? Method.CONSTRUCTOR : reference.name());
    } else if (expression instanceof Expression.Creation creation) {
      type(creation.type());
      callees.add(new Callee(qualified(creation.type().name()), Method.CONSTRUCTOR));
      given(creation.arguments());
    } else if (expression instanceof Expression.Cast cast) {
      type(cast.type());
    } else if (expression instanceof Expression.Literal literal) {
      words.add(literal.text());
    }
  }

  private void given(List<Expression> arguments) {
    if (arguments.stream().anyMatch(Expression.This.class::isInstance)) {
      OF_TASKS.forEach(this::ownMember);
    }
  }

  private void type(TypeName type) {
    words.add(type.simpleName());
    owner
        .resolveName(type.name())
        .ifPresent(
            task -> OF_TASKS.forEach(method -> callees.add(new Callee(task.name(), method))));
    type.arguments().forEach(this::type);
  }

  private void ownMember(String name) {
    words.add(name);
    for (JavaFile.Import declared : owner.file().imports()) {
      if (declared.mayImportMember(name)) {
        callees.add(new Callee(declared.memberOwner(), name));
      }
    }
    owner.enclosing().forEach(type -> callees.add(new Callee(type.qualifiedName(), name)));
  }

  private void member(Expression scope, String name) {
    words.add(name);
    if (scope instanceof Expression.This || scope instanceof Expression.Super) {
      ownMember(name);
    } else {
      callees.add(new Callee(typeOf(scope), name));
    }
  }

  private String typeOf(Expression scope) {
    if (scope instanceof Expression.Creation creation) {
      return qualified(creation.type().name());
    }
    return scope
        .variableName()
        .flatMap(name ->
            declaredType(scope)
                .map(type -> type.isInferred() ? ANY_TYPE : qualified(type.name()))
                .or(() ->
                    Optional.of(name)
                        .filter(own -> Character.isUpperCase(own.charAt(0)))
                        .map(this::qualified)))
        .orElse(ANY_TYPE);
  }

  private Optional<TypeName> declaredType(Expression name) {
    return new TypedExpression(name, owner)
        .variable()
        .map(variable -> variable.declaration().type());
  }

  private String qualified(String written) {
    return owner.resolveName(written).map(JavaType::name).orElse(ANY_TYPE);
  }
}
