package dev.eoslint.analyzer.lint.account;

import dev.eoslint.analyzer.model.Action;
import dev.eoslint.analyzer.model.EvidentTransaction;
import dev.eoslint.analyzer.model.Flow;
import dev.eoslint.analyzer.model.Grounds;
import dev.eoslint.analyzer.model.KafkaApplication;
import dev.eoslint.analyzer.model.ProducerCall;
import dev.eoslint.analyzer.model.ProducerState;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.TransactionEnd;
import dev.eoslint.analyzer.model.TransactionScope;
import dev.eoslint.analyzer.model.TransactionalWrites;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Accounts for the transactions of which only the begin or only a send was found. */
record PartialTransactions(KafkaApplication application, MainFindings findings) {
  private static final Set<Grounds.GapKind> HIDE_CALLS =
      Set.of(Grounds.GapKind.UNSEEN_CODE, Grounds.GapKind.ANALYSIS_LIMIT);

  Stream<CheckedItem> all() {
    return Stream.concat(ofUnfinished(), ofSendsWithoutTransaction());
  }

  /**
   * Returns the begins and sends that show only a piece of their transaction, and so cannot clear
   * it.
   */
  Stream<Site> pieces() {
    Set<Site> committed = committed();
    return application.protocol().evident().transactions().stream()
        .filter(each -> each.bySend() || (each.leftOpen() && !committed.contains(each.site())))
        .map(EvidentTransaction::site);
  }

  private Set<Site> committed() {
    return application.transactions().stream()
        .filter(each -> !each.ends(TransactionEnd.Outcome.COMMITTED).isEmpty())
        .map(TransactionScope::begin)
        .collect(Collectors.toSet());
  }

  /** A begin in one callback and a commit in another leave open what runs in between. */
  private Stream<CheckedItem> ofUnfinished() {
    Set<Site> begins =
        application.transactions().stream()
            .map(TransactionScope::begin)
            .collect(Collectors.toSet());
    Set<Site> committed = committed();

    return application.protocol().evident().transactions().stream()
        .filter(
            each ->
                each.leftOpen()
                    && (begins.contains(each.site())
                        || each.reach() == EvidentTransaction.Reach.RUN)
                    && !committed.contains(each.site()))
        .map(
            each ->
                Items.EFFECTS.notChecked(
                    each.site(),
                    "This method leaves its transaction open, and it is not known what runs until the commit.",
                    Items.SUPPRESS));
  }

  /**
   * Returns an item for each file with such sends, at the first. A transactional producer can only
   * send in a transaction, which an unseen caller may begin.
   */
  private Stream<CheckedItem> ofSendsWithoutTransaction() {
    TransactionalWrites writes = new TransactionalWrites(application);
    Set<Site> placed =
        Stream.concat(
                application.transactions().stream()
                    .flatMap(each -> each.actions().stream())
                    .map(Action::site),
                application.protocol().evident().transactions().stream()
                    .flatMap(each -> each.sends().stream()))
            .collect(Collectors.toSet());
    Set<Site> insideOnSomeWay =
        application.protocol().calls(ProducerCall.Kind.SEND).stream()
            .filter(send -> !send.before(ProducerState.InTransaction.class).isEmpty())
            .map(ProducerCall::site)
            .collect(Collectors.toSet());
    Set<Site> judged = new HashSet<>(placed);
    application
        .protocol()
        .evident()
        .transactions()
        .forEach(each -> each.effects().forEach(effect -> judged.add(effect.site())));
    return application.flows().stream()
        .filter(flow -> flow.origin().kind() != Flow.Kind.TOPOLOGY && mayChangeMore(flow, judged))
        .flatMap(flow -> flow.outputs().stream())
        .filter(writes::includes)
        .map(Flow.Output::site)
        .filter(
            send ->
                !placed.contains(send)
                    && !insideOnSomeWay.contains(send)
                    && !findings.hasAnyAt(send))
        .distinct()
        .sorted()
        .collect(Collectors.groupingBy(Site::file, TreeMap::new, Collectors.toList()))
        .values()
        .stream()
        .map(PartialTransactions::ofSends);
  }

  /**
   * Returns whether a flow may change another system at a call that is not {@code judged}. Only the
   * flows that consume list all their calls.
   */
  private static boolean mayChangeMore(Flow flow, Set<Site> judged) {
    return flow.origin().kind() == Flow.Kind.PRODUCER
        || !flow.review().isSearched()
        || Stream.of(
                flow.effects().stream().map(each -> each.effect().site()),
                flow.unseenWork().gaps().stream().map(Grounds.Gap::site),
                flow.grounds().gaps().stream()
                    .filter(gap -> HIDE_CALLS.contains(gap.kind()))
                    .map(Grounds.Gap::site))
            .flatMap(Function.identity())
            .anyMatch(call -> !judged.contains(call));
  }

  private static CheckedItem ofSends(List<Site> sends) {
    return Items.EFFECTS.notChecked(
        sends.get(0),
        "The transaction of this send was not found, so the calls beside it were not checked."
            + (sends.size() == 1
                ? ""
                : " The same holds for %d more in this file.".formatted(sends.size() - 1)),
        "If no caller begins one, the send fails: wrap it in a Kafka transaction. Otherwise check those calls, and suppress 'not-checked' here.");
  }
}
