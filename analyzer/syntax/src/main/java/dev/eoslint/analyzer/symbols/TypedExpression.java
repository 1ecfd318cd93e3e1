package dev.eoslint.analyzer.symbols;

import dev.eoslint.analyzer.ir.Expression;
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

  /** Returns what a call is made on. */
  public Optional<TypedExpression> receiver() {
    return expression instanceof Expression.Call call
        ? call.scope().map(this::part)
        : Optional.empty();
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

  /** Returns the field that it names as {@code name} or {@code this.name}. */
  public Optional<FieldSymbol> ownField() {
    return expression.variableName().flatMap(any -> field());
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
   * Returns the methods of {@link #in} and its super types that a call on {@code this}, on {@code
   * super} or without a receiver may mean.
   */
  public List<MethodSymbol> ownCallees() {
    return expression instanceof Expression.Call call
            && call.scope().stream()
                .allMatch(
                    scope -> scope instanceof Expression.This || scope instanceof Expression.Super)
        ? callees().stream().filter(method -> in.lineage().contains(method.owner())).toList()
        : List.of();
  }

  /** Returns the nearest method that a call may mean. */
  public Optional<MethodSymbol> callee() {
    return expression instanceof Expression.Call ? callees().first() : Optional.empty();
  }

  /** Returns its declared type, or the type that it names. */
  public Resolution<JavaType> types() {
    return resolver().typeOf(this);
  }

  /** Returns the same, whether it is certain or a guess. */
  public Optional<JavaType> type() {
    return types().first();
  }

  private Resolver resolver() {
    return in.project().resolver();
  }
}
