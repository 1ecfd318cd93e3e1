package dev.eoslint.analyzer.dialect.inject;

import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.spi.Engine;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.ir.Annotation;
import dev.eoslint.analyzer.ir.AnnotationMembers;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.symbols.ConstantTexts;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The value of an annotation attribute.
 *
 * @param scope the type in which its names are resolved
 */
public record AnnotationValue(Expression expression, TypeSymbol scope) {

  /** Returns the attribute {@code name} of an annotation that is written in {@code scope}. */
  public static Optional<AnnotationValue> of(Annotation annotation, String name, TypeSymbol scope) {
    return annotation.member(name).map(value -> new AnnotationValue(value, scope));
  }

  public Site site() {
    return expression.site();
  }

  /** Returns the elements of an array, which can be written without braces. */
  public List<AnnotationValue> elements() {
    return expression instanceof Expression.ArrayCreation array
        ? array.elements().stream().map(this::with).toList()
        : List.of(this);
  }

  /** Returns the annotation that this value is. */
  public Optional<Annotation> annotation() {
    return expression instanceof Expression.Creation creation
        ? Optional.of(AnnotationMembers.annotation(creation))
        : Optional.empty();
  }

  /** Returns the string that literals and constants of the project add up to. */
  public Optional<String> text() {
    return ConstantTexts.of(expression, scope);
  }

  /** Returns the string, which may also use the constants of known libraries. */
  public Optional<String> text(State state, Frame frame, Engine engine) {
    return engine.evaluate(expression, scope, state, frame).text();
  }

  private AnnotationValue with(Expression other) {
    return new AnnotationValue(other, scope);
  }

  /** Returns the qualified name of the class, if it is a class literal. */
  public Optional<String> className() {
    return expression instanceof Expression.ClassLiteral literal
        ? Optional.of(scope.resolve(literal.type()).name())
        : Optional.empty();
  }

  /** Returns the values of some members, with each element of an array by itself. */
  public static Stream<AnnotationValue> in(
      Annotation annotation, TypeSymbol scope, String... members) {
    return Stream.of(members)
        .flatMap(member -> of(annotation, member, scope).stream())
        .flatMap(value -> value.elements().stream());
  }
}
