package dev.eoslint.analyzer.lint.account;

import dev.eoslint.analyzer.knowledge.names.Guess;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.rule.Finding;

/** Makes the items of consumers that are in no transaction, and may read what one writes. */
final class ReaderItems {
  private static final Items ITEMS = new Items(MainCheck.ISOLATION_LEVEL);

  private ReaderItems() {}

  /** Returns the item of an info on such a reader. */
  static CheckedItem of(Finding info) {
    return of(
        info.site(),
        MainFindings.explanationOf(info),
        "Give the consumer isolation.level=read_committed, which changes nothing on topics without transactions.");
  }

  /**
   * Sets a reader aside if it is one of many examples, since those seldom read each other's topics.
   */
  static CheckedItem of(Site site, String reason, String step) {
    return Guess.COLLECTION_OF_EXAMPLES.matches(site.file())
        ? ITEMS.setAside(site, reason + " It is taken for one of several examples.")
        : ITEMS.notChecked(site, reason, step);
  }
}
