package dev.eoslint.rules.broker;

import dev.eoslint.analyzer.rule.Problem;
import dev.eoslint.analyzer.rule.Severity;
import java.util.Optional;

/** Compares how many replicas must be in sync with how many there are. */
final class InSync {

  static final String SINGLE_ACK =
      "Even with acks=all, a write can be acknowledged by a single replica and lost" + " with it.";

  private InSync() {}

  /** With only two replicas, requiring both would stop writes whenever a broker restarts. */
  static String requireTwo(SharedValue inSync) {
    return inSync.changeTo(2).text(", with a replication factor of at least 3.");
  }

  /**
   * Returns what is wrong with {@code inSync}, the number of replicas that must be in sync.
   *
   * @param replicas how many replicas there are
   */
  static Optional<Problem> judge(SharedValue replicas, SharedValue inSync) {
    if (replicas.number() < 2) {
      return Optional.empty();
    }
    if (inSync.number() == 1) {
      return Optional.of(
          replicas.addTo(
              inSync
                  .problem(
                      "%s with a replication factor of %s."
                          .formatted(inSync.phrase(), replicas.number()))
                  .withWhy(SINGLE_ACK)
                  .withFix(requireTwo(inSync))));
    }
    return inSync.number() >= replicas.number()
        ? Optional.of(
            replicas
                .addTo(
                    inSync
                        .problem(
                            "%s with a replication factor of only %s."
                                .formatted(inSync.phrase(), replicas.number()))
                        .withWhy("Producers with acks=all cannot write while any replica is down.")
                        .withFix(
                            inSync.number() > 2
                                ? requireTwo(inSync)
                                : replicas.raiseReplicasTo(Counts.REPLICAS)))
                .withSeverity(Severity.INFO))
        : Optional.empty();
  }
}
