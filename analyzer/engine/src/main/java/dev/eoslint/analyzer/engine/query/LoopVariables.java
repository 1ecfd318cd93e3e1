package dev.eoslint.analyzer.engine.query;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.ir.Statement;
import dev.eoslint.analyzer.ir.TreeWalk;
import dev.eoslint.analyzer.model.CommonPart;
import dev.eoslint.analyzer.model.Provenance;
import dev.eoslint.analyzer.model.Value;
import dev.eoslint.analyzer.symbols.LocalSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import dev.eoslint.analyzer.symbols.TypedExpression;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;

/**
 * Finds the local variables that a loop assigns, and makes their numbers and strings unknown in the
 * abstract state, since the value before the loop does not hold in every iteration. Booleans stay
 * tracked.
 */
public final class LoopVariables {

  private final Set<LocalSymbol> changed = new LinkedHashSet<>();
  private final Set<LocalSymbol> counters = new LinkedHashSet<>();

  public LoopVariables(Statement.Loop loop, TypeSymbol in) {
    TreeWalk walk =
        new TreeWalk(code ->
            new TypedExpression(code, in)
                .assigned()
                .flatMap(TypedExpression::local)
                .ifPresent(changed::add));
    walk.visit(loop.body());
    loop.updates().forEach(walk::visit);
    loop.condition().ifPresent(walk::visit);
    changed.stream().filter(variable -> Counters.counts(loop, variable)).forEach(counters::add);
  }

  /** Makes the counters and texts that the loop changes unknown; flags are followed. */
  public void forget(State state) {
    for (LocalSymbol local : changed) {
      String variable = local.declaration().name();
      Optional<AbstractValue> value = state.variable(variable);
      boolean flag = value.filter(it -> it.isKnown(true) || it.isKnown(false)).isPresent();
      if (!flag && value.isPresent() && value.get() instanceof AbstractValue.Scalar scalar) {
        Value any =
            counters.contains(local) && Provenance.isComputedAlike(scalar.value())
                ? CommonPart.COUNTER.value()
                : Value.unknown();
        state.makeUnknown(variable, new AbstractValue.Scalar(any, scalar.sources()));
      }
    }
  }
}
