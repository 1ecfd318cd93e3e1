package dev.eoslint.analyzer.dialect.kafka.typestate;

import dev.eoslint.analyzer.engine.typestate.Typestate;
import dev.eoslint.analyzer.knowledge.library.ApiTables;
import dev.eoslint.analyzer.model.Site;
import java.util.Optional;
import java.util.Set;

/**
 * A record that was given to a producer.
 *
 * @param send the call
 * @param producer the id of the producer
 * @param awaited whether the code asked for the result
 * @param handler the handler of a failure after that, which leaves open whether it was written
 */
public record SentRecord(Site send, int producer, boolean awaited, Optional<Site> handler)
    implements Typestate {

  private static final Set<String> IN_DOUBT = ApiTables.types("in-doubt-exceptions");

  private static final Set<String> OF_FUTURES =
      Set.of("java.util.concurrent.ExecutionException", "java.util.concurrent.TimeoutException");

  public static SentRecord by(int producer, Site send) {
    return new SentRecord(send, producer, false, Optional.empty());
  }

  public SentRecord waitedFor() {
    return awaited ? this : new SentRecord(send, producer, true, handler);
  }

  @Override
  public Typestate whenCaught(Handler caughtBy) {
    return awaited && IN_DOUBT.contains(caughtBy.exception())
        ? new SentRecord(send, producer, true, Optional.of(caughtBy.site()))
        : this;
  }

  /** These come out of the call that asks for the result, which declares them. */
  @Override
  public Typestate whenPerhapsCaught(Handler caughtBy) {
    return OF_FUTURES.contains(caughtBy.exception()) ? whenCaught(caughtBy) : this;
  }
}
