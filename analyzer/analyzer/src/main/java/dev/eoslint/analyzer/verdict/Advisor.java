package dev.eoslint.analyzer.verdict;

import dev.eoslint.analyzer.model.Claim;
import dev.eoslint.analyzer.model.Flow;
import dev.eoslint.analyzer.model.guarantee.CostAdvice;
import dev.eoslint.analyzer.model.guarantee.Guarantee;
import dev.eoslint.analyzer.model.guarantee.Verdict;
import java.util.List;
import java.util.Optional;

/** Finds transactions that cost more than the guarantee needs. */
final class Advisor {

  private Advisor() {}

  static List<CostAdvice> on(Flow flow, Verdict verdict) {
    Optional<Claim> transaction =
        flow.claims().stream()
            .filter(claim -> claim.fact() == Claim.Commit.IN_TRANSACTION)
            .findFirst();
    boolean onlyExternal =
        flow.outputs().isEmpty() && !flow.effects().isEmpty() && flow.unseenWork().gaps().isEmpty();
    boolean keepsState =
        flow.origin().kind() == Flow.Kind.TOPOLOGY || flow.origin().kind() == Flow.Kind.JOB;
    if (transaction.isPresent()
        && onlyExternal
        && !keepsState
        && verdict.guarantee() == Guarantee.EFFECTIVELY_ONCE) {
      return List.of(
          new CostAdvice(
              "transaction-without-benefit",
              transaction.get().site(),
              "The transaction holds no output, and every effect absorbs a repetition. Committing"
                  + " the offsets after the processing gives the same guarantee at a lower cost."));
    }
    return flow.transactionPerRecord().stream()
        .map(begin ->
            new CostAdvice(
                "transaction-per-record",
                begin,
                "Each record has a transaction of its own, which costs several round trips and"
                    + " a marker in each partition. One transaction for each poll, or a batch"
                    + " listener, has a higher throughput, but a failure then repeats the whole poll."))
        .toList();
  }
}
