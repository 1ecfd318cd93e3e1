package dev.eoslint.analyzer.checker;

import dev.eoslint.analyzer.checker.program.Step;
import dev.eoslint.analyzer.model.Site;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * A way in which the retry of a record differs from its first run, because of what that has stored.
 *
 * @param call the send that the retry loses or adds, the write that differs, or the check of a
 *     retry that fails
 * @param check the call at which the retry meets the stored state
 * @param mark the write of the first run that it meets
 */
public record Divergence(Kind kind, Step call, Step check, Site mark) {

  /**
   * Returns a divergence for paths that were not tried, if these calls send, and write a store that
   * they ask.
   */
  static Optional<Divergence> conceivableAmong(Set<Step> calls) {
    Map<String, Step> checks = new HashMap<>();
    for (Step call : calls) {
      if (call.action() instanceof Step.Access access) {
        if (access.check() != null) {
          checks.putIfAbsent(access.check().store(), call);
        }
        Step check = access.write() == null ? null : checks.get(access.write().store());
        if (check != null) {
          return calls.stream()
              .filter(send -> send.action() instanceof Step.Send)
              .findFirst()
              .map(send -> new Divergence(Kind.SKIPS_SEND, send, check, call.site()));
        }
      }
    }
    return Optional.empty();
  }

  /** Returns whether the call adds to or deletes from the store that the check has asked. */
  public boolean changesMarkedStore() {
    return call.action() instanceof Step.Access change
        && check.action() instanceof Step.Access lookup
        && change.write() != null
        && lookup.check() != null
        && change.write().store().equals(lookup.check().store())
        && (change.repetition() == Step.Repetition.ADDS
            || change.write().change() == Step.Change.DELETE);
  }

  /** What the retry does. */
  public enum Kind {
    /** It throws, so the send never commits. */
    THROWS,
    /** It throws, and has no send to lose. */
    FAILS,
    /** It returns without the send. */
    SKIPS_SEND,
    /** It publishes another outcome, in place of the send or as the send. */
    OTHER_OUTCOME,
    /** It changes a store in a way that the first run has not. */
    OTHER_WRITE
  }
}
