package dev.eoslint.analyzer.symbols;

import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Variable;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A local variable, or a parameter of a method, lambda or handler. Each declaration has one symbol.
 */
public final class LocalSymbol implements VariableSymbol {
  private final TypeSymbol owner;
  private final Variable declaration;
  private final @Nullable MethodSymbol parameterOf;
  private final @Nullable Expression iterable;
  final List<TypedExpression> writes = new ArrayList<>();
  final List<Expression> mentions = new ArrayList<>();

  LocalSymbol(
      TypeSymbol owner,
      Variable declaration,
      @Nullable MethodSymbol parameterOf,
      @Nullable Expression iterable) {
    this.owner = owner;
    this.declaration = declaration;
    this.parameterOf = parameterOf;
    this.iterable = iterable;
  }

  @Override
  public TypeSymbol owner() {
    return owner;
  }

  @Override
  public Variable declaration() {
    return declaration;
  }

  /** Returns the names that mean it, in the order of the source. */
  public Stream<Expression> uses() {
    return mentions.stream();
  }

  /** Returns the method or constructor whose parameter it is. */
  public Optional<MethodSymbol> parameterOf() {
    return Optional.ofNullable(parameterOf);
  }

  /** Returns its position among the parameters of its method, or -1. */
  public int index() {
    return parameterOf == null ? -1 : parameterOf.declaration().parameters().indexOf(declaration);
  }

  /** Returns what the enhanced {@code for} that declares it runs over. */
  public Optional<TypedExpression> iterable() {
    return Optional.ofNullable(iterable).map(all -> new TypedExpression(all, owner));
  }
}
