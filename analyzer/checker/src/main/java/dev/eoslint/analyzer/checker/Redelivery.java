package dev.eoslint.analyzer.checker;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import dev.eoslint.analyzer.checker.Divergence.Kind;
import dev.eoslint.analyzer.checker.machine.Durable;
import dev.eoslint.analyzer.checker.machine.Output;
import dev.eoslint.analyzer.checker.machine.Run;
import dev.eoslint.analyzer.checker.machine.RunEvent;
import dev.eoslint.analyzer.checker.machine.StoredColumns;
import dev.eoslint.analyzer.checker.program.Step;
import dev.eoslint.analyzer.model.FailureDomain;
import dev.eoslint.analyzer.model.Site;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Compares the first run of a record with one retry of it.
 *
 * @param stored what the first run has made durable before Kafka's commit
 */
record Redelivery(Run first, Durable stored, Run retry) {

  /** Returns how the retry differs, each with whether these two runs prove it. */
  Map<Divergence, Boolean> divergences() {
    Map<Divergence, Boolean> found = new LinkedHashMap<>();
    if (retry.sightings().isEmpty()) {
      return found;
    }
    if (retryThrows()) {
      atFirstSend(Kind.THROWS)
          .ifPresent(lost -> found.put(lost, retry.end() != Run.End.OUT_OF_BUDGET));
    } else {
      compareSends(committed(first), committed(retry), found);
      if (retry.mayThrowWhereNot(first)) {
        atFirstSend(Kind.THROWS).ifPresent(lost -> found.put(lost, false));
      }
    }
    otherWrites().forEach(write -> found.put(at(Kind.OTHER_WRITE, write), false));
    return found;
  }

