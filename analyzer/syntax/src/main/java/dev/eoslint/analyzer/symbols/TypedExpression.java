package dev.eoslint.analyzer.symbols;

import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Method;
import dev.eoslint.analyzer.ir.Variable;
import dev.eoslint.analyzer.symbols.TypeSymbol.FieldSymbol;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * An expression and a class that it stands in, with what the {@link Resolver} says of it.
 *
 * @param in that class, or one around it
 */
public record TypedExpression(Expression expression, TypeSymbol in) {

  /** Returns another expression of the same class. */
  public TypedExpression part(Expression other) {
    return new TypedExpression(other, in);
  }

  /** Returns the arguments of a call or creation. */
  public Stream<TypedExpression> arguments() {
    return expression.arguments().stream().map(this::part);
  }

  /** Returns what a call or method reference is made on. */
  public Optional<TypedExpression> receiver() {
    if (expression instanceof Expression.MethodReference reference) {
      return Optional.of(part(reference.scope()));
    }
    return expression instanceof Expression.Call call
        ? call.scope().map(this::part)
        : Optional.empty();
  }

  /** Returns what it assigns, increments or decrements. */
  public Optional<TypedExpression> assigned() {
    return expression.assigned().map(this::part);
  }

  /** Returns the method or constructor whose code it is. */
  public Optional<MethodSymbol> method() {
    return resolver()
        .classAround(this)
        .declaredMethods(method -> method.site().contains(expression.site()))
        .findFirst();
  }

  /** Returns the variable that it names. */
  public Resolution<VariableSymbol> variables() {
    return resolver().variableOf(this);
  }

  public Optional<VariableSymbol> variable() {
    return variables().first();
  }

  /** Returns the local variable or parameter that it names. */
  public Optional<LocalSymbol> local() {
    return resolver().localOf(this);
  }

  /** Returns the field of the project that it names. */
  public Optional<FieldSymbol> field() {
    return variable().filter(FieldSymbol.class::isInstance).map(FieldSymbol.class::cast);
  }

  /** Returns the field that it names in an object of a known class. */
  public Optional<FieldSymbol> fieldIn(TypeSymbol type) {
    return expression.lastName().flatMap(type::field);
  }

  /** Returns the field that it names as {@code name} or {@code this.name}. */
  public Optional<FieldSymbol> ownField() {
    return expression.variableName().flatMap(any -> field());
  }

  /** Returns whether it names a parameter of a method or constructor. */
  public boolean isParameter() {
    return local().flatMap(LocalSymbol::parameterOf).isPresent();
  }

  /** Returns whether it names the variable with this declaration. */
  @SuppressWarnings(
      "ReferenceEquality") // equal declarations can belong to different generated methods
  public boolean names(Variable declaration) {
    return hasNameOf(declaration)
        && variable().filter(own -> own.declaration() == declaration).isPresent();
  }

  /** Returns whether it names a field, or has its name and is not known to mean anything else. */
  public boolean mayName(FieldSymbol field) {
    return hasNameOf(field.declaration()) && variable().map(field::equals).orElse(true);
  }

  /**
   * Returns the same for a variable from another parse of its file. It goes by place, which the
   * members that Lombok generates share with their field.
   */
  public boolean mayName(Variable declaration) {
    return hasNameOf(declaration)
        && variable().stream().allMatch(own -> own.declaration().site().equals(declaration.site()));
  }

  private boolean hasNameOf(Variable declaration) {
    return expression.lastName().filter(declaration.name()::equals).isPresent();
  }

  /**
   * Returns the methods or constructors of the project that a call, creation or method reference
   * may mean, nearest first. Overrides in subtypes are left out.
   */
  public Resolution<MethodSymbol> callees() {
    return resolver().calleesOf(this);
  }

  /**
   * Returns the methods of {@link #in} and its super types that a call or method reference on
   * {@code this}, on {@code super} or without a receiver may mean.
   */
  public List<MethodSymbol> ownCallees() {
    return (expression instanceof Expression.Call
                || expression instanceof Expression.MethodReference)
            && receiver().map(TypedExpression::expression).stream()
                .allMatch(
                    scope -> scope instanceof Expression.This || scope instanceof Expression.Super)
        ? callees().stream().filter(method -> in.lineage().contains(method.owner())).toList()
        : List.of();
  }

  /**
   * Returns the methods that a call or method reference finds in an object of a known class,
   * nearest first. It does not choose between overloads that take as many arguments.
   */
  public List<MethodSymbol> calleesOn(TypeSymbol type) {
    if (expression instanceof Expression.Call call) {
      return type.methods(call.name(), call.arguments().size());
    }
    return type.lineage().stream().flatMap(each -> each.declaredMethods(this::fits)).toList();
  }

  /**
   * Returns whether it is a call, creation or method reference that may run {@code method}, also as
   * an override. One on a receiver of unknown type only has to fit the name and number of
   * parameters.
   */
  public boolean mayCall(MethodSymbol method) {
    if (!fits(method.declaration())) {
      return false;
    }
    TypeSymbol owner = method.owner();
    if (expression instanceof Expression.Creation made) {
      return made.type().simpleName().equals(owner.declaration().name())
          && callees().found().contains(method);
    }
    Optional<Resolution<JavaType>> receiver = receiver().map(TypedExpression::types);
    if (receiver.filter(type -> !type.complete() || type.found().get(0).isVariable()).isPresent()) {
      return true;
    }
    List<MethodSymbol> callees = callees().found();
    JavaType asked = receiver.flatMap(Resolution::first).orElseGet(() -> JavaType.of(in));
    return callees.contains(method)
        || (callees.stream().noneMatch(overload -> overload.owner().equals(owner))
            && !method.declaration().isStatic()
            && (owner.superTypeNames().contains(asked.name())
                || asked.symbol().filter(owner.lineage()::contains).isPresent()));
  }

  /** Returns whether it calls a method of the same name as the one that it stands in. */
  public boolean callsNamesake() {
    return method().filter(own -> expression.isCallOf(own.declaration().name())).isPresent();
  }

  private boolean fits(Method method) {
    if (expression instanceof Expression.Call call) {
      return call.name().equals(method.name()) && method.accepts(call.arguments().size());
    }
    return expression instanceof Expression.MethodReference reference
        ? reference.name().equals(method.name())
        : expression instanceof Expression.Creation && method.isConstructor();
  }

  /** Returns the nearest method that a call may mean. It may be a guess, and proves nothing. */
  public Optional<MethodSymbol> likelyCallee() {
    return expression instanceof Expression.Call ? callees().first() : Optional.empty();
  }

  /** Returns its declared type, or the type that it names. */
  public Resolution<JavaType> types() {
    return resolver().typeOf(this);
  }

  /** Returns its type, whether that is certain or a guess. It proves nothing. */
  public Optional<JavaType> likelyType() {
    return types().first();
  }

  private Resolver resolver() {
    return in.project().resolver();
  }
}
