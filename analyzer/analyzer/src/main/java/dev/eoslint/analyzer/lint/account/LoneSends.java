package dev.eoslint.analyzer.lint.account;

import dev.eoslint.analyzer.model.Action;
import dev.eoslint.analyzer.model.Flow;
import dev.eoslint.analyzer.model.Grounds;
import dev.eoslint.analyzer.model.KafkaApplication;
import dev.eoslint.analyzer.model.ProducerCall;
import dev.eoslint.analyzer.model.ProducerState;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.TransactionalWrites;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Accounts for the sends whose transaction was not found. A transactional producer can only send in
 * one, which an unseen caller may begin.
 */
record LoneSends(KafkaApplication application, MainFindings findings) {
  static final Set<Grounds.GapKind> HIDE_CALLS =
      Set.of(Grounds.GapKind.UNSEEN_CODE, Grounds.GapKind.ANALYSIS_LIMIT);

  /** Returns an item for each file with such sends, at the first that has a call beside it. */
  Stream<CheckedItem> all() {
    TransactionalWrites writes = new TransactionalWrites(application);
    Set<Site> placed = placedSends();
    Set<Site> judged = judgedCalls(placed);
    Map<String, NavigableSet<Site>> byFile = new TreeMap<>();
    Set<Site> besideCalls = new HashSet<>();
    for (Flow flow : application.flows()) {
      List<Site> sends =
          flow.outputs().stream()
              .filter(
                  output -> flow.origin().kind() != Flow.Kind.TOPOLOGY && writes.includes(output))
              .map(Flow.Output::site)
              .filter(send -> !placed.contains(send) && !findings.hasAnyAt(send))
              .toList();
      sends.forEach(
          send -> byFile.computeIfAbsent(send.file(), first -> new TreeSet<>()).add(send));
      if (!sends.isEmpty() && mayChangeMore(flow, judged)) {
        besideCalls.addAll(sends);
      }
    }
    return byFile.values().stream()
        .map(sends -> itemOf(sends.first(), sends.stream().filter(besideCalls::contains).toList()));
  }

  /** Returns the sends and other actions that are in a transaction on some way to them. */
  private Set<Site> placedSends() {
    return Stream.of(
            application.transactions().stream()
                .flatMap(each -> each.actions().stream())
                .map(Action::site),
            application.evidentTransactions().stream().flatMap(each -> each.sends().stream()),
            application.protocol().calls(ProducerCall.Kind.SEND).stream()
                .filter(send -> !send.before(ProducerState.InTransaction.class).isEmpty())
                .map(ProducerCall::site))
        .flatMap(Function.identity())
        .collect(Collectors.toSet());
  }

  private Set<Site> judgedCalls(Set<Site> placed) {
    Set<Site> judged = new HashSet<>(placed);
    application
        .evidentTransactions()
        .forEach(each -> each.effects().forEach(it -> judged.add(it.site())));
    application.transactionWork().senderEffects().forEach(each -> judged.add(each.effect().site()));
    return judged;
  }

  /** Returns whether a flow may change another system at a call that is not {@code judged}. */
  private boolean mayChangeMore(Flow flow, Set<Site> judged) {
    if (flow.origin().kind() == Flow.Kind.PRODUCER) {
      return application.transactionWork().senderCalls().stream()
          .anyMatch(call -> call.flow().equals(flow.entry()) && !judged.contains(call.site()));
    }
    return !flow.review().isSearched()
        || Stream.of(
                flow.effects().stream().map(each -> each.effect().site()),
                flow.unseenWork().gaps().stream().map(Grounds.Gap::site),
                flow.grounds().gaps().stream()
                    .filter(gap -> HIDE_CALLS.contains(gap.kind()))
                    .map(Grounds.Gap::site))
            .flatMap(Function.identity())
            .anyMatch(call -> !judged.contains(call));
  }

  private static CheckedItem itemOf(Site first, List<Site> besideCalls) {
    if (besideCalls.isEmpty()) {
      return Items.EFFECTS.notApplicable(
          first,
          "No call that changes another system is seen to share a transaction with this send.");
    }
    return Items.EFFECTS.notChecked(
        besideCalls.get(0),
        "The transaction of this send was not found, so the calls beside it were not checked."
            + (besideCalls.size() == 1
                ? ""
                : " The same holds for %d more in this file.".formatted(besideCalls.size() - 1)),
        "If no caller begins one, wrap it in a Kafka transaction; otherwise check that those calls are safe to repeat, and suppress 'not-checked' here.");
  }
}