  /** Returns the failure of a retry that throws on the stored state, and has no send to lose. */
  Optional<Divergence> failure() {
    if (retry.sightings().isEmpty()
        || !retryThrows()
        || retry.end() == Run.End.OUT_OF_BUDGET
        || !committed(first).isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(blamed().call())
        .filter(call -> !isPlainInsert(call))
        .map(call -> at(Kind.FAILS, call));
  }

  /** The violation of a unique key is judged with its insert. */
  private static boolean isPlainInsert(Step call) {
    return call.action() instanceof Step.Access access
        && access.check() == null
        && access.write() != null
        && access.write().change() != Step.Change.DELETE;
  }

  private boolean retryThrows() {
    return retry.shows(Run.Trait.LISTENER_THREW) || (retry.passed() & 1) == 0;
  }

  /** Returns the calls that have taken effect in the first run, and not in the retry. */
  List<Step> skippedCalls() {
    Set<Step> again = History.counts(retry.events(), 1).keySet();
    return History.counts(first.events(), 1).keySet().stream()
        .filter(call -> !again.contains(call))
        .toList();
  }

  /** Returns what is at stake on the ways of this retry that were not tried. */
  Optional<Divergence> untried() {
    return retry.sightings().isEmpty() ? Optional.empty() : atFirstSend(Kind.SKIPS_SEND);
  }

  /** Returns a divergence at the first send of the first run, which stands for all its output. */
  private Optional<Divergence> atFirstSend(Kind kind) {
    return committed(first).stream().findFirst().map(send -> at(kind, send.send()));
  }

  private void compareSends(List<Output> lost, List<Output> added, Map<Divergence, Boolean> found) {
    pair(lost, added, Likeness.SAME);
    pair(lost, added, Likeness.UNKNOWN)
        .forEach(send -> found.put(at(Kind.OTHER_OUTCOME, send.send()), false));
    Kind kind = added.isEmpty() ? Kind.SKIPS_SEND : Kind.OTHER_OUTCOME;
    lost.forEach(send -> found.put(at(kind, send.send()), true));
    if (lost.isEmpty()) {
      added.forEach(send -> found.put(at(kind, send.send()), contradicts(send.send())));
    }
  }

  /**
   * Takes the pairs of this likeness out of both lists, and returns their sends of the first run.
   */
  @CanIgnoreReturnValue
  private List<Output> pair(List<Output> ofFirst, List<Output> ofRetry, Likeness wanted) {
    List<Output> paired = new ArrayList<>();
    for (Output send : List.copyOf(ofFirst)) {
      ofRetry.stream()
          .filter(again -> Likeness.of(send, again, stored, first.storedTypes()) == wanted)
          .findFirst()
          .ifPresent(again -> {
            ofFirst.remove(send);
            ofRetry.remove(again);
            paired.add(send);
          });
    }
    return paired;
  }

  /**
   * Returns whether a send that only the retry makes stands beside an outcome, or reports a
   * failure. Otherwise it may just announce the duplicate.
   */
  private boolean contradicts(Step added) {
    return !committed(first).isEmpty()
        || retry.events().stream()
            .anyMatch(
                History.is(RunEvent.Kind.DONE, 1, added)
                    .and(History.with(RunEvent.Detail.IN_HANDLER)));
  }

  private static List<Output> committed(Run run) {
    Set<Step> done = History.counts(run.events(), 1).keySet();
    return run.outputs().stream()
        .filter(each -> done.contains(each.send()))
        .distinct()
        .collect(Collectors.toCollection(ArrayList::new));
  }

  /** Returns the writes that only the retry makes, or that store another constant in it. */
  private List<Step> otherWrites() {
    Set<Step> before = History.counts(first.events(), 1).keySet();
    Set<Site> replacing =
        StoredColumns.replacingWrites(first.state(), retry.state()).collect(Collectors.toSet());
    return History.counts(retry.events(), 1).keySet().stream()
        .filter(step ->
            step.action() instanceof Step.Access access
                && (replacing.contains(step.site())
                    || (!before.contains(step) && !overwritesAgain(step, access))))
        .toList();
  }

  /**
   * Returns whether a write only updates or replaces what the first run has created, or fills a
   * cache. One without a store of its own saves a row that the code has loaded.
   */
  private boolean overwritesAgain(Step step, Step.Access access) {
    Step.Write write = access.write();
    return access.repetition() == Step.Repetition.ABSORBED
        && (write == null
            ? isWrittenByBoth(step)
            : holdsRow(write.store(), retry)
                && (write.store().startsWith(FailureDomain.KEY_VALUE_STORE.name())
                    || holdsRow(write.store(), first)));
  }

  private static boolean holdsRow(String store, Run run) {
    Durable.Row row = run.state().rows().get(new Durable.Key(store, 0));
    return row != null && row.change() != Step.Change.DELETE;
  }

  private boolean isWrittenByBoth(Step save) {
    return retry.state().rows().entrySet().stream()
        .anyMatch(row ->
            row.getValue().write().equals(save.site()) && holdsRow(row.getKey().store(), first));
  }

  private Divergence at(Kind kind, Step call) {
    Run.Sighting blamed = blamed();
    return new Divergence(kind, call, blamed.call(), blamed.write());
  }

  /** Returns the last sighting before the retry leaves the first run's way. */
  private Run.Sighting blamed() {
    int fork = fork();
    return retry.sightings().stream()
        .filter(each -> each.events() <= fork)
        .reduce((earlier, later) -> later)
        .orElse(retry.sightings().get(0));
  }

  /**
   * Returns the index of the retry's first event that the first run does not have at that point.
   */
  private int fork() {
    List<RunEvent> way = first.events().stream().filter(Redelivery::showsWay).toList();
    int matched = 0;
    for (int index = 0; index < retry.events().size(); index++) {
      RunEvent event = retry.events().get(index);
      if (showsWay(event)
          && (matched == way.size() || !Objects.equals(way.get(matched++), event))) {
        return index;
      }
    }
    return retry.events().size();
  }

  private static boolean showsWay(RunEvent event) {
    return event.kind() != RunEvent.Kind.FOUND && event.kind() != RunEvent.Kind.SOUGHT;
  }
}
