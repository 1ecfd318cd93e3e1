package dev.eoslint.analyzer.pipeline.inbox;

import dev.eoslint.analyzer.dialect.effect.origin.Hashes;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.domain.Scalars;
import dev.eoslint.analyzer.engine.domain.Term;
import dev.eoslint.analyzer.ir.Annotation;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Variable;
import dev.eoslint.analyzer.knowledge.names.LibraryName;
import dev.eoslint.analyzer.model.Value;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** A constant or an unknown value in an id or a key, as it was before any conversion to text. */
record IdPart(AbstractValue value) {

  /** Returns the parts of some values, in their order. */
  static List<IdPart> of(List<AbstractValue> values) {
    return Scalars.partsOf(values).stream()
        .map(IdPart::new)
        .flatMap(part -> part.unconverted().stream())
        .toList();
  }

  /**
   * Returns the parts that it is converted from, or else itself. {@code Arrays.toString(bytes)} is
   * no such conversion, since it shows the content, unlike {@code bytes.toString()}.
   */
  private List<IdPart> unconverted() {
    return value
        .term()
        .filter(term -> term.operands().size() == 1)
        .filter(term -> LibraryName.ID_CONVERSION.matches(term.name()))
        .filter(term -> term.isMember() || operands().noneMatch(IdPart::isArray))
        .map(term -> of(term.operands()))
        .orElse(List.of(this));
  }

  /** Returns whether it can differ between records, other than by a choice among constants. */
  boolean varies() {
    return Scalars.constants(value).isEmpty() && !(value.asValue() instanceof Value.External);
  }

  /** Returns its text if that is constant, and else the property that it is read from. */
  String pattern() {
    return value
        .text()
        .orElseGet(() -> "{%s}".formatted(varies() ? property() : value.asValue().display()));
  }

  private String property() {
    return value.term().map(Term::lastProperty).orElse("");
  }

  /** Returns whether both are the same unknown value. */
  @SuppressWarnings("ReferenceEquality") // Unknown values are equal if the same is known of them.
  boolean isSameAs(IdPart other) {
    return value.term().isPresent()
        ? value.term().equals(other.value.term())
            && root().typeIfOpaque().equals(other.root().typeIfOpaque())
        : value == other.value;
  }

  /** Returns the value at the start of its chain of calls. */
  private AbstractValue root() {
    return operands().findFirst().map(IdPart::root).orElse(value);
  }

  private Stream<IdPart> operands() {
    return value.term().stream().flatMap(term -> term.operands().stream()).map(IdPart::new);
  }

  /** Returns whether it only depends on constants and on the parameters of the listener. */
  boolean isFixed(MethodSymbol listener) {
    return value
        .term()
        .map(term ->
            !LibraryName.ADVANCING_METHOD.matches(term.name())
                && operands().allMatch(operand -> operand.isFixed(listener)))
        .orElseGet(() -> isConstant() || isPayloadOf(listener));
  }

  private boolean isConstant() {
    return value.text().isPresent() || value.asValue() instanceof Value.External;
  }

  /** The record and its payload may have no term, so they are known by their type. */
  private boolean isPayloadOf(MethodSymbol listener) {
    return value.lostAt().isEmpty()
        && value.typeIfOpaque().stream()
            .filter(type -> !type.name().startsWith("java."))
            .anyMatch(type -> listener.parameterTypes().anyMatch(given -> given.is(type.name())));
  }

  /** Returns whether it is a number or text that the code computes without data of a record. */
  boolean mayBeCounter() {
    return value instanceof AbstractValue.Scalar && value.sources().isEmpty() && !isConstant();
  }

  boolean isArray() {
    return Hashes.isArray(value);
  }

  /** Returns whether it is this property of the record, such as {@code offset}, or its header. */
  boolean is(String property, MethodSymbol listener) {
    return property().equals(property)
        || header(listener).stream()
            .flatMap(header -> header.member("value").or(() -> header.member("name")).stream())
            .flatMap(name -> name.spelling().stream())
            .anyMatch(name -> name.replace("_", "").toLowerCase(Locale.ROOT).endsWith(property));
  }

  /** Returns the parameter that it is, if Spring passes null or a default for an absent header. */
  Optional<Variable> optionalHeader(MethodSymbol listener) {
    return parameterOf(listener)
        .filter(any -> header(listener).filter(IdPart::isOptional).isPresent());
  }

  private static boolean isOptional(Annotation header) {
    return header.member("defaultValue").isPresent()
        || header.member("required").flatMap(Expression::spelling).equals(Optional.of("false"));
  }

  private Optional<Annotation> header(MethodSymbol listener) {
    return parameterOf(listener).stream()
        .flatMap(parameter -> parameter.annotations().stream())
        .filter(annotation -> annotation.simpleName().equals("Header"))
        .findFirst();
  }

  private Optional<Variable> parameterOf(MethodSymbol listener) {
    return listener.declaration().parameters().stream()
        .filter(parameter -> value.term().equals(Optional.of(Term.ofParameter(parameter.name()))))
        .findFirst();
  }
}
