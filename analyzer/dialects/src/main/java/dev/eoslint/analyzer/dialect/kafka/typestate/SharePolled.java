package dev.eoslint.analyzer.dialect.kafka.typestate;

import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.typestate.Typestate;
import dev.eoslint.analyzer.model.Site;
import java.util.List;

/**
 * A consumer of a share group that has polled records.
 *
 * @param site the poll
 * @param loops the loops around the poll
 * @param detachments on which thread it polled
 */
public record SharePolled(Site site, List<Site> loops, int detachments) implements Typestate {

  @Override
  public boolean watches(Frame frame) {
    return frame.loops().containsAll(loops);
  }
}
