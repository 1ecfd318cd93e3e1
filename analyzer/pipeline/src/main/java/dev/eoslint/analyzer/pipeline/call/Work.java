package dev.eoslint.analyzer.pipeline.call;

import dev.eoslint.analyzer.knowledge.names.Guess;
import dev.eoslint.analyzer.model.CallStep;
import dev.eoslint.analyzer.model.Site;
import java.util.List;

/**
 * A call that must take effect for a record not to be lost, such as a send, a database write or an
 * HTTP request. The suspect pass uses it to say what is at risk at a suspect.
 *
 * @param client the qualified type that it is made on; empty if that is not known
 * @param path the calls that first led to it
 */
public record Work(Site site, KnownCalls.Meaning meaning, String client, List<CallStep> path) {

  /** Returns whether the name of a call says that it deletes something or releases a lock. */
  public static boolean removes(String call) {
    return Guess.CLEANUP_CALL.matches(call);
  }
}
