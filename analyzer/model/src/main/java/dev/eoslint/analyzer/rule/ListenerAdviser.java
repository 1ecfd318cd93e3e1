package dev.eoslint.analyzer.rule;

import dev.eoslint.analyzer.model.Flow;
import dev.eoslint.analyzer.model.KafkaApplication;

/** A rule whose fix for a whole listener also settles the writes that were not checked. */
public interface ListenerAdviser {
  /** Returns how to keep a retry from repeating the listener's writes to a relational database. */
  SuggestedFix forDatabaseWrites(Flow listener, KafkaApplication application);
}
