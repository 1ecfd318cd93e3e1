package dev.eoslint.analyzer.dialect.effect.condition;

import dev.eoslint.analyzer.dialect.effect.condition.Operand.InRetry;
import dev.eoslint.analyzer.dialect.effect.guard.Computed;
import dev.eoslint.analyzer.dialect.effect.guard.Store;
import dev.eoslint.analyzer.dialect.effect.guard.StoredConstants;
import dev.eoslint.analyzer.dialect.effect.origin.ValueOrigins;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.model.Value;
import java.util.List;
import java.util.Optional;

/**
 * Turns the values of the program into operands.
 *
 * @param written the store that the write changes
 */
public record Operands(Store written, State state) {

  /** Returns what is known of {@code value}, in this run and in a retry. */
  public Operand of(AbstractValue value) {
    Optional<String> constant = StoredConstants.of(value, state).or(value::text);
    if (value instanceof AbstractValue.Null) {
      return new Operand.Absent();
    } else if (constant.isPresent()) {
      return new Operand.Constant(constant.get());
    }
    List<AbstractValue> alternatives =
        value.asValue() instanceof Value.OneOf choice
            ? choice.alternatives().stream().map(AbstractValue::of).toList()
            : value.alternatives();
    if (alternatives.size() > 1) {
      List<Operand> each = alternatives.stream().map(this::of).toList();
      if (each.stream().allMatch(Operand.Constant.class::isInstance)) {
        return new Operand.OneOf(each);
      }
    }
    return new Operand.Variable(value, inRetry(value));
  }

  private InRetry inRetry(AbstractValue value) {
    if (value.alternatives().stream()
        .flatMap(each -> Computed.readsIn(each, state).stream())
        .anyMatch(read -> read.store().mayBe(written))) {
      return InRetry.READ_AGAIN;
    }
    return ValueOrigins.of(value, state).changesOnRetry() ? InRetry.NEW : InRetry.SAME;
  }
}
