package dev.eoslint.analyzer.dialect.effect.origin;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.domain.Scalars;
import dev.eoslint.analyzer.engine.domain.Term;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.ir.TypeDeclaration;
import dev.eoslint.analyzer.symbols.JavaType;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Recognizes hash codes, which make no key. Different events can share one, and the identity hash
 * in the text of an array is new in each attempt.
 */
public final class Hashes {
  /** Arrays of these types are mostly spread into the arguments of a format, or give their text. */
  private static final Set<String> SPREAD = Set.of("String", "CharSequence", "Object", "char");

  /** The annotations of Lombok that add a {@code toString}. */
  private static final Set<String> GENERATE_TEXT = Set.of("Data", "Value", "ToString");

  private Hashes() {}

  /** Returns whether a call gives a hash code of Java, as opposed to a digest. */
  public static boolean isComputedBy(Invocation call) {
    return call.method().equals("hashCode")
        || call.calls("java.util.Objects", "hash")
        || call.calls("java.util.Arrays", "deepHashCode")
        || call.calls("java.lang.System", "identityHashCode");
  }

  /** Returns whether a value is a text that an array has been joined into or converted to. */
  static boolean includesTextOfArray(AbstractValue value) {
    return printedIn(value).anyMatch(Hashes::isArray);
  }

  /** Returns the same for an object whose class is not seen to have its own {@code toString}. */
  static boolean includesDefaultText(AbstractValue value) {
    return printedIn(value)
        .flatMap(part ->
            part
                .typeIfOpaque()
                .filter(type -> type.arrayDepth() == 0)
                .flatMap(JavaType::symbol)
                .stream())
        .filter(type -> type.declaration().kind() == TypeDeclaration.Kind.CLASS)
        .anyMatch(type ->
            type.methods("toString", 0).isEmpty()
                && type.declaration().annotations().stream()
                    .noneMatch(each -> GENERATE_TEXT.contains(each.simpleName())));
  }

  /** Returns the values whose {@code toString} has gone into a text. */
  private static Stream<AbstractValue> printedIn(AbstractValue text) {
    Stream<AbstractValue> joined =
        text instanceof AbstractValue.Scalar scalar ? scalar.parts().stream() : Stream.empty();
    return Stream.concat(
        joined,
        Scalars.partsOf(List.of(text)).stream()
            .filter(part ->
                part.term()
                    .filter(term -> term.isMember() && term.name().equals("toString"))
                    .isPresent())
            .flatMap(Hashes::operandsOf));
  }

  /**
   * Returns whether a value is an array, by its type or by the library's method that returns it.
   */
  public static boolean isArray(AbstractValue value) {
    return value.typeIfOpaque().filter(Hashes::isArrayType).isPresent()
        || switch (propertyOf(value)) {
          case "bytes" ->
              operandsOf(value)
                  .anyMatch(owner -> owner.typeIfOpaque().flatMap(JavaType::symbol).isEmpty());
          case "key" -> operandsOf(value).anyMatch(owner -> isRecordWithArrayAt(0, owner));
          case "value" ->
              operandsOf(value).anyMatch(owner -> isHeader(owner) || isRecordWithArrayAt(1, owner));
          default -> false;
        };
  }

  private static boolean isArrayType(JavaType type) {
    return type.arrayDepth() > 0 && !SPREAD.contains(type.simpleName());
  }

  private static boolean isRecordWithArrayAt(int typeArgument, AbstractValue value) {
    return value.typeIfOpaque().stream()
        .filter(type -> type.is("org.apache.kafka.clients.consumer.ConsumerRecord"))
        .flatMap(type -> type.arguments().stream().skip(typeArgument).limit(1))
        .anyMatch(Hashes::isArrayType);
  }

  private static boolean isHeader(AbstractValue value) {
    return propertyOf(value).equals("lastheader")
        || value
            .typeIfOpaque()
            .filter(type -> type.is("org.apache.kafka.common.header.Header"))
            .isPresent();
  }

  private static String propertyOf(AbstractValue value) {
    return value.term().map(Term::lastProperty).orElse("");
  }

  private static Stream<AbstractValue> operandsOf(AbstractValue value) {
    return value.term().stream().flatMap(term -> term.operands().stream());
  }
}
