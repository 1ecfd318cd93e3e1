package dev.eoslint.analyzer.dialect.delivery;

import dev.eoslint.analyzer.dialect.inject.Annotated;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.query.QueryDecisions;
import dev.eoslint.analyzer.engine.spi.FlowTracker;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.facts.FactCollector;
import dev.eoslint.analyzer.facts.Operation;
import dev.eoslint.analyzer.facts.Transactions;
import dev.eoslint.analyzer.model.CallStep;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.symbols.JavaType;
import java.util.List;
import java.util.Set;

/** Records the changes of loaded entities, which JPA writes at the commit without a save. */
record EntityChanges(FactCollector facts) implements FlowTracker {
  static final Set<String> ENTITY =
      Set.of("jakarta.persistence.Entity", "javax.persistence.Entity");

  @Override
  public void fieldWritten(Invocation assignment) {
    AbstractValue owner = assignment.receiver().orElseThrow();
    Frame frame = assignment.frame();
    boolean dirty =
        Transactions.around(frame).database().isPresent()
            && !QueryDecisions.questions(owner, assignment.state()).isEmpty()
            && assignment
                .type()
                .flatMap(JavaType::symbol)
                .flatMap(type -> Annotated.find(type.declaration().annotations(), ENTITY, type))
                .isPresent();
    if (dirty) {
      List<CallStep> path = frame.path();
      Site site =
          owner.equals(frame.self()) && !path.isEmpty()
              ? path.get(path.size() - 1).site()
              : assignment.site();
      facts
          .trace()
          .add(Operation.Basic.DATABASE_WRITE, site, List.of(owner), assignment.state(), frame);
    }
  }
}
