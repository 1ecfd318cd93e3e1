package dev.eoslint.analyzer.lint.account;

import dev.eoslint.analyzer.model.Action;
import dev.eoslint.analyzer.model.EvidentTransaction;
import dev.eoslint.analyzer.model.Flow;
import dev.eoslint.analyzer.model.KafkaApplication;
import dev.eoslint.analyzer.model.ProducerCall;
import dev.eoslint.analyzer.model.ProducerState;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.TransactionEnd;
import dev.eoslint.analyzer.model.TransactionScope;
import dev.eoslint.analyzer.model.TransactionalWrites;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Accounts for the transactions of which only the begin or only a send was found. */
record PartialTransactions(KafkaApplication application, MainFindings findings) {

  Stream<CheckedItem> all() {
    return Stream.concat(ofUnfinished(), ofSendsWithoutTransaction());
  }

  /** A begin in one callback and a commit in another leave open what runs in between. */
  private Stream<CheckedItem> ofUnfinished() {
    Set<Site> begins =
        application.transactions().stream()
            .map(TransactionScope::begin)
            .collect(Collectors.toSet());
    Set<Site> committed =
        application.transactions().stream()
            .filter(each -> !each.ends(TransactionEnd.Outcome.COMMITTED).isEmpty())
            .map(TransactionScope::begin)
            .collect(Collectors.toSet());
    boolean continued =
        application.protocol().evident().transactions().stream()
            .anyMatch(
                each ->
                    each.reach() == EvidentTransaction.Reach.RUN && !begins.contains(each.site()));
    return application.protocol().evident().transactions().stream()
        .filter(
            each ->
                !continued
                    && each.leftOpen()
                    && begins.contains(each.site())
                    && !committed.contains(each.site()))
        .map(
            each ->
                Items.EFFECTS.notChecked(
                    each.site(),
                    "This method leaves its transaction open, and it is not known what runs until the commit.",
                    Items.SUPPRESS));
  }

  /** A transactional producer can only send in a transaction, which an unseen caller may begin. */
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
    return application.flows().stream()
        .filter(flow -> flow.origin().kind() != Flow.Kind.TOPOLOGY)
        .flatMap(flow -> flow.outputs().stream())
        .filter(writes::includes)
        .map(Flow.Output::site)
        .filter(
            send ->
                !placed.contains(send)
                    && !insideOnSomeWay.contains(send)
                    && !findings.hasAnyAt(send))
        .map(
            send ->
                Items.EFFECTS.notChecked(
                    send,
                    "The transaction of this send was not found, so the calls beside it were not checked.",
                    Items.SUPPRESS));
  }
}
