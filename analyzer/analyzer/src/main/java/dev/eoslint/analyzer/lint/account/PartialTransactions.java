package dev.eoslint.analyzer.lint.account;

import dev.eoslint.analyzer.model.EvidentTransaction;
import dev.eoslint.analyzer.model.KafkaApplication;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.TransactionEnd;
import dev.eoslint.analyzer.model.TransactionScope;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Accounts for the transactions of which only the begin or only a send was found. */
record PartialTransactions(KafkaApplication application, MainFindings findings) {

  Stream<CheckedItem> all() {
    return Stream.concat(ofUnfinished(), new LoneSends(application, findings).all());
  }

  /**
   * Returns the begins and sends that show only a piece of their transaction, and so cannot clear
   * it.
   */
  Stream<Site> pieces() {
    Set<Site> committed = committed();
    return application.evidentTransactions().stream()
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

    return application.evidentTransactions().stream()
        .filter(each ->
            each.leftOpen()
                && (begins.contains(each.site()) || each.reach() == EvidentTransaction.Reach.RUN)
                && !committed.contains(each.site()))
        .map(each ->
            each.forwards()
                ? Items.EFFECTS.notApplicable(
                    each.site(),
                    "This method only passes the begin on. Its callers hold the transactions.")
                : Items.EFFECTS.notChecked(
                    each.site(),
                    "This method leaves its transaction open, and it is not known what runs until the commit.",
                    Items.review("all work up to the commit is safe to repeat")));
  }
}
