package dev.eoslint.analyzer.dialect.kafka.typestate;

import dev.eoslint.analyzer.engine.typestate.Typestate;
import dev.eoslint.analyzer.model.Site;

/** What is known of offset metadata. */
public sealed interface OffsetTypestate extends Typestate {

  @Override
  default Typestate afterUnseenUse() {
    return new Unseen();
  }

  /** Offset metadata that holds the offset of the last record instead of the next one. */
  record LastOffset(Site creation) implements OffsetTypestate {}

  /**
   * Offset metadata with an offset that is more than one past that of a record.
   *
   * @param creation what makes it
   */
  record SkippingOffset(Site creation) implements OffsetTypestate {}

  /** Perhaps more than can be seen. */
  record Unseen() implements OffsetTypestate {}
}
