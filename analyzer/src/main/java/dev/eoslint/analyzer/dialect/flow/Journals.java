package dev.eoslint.analyzer.dialect.flow;

import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.facts.Adviser;
import dev.eoslint.analyzer.facts.FactCollector;
import dev.eoslint.analyzer.facts.FlowFacts;
import dev.eoslint.analyzer.facts.Operation;
import dev.eoslint.analyzer.facts.Step;
import dev.eoslint.analyzer.facts.Trace;
import dev.eoslint.analyzer.model.Action;
import dev.eoslint.analyzer.model.Site;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** The journal of each execution. */
final class Journals implements FlowFacts.Observer {

  private final FactCollector facts;
  private final Map<Integer, Journal> byExecution = new LinkedHashMap<>();

  Journals(FactCollector facts) {
    this.facts = facts;
  }

  Journal current() {
    Journal journal =
        byExecution.computeIfAbsent(facts.execution(), number -> new Journal(facts.trace(), this));
    journal.belongsTo(facts.flows().running());
    return journal;
  }

  List<Journal> all() {
    return List.copyOf(byExecution.values());
  }

  @Override
  public void traced(Step step) {
    if (step.isWork() || step.is(Operation.Basic.ACKNOWLEDGE)) {
      facts.trace().meanings().happens(step.site(), step.frame());
    }
    current().add(new Event.Traced(step), step.site(), step.frame());
  }

  @Override
  public void acts(Supplier<Optional<? extends Action>> action, Site site, Frame frame) {
    facts.trace().meanings().happens(site, frame);
    current().add(new Event.Judged(action), site, frame);
  }

  Optional<Journal> of(Trace trace) {
    return byExecution.values().stream()
        .filter(journal -> journal.trace().equals(trace))
        .findFirst();
  }

  List<Adviser> advisers() {
    return facts.flows().advisers();
  }
}
