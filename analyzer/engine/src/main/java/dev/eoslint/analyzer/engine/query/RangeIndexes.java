package dev.eoslint.analyzer.engine.query;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.model.CommonPart;
import dev.eoslint.analyzer.model.Provenance;
import dev.eoslint.analyzer.model.Value;
import dev.eoslint.analyzer.symbols.TypedExpression;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Recognizes a remainder that is an index into a fixed range, such as {@code key.hashCode() %
 * lanes}. Every instance of an application gets records of all kinds and so computes the same
 * indexes, which therefore do not make an id unique.
 */
public final class RangeIndexes {
  private RangeIndexes() {}

  /**
   * Returns the remainder of a division if it is such an index. A number that derives from no
   * record may be the hash of a host name, and a partition belongs to one instance.
   *
   * @param written the code of the dividend
   */
  public static Optional<AbstractValue> remainder(
      Expression written, AbstractValue dividend, AbstractValue size, Frame frame) {
    boolean spreads =
        dividend instanceof AbstractValue.Opaque
            ? !dividend.sources().isEmpty() && !isPartition(written, frame)
            : Provenance.isComputedAlike(dividend.asValue());
    return spreads && size.sources().isEmpty() && !size.asValue().hasPart(Value.Random.class)
        ? Optional.of(
            new AbstractValue.Scalar(
                CommonPart.COMPUTED.value(), AbstractValue.union(List.of(dividend, size))))
        : Optional.empty();
  }

  private static boolean isPartition(Expression number, Frame frame) {
    ArgumentOrigins origins = new ArgumentOrigins(frame);
    return Stream.concat(
            Syntax.partsOf(number).stream(),
            origins.at(number.site()).stream()
                .flatMap(code -> origins.partsOf(code).stream())
                .map(TypedExpression::expression))
        .flatMap(part ->
            (part instanceof Expression.Call call ? Optional.of(call.name()) : part.lastName())
                .stream())
        .anyMatch("partition"::equals);
  }
}
