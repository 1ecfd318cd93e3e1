package dev.eoslint.analyzer.pipeline.evidence;

import dev.eoslint.analyzer.facts.CallMeanings.UnsavedChange;
import dev.eoslint.analyzer.facts.FactCollector;
import dev.eoslint.analyzer.facts.FlowFact;
import dev.eoslint.analyzer.model.Counterexample;
import dev.eoslint.analyzer.model.DeliveryHazard.ProvenHarm;
import dev.eoslint.analyzer.model.Grounds;
import dev.eoslint.analyzer.model.Grounds.Harm;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.pipeline.program.FlowCode;

/**
 * Reports the changes that a pipeline makes to a detached JPA entity and never saves, so that no
 * commit writes them to the database. A certain one is a loss, and any other a gap in the verdict.
 */
public record UnsavedChanges(FlowCode code, FactCollector facts) {
  public void addTo(FlowFact flow) {
    if (!code.onlyProduces()) {
      code.trace().meanings().unsavedChanges().forEach(change -> add(change, flow));
    }
  }

  private void add(UnsavedChange change, FlowFact flow) {
    Site site = change.place().site();
    if (!change.certain()) {
      flow.leavesLossOpen(
          site,
          "This changes an entity outside the transaction that loaded it, and no save is seen.",
          "Load and change it in one transaction, or save it.");
      return;
    }
    flow.note(
        Grounds.broken(Harm.LOSS, site, "The entity is detached, and its change is never saved."));
    facts.addHazard(
        new ProvenHarm(
            site,
            ProvenHarm.Kind.UNSAVED_CHANGE,
            change.query(),
            site,
            "",
            change.place().path(),
            Counterexample.NONE));
  }
}
