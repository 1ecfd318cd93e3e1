package dev.eoslint.analyzer.lint.account;

import dev.eoslint.analyzer.knowledge.names.Guess;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.Value;
import dev.eoslint.analyzer.rule.Finding;
import java.util.List;

/** Makes the items of consumers that are in no transaction, and may read what one writes. */
record ReaderItems(SharedTopics shared) {
  private static final Items ITEMS = new Items(MainCheck.ISOLATION_LEVEL);

  /** Returns the item of an info on such a reader. */
  CheckedItem of(Finding info, List<Value> topics) {
    return of(
        info.site(),
        topics,
        MainFindings.explanationOf(info),
        "Give the consumer isolation.level=read_committed, which changes nothing on topics without transactions.");
  }

  /**
   * Sets a reader aside if nothing links it to a writer, or if it is one of many examples, since
   * those seldom read each other's topics.
   *
   * @param topics those that it reads; none if they are not known
   */
  CheckedItem of(Site site, List<Value> topics, String reason, String step) {
    if (Guess.COLLECTION_OF_EXAMPLES.matches(site.file())) {
      return ITEMS.setAside(site, reason + " It is taken for one of several examples.");
    }
    return shared.mayInclude(topics, site)
        ? ITEMS.notChecked(site, reason, step)
        : ITEMS.setAside(
            site,
            reason + " No file gives its module and a transactional writer a topic in common.");
  }
}
