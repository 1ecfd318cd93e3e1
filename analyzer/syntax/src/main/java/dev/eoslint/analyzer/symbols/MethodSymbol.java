package dev.eoslint.analyzer.symbols;

import dev.eoslint.analyzer.ir.Annotation;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Method;
import dev.eoslint.analyzer.ir.TreeWalk;
import dev.eoslint.analyzer.ir.Variable;
import dev.eoslint.analyzer.model.CallStep;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.TargetChoice;
import dev.eoslint.analyzer.source.SourceFile;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A method or constructor of a project type.
 *
 * @param owner the type that declares it
 * @param declaration the declaration
 */
public record MethodSymbol(TypeSymbol owner, Method declaration) {

  /** Symbols of the same declaration are equal; its whole tree need not be compared for that. */
  @SuppressWarnings("ReferenceEquality") // identity is the point, see above
  @Override
  public boolean equals(Object other) {
    return other instanceof MethodSymbol symbol && declaration == symbol.declaration;
  }

  @Override
  public int hashCode() {
    return System.identityHashCode(declaration);
  }

  /** Returns {@code Owner.name} for people. */
  public String displayName() {
    String type = owner.displayName();
    return declaration.isConstructor() ? "new " + type : type + "." + declaration.name();
  }

  /** Returns the step of a call that enters it. */
  public CallStep calledAt(Site call, TargetChoice choice) {
    return new CallStep(call, displayName(), choice, Optional.of(declaration.nameSite()));
  }

  /**
   * Returns whether {@code step} enters it, and not an overload or a namesake in another package.
   */
  public boolean isCalleeOf(CallStep step) {
    return step.callee().filter(declaration.nameSite()::equals).isPresent();
  }

  public JavaType returnType() {
    return owner.resolve(declaration.returnType());
  }

  public Stream<JavaType> parameterTypes() {
    return declaration.parameters().stream().map(parameter -> owner.resolve(parameter.type()));
  }

  /** Returns an expression of its body together with its class. */
  public TypedExpression part(Expression code) {
    return new TypedExpression(code, owner);
  }

  /** Returns its parameters, and the variables that its body declares at any depth. */
  public List<LocalSymbol> locals() {
    return owner.project().resolver().localsOf(this);
  }

  /** Returns the names in its body that mean one of its parameters. */
  public Stream<Expression> usesOf(Variable parameter) {
    return locals().stream()
        .filter(local -> local.declaration().equals(parameter))
        .flatMap(LocalSymbol::uses);
  }

  /** Returns whether its body names a field, by {@link TypedExpression#mayName}. */
  public boolean mayUse(TypeSymbol.FieldSymbol field) {
    return partsOf(Expression.class).anyMatch(code -> code.mayName(field));
  }

  /** Returns whether its body has a call of {@code callee}, by {@link TypedExpression#mayCall}. */
  public boolean mayCall(MethodSymbol callee) {
    return partsOf(Expression.class).anyMatch(code -> code.mayCall(callee));
  }

  /** Returns the calls, creations and method references in some files that may run it. */
  public Stream<TypedExpression> callsIn(List<SourceFile> files) {
    return owner.project().codeIn(files).filter(code -> code.mayCall(this));
  }

  /** Returns the same for its own file, and for those that may use its class. */
  public Stream<TypedExpression> calls() {
    return callsIn(owner.filesThatMayUse(nameInCalls(), declaration.modifiers()));
  }

  private String nameInCalls() {
    return declaration.isConstructor() ? owner.declaration().name() : declaration.name();
  }

  /** Returns the statements, expressions or local variables of one form in its body. */
  public <T> Stream<T> find(Class<T> form) {
    return TreeWalk.find(form, declaration);
  }

  /** Returns the expressions of one form in its body, together with their class. */
  public Stream<TypedExpression> partsOf(Class<? extends Expression> form) {
    return find(form).map(this::part);
  }

  /** Returns its annotations, and then those of the type that declares it. */
  public Stream<Annotation> annotationsWithOwner() {
    return Stream.concat(
        declaration.annotations().stream(), owner.declaration().annotations().stream());
  }
}
