package dev.eoslint.analyzer.ir;

import dev.eoslint.analyzer.model.Site;
import java.util.List;
import java.util.Optional;

/** An expression. Parentheses are left out. */
public sealed interface Expression {

  /** Returns where the expression stands. */
  Site site();

  default boolean isNull() {
    return this instanceof Literal literal && literal.kind() == LiteralKind.NULL;
  }

  default boolean isName(String identifier) {
    return this instanceof Name name && name.identifier().equals(identifier);
  }

  /** Returns whether it is a lambda or a method reference. */
  default boolean isFunction() {
    return this instanceof Lambda || this instanceof MethodReference;
  }

  /** Returns whether it is {@code a && b} or {@code a || b}. */
  default boolean isLogical() {
    return this instanceof Binary both
        && (both.operator().equals("&&") || both.operator().equals("||"));
  }

  /** Returns the text of a literal, or else its {@link #lastName}, as that of an enum constant. */
  default Optional<String> spelling() {
    return this instanceof Literal literal ? Optional.of(literal.text()) : lastName();
  }

  /** Returns whether it calls a method of this name. */
  default boolean isCallOf(String method) {
    return this instanceof Call call && call.name().equals(method);
  }

  /** Returns the name of the method that it calls or refers to. */
  default Optional<String> methodName() {
    return this instanceof Call call
        ? Optional.of(call.name())
        : Optional.ofNullable(this instanceof MethodReference reference ? reference.name() : null);
  }

  /** Returns the identifier if this is a simple name. */
  default Optional<String> simpleName() {
    return this instanceof Name name ? Optional.of(name.identifier()) : Optional.empty();
  }

  /** Returns the last identifier if this is a name, qualified or not. */
  default Optional<String> lastName() {
    return this instanceof Select select ? Optional.of(select.name()) : simpleName();
  }

  /** Returns {@code a.b.c} if this is a name, qualified or not. */
  default Optional<String> dottedName() {
    return this instanceof Select select
        ? select.scope().dottedName().map(scope -> scope + "." + select.name())
        : simpleName();
  }

  /** Returns the arguments if this is a call or a creation. */
  default List<Expression> arguments() {
    return List.of();
  }

  /** Returns what it assigns, increments or decrements. */
  default Optional<Expression> assigned() {
    if (this instanceof Assignment assignment) {
      return Optional.of(assignment.target());
    }
    return this instanceof Unary step && step.assigns()
        ? Optional.of(step.operand())
        : Optional.empty();
  }

  /** Returns the variable if this is {@code name} or {@code this.name}. */
  default Optional<String> variableName() {
    return this instanceof Select select && select.scope() instanceof This
        ? lastName()
        : simpleName();
  }

  /**
   * A literal.
   *
   * @param kind what it denotes
   * @param text the decoded text; numbers in decimal without underscores and suffix
   */
  record Literal(Site site, LiteralKind kind, String text) implements Expression {}

  /** What a literal denotes. */
  enum LiteralKind {
    /** A string or text block. */
    STRING,
    /** A character. */
    CHARACTER,
    /** An {@code int} or {@code short}. */
    INT,
    /** A {@code long}. */
    LONG,
    /** A {@code float} or {@code double}. */
    FLOATING,
    /** {@code true} or {@code false}. */
    BOOLEAN,
    /** {@code null}. */
    NULL
  }

  /** A simple name: a variable, a field, or a type or package before a dot. */
  record Name(Site site, String identifier) implements Expression {}

  /** {@code scope.name}: a field, or a part of a qualified name. */
  record Select(Site site, Expression scope, String name) implements Expression {}

  /** A method call. */
  record Call(Site site, Optional<Expression> scope, String name, List<Expression> arguments)
      implements Expression {
    /** Starts the name under which a record pattern reads a component; its index follows. */
    public static final String COMPONENT = "component#";
  }

  /**
   * An object creation.
   *
   * @param body the body of an anonymous class
   * @param outer the object before {@code .new}
   */
  record Creation(
      Site site,
      TypeName type,
      List<Expression> arguments,
      Optional<TypeDeclaration> body,
      Optional<Expression> outer)
      implements Expression {
    public Creation(
        Site site, TypeName type, List<Expression> arguments, Optional<TypeDeclaration> body) {
      this(site, type, arguments, body, Optional.empty());
    }
  }

  /**
   * A lambda.
   *
   * @param body a block, or a {@link Statement.ExpressionStatement} for {@code x -> e}
   */
  record Lambda(Site site, List<Variable> parameters, Statement body) implements Expression {}

  /**
   * A method reference.
   *
   * @param scope the expression before {@code ::}; a {@link TypeExpression} when it must be a type
   * @param name the name of the method, {@code new} for constructors
   */
  record MethodReference(Site site, Expression scope, String name) implements Expression {}

  /** A type in the place of an expression. */
  record TypeExpression(Site site, TypeName type) implements Expression {}

  /** An assignment; {@code operator} is {@code =}, {@code +=}, ... */
  record Assignment(Site site, Expression target, String operator, Expression value)
      implements Expression {}

  /** A binary operation. */
  record Binary(Site site, String operator, Expression left, Expression right)
      implements Expression {}

  /** A unary operation; {@code operator} is {@code !}, {@code -}, {@code ++}, ... */
  record Unary(Site site, String operator, Expression operand) implements Expression {
    /** Returns whether it is {@code ++} or {@code --}. */
    public boolean assigns() {
      return operator.equals("++") || operator.equals("--");
    }

    public boolean isPostfix() {
      return site.startLine() == operand.site().startLine()
          && site.startColumn() == operand.site().startColumn();
    }
  }

  /** {@code condition ? whenTrue : whenFalse}. */
  record Conditional(Site site, Expression condition, Expression whenTrue, Expression whenFalse)
      implements Expression {}

  /** A switch, as a statement or an expression. */
  record Switch(Site site, Expression selector, List<Case> cases) implements Expression {}

  /**
   * A case of a switch.
   *
   * @param labels the constants; a switch with patterns is read as type tests in one default case
   * @param isDefault whether it is or includes {@code default}
   * @param arrow whether it is written with {@code ->}, without falling through
   * @param body the statements; a single expression of an arrow case is a {@link Statement.Yield}
   */
  record Case(
      Site site, List<Expression> labels, boolean isDefault, boolean arrow, List<Statement> body) {}

  /** A cast. */
  record Cast(Site site, TypeName type, Expression operand) implements Expression {}

  /**
   * A type test.
   *
   * @param binding the variable of a type pattern
   */
  record InstanceOf(Site site, Expression operand, TypeName type, Optional<Variable> binding)
      implements Expression {}

  /** An array with its elements, or without any when only dimensions are given. */
  record ArrayCreation(Site site, List<Expression> elements, List<Expression> dimensions)
      implements Expression {
    public ArrayCreation(Site site, List<Expression> elements) {
      this(site, elements, List.of());
    }
  }

  /** An element of an array. */
  record ArrayAccess(Site site, Expression array, Expression index) implements Expression {}

  /** {@code Type.class}. */
  record ClassLiteral(Site site, TypeName type) implements Expression {}

  /** {@code this}, or {@code Outer.this}. */
  record This(Site site, Optional<String> qualifier) implements Expression {}

  /** {@code super}, or {@code Interface.super}. */
  record Super(Site site, Optional<String> qualifier) implements Expression {}

  /** Something that analysis does not look into. */
  record Unsupported(Site site) implements Expression {}
}
