package dev.eoslint.analyzer.checker;

import dev.eoslint.analyzer.checker.Diagnosis.Blame;
import dev.eoslint.analyzer.checker.machine.Event;
import dev.eoslint.analyzer.checker.machine.Event.Kind;
import dev.eoslint.analyzer.checker.program.Step;
import dev.eoslint.analyzer.model.Counterexample;
import dev.eoslint.analyzer.model.Site;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

/** A lost or repeated step, with the history that shows it. */
record Harm(Blame blame, Step step, int record, History history) {
  Counterexample tell(boolean consumes) {
    Set<Site> writes =
        history.events().stream()
            .filter(event -> event.kind() == Kind.FOUND)
            .map(Event::other)
            .filter(Objects::nonNull)
            .collect(Collectors.toSet());
    Set<Step> marks =
        history.events().stream()
            .map(Event::step)
            .filter(each -> each != null && writes.contains(each.site()))
            .collect(Collectors.toSet());
    return new Narrative(history, step, record, marks, consumes).tell(blame.cause());
  }
}
