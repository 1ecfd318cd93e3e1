package dev.eoslint.analyzer.pipeline.evidence;

import dev.eoslint.analyzer.model.Claim;
import dev.eoslint.analyzer.model.Claim.Confirmation;
import dev.eoslint.analyzer.model.Grounds;
import dev.eoslint.analyzer.model.Grounds.Doubt;
import dev.eoslint.analyzer.model.Site;
import java.util.Optional;

/**
 * How the success of one Kafka send is confirmed, as by a transaction or a wait, if that is known.
 * It also holds the assumptions and gaps that this adds to the pipeline's verdict.
 */
record SendOutcome(Optional<Claim> claim, Grounds grounds) {

  static SendOutcome of(Confirmation fact, Site site, String text) {
    return new SendOutcome(Optional.of(new Claim(fact, site, text)), Grounds.NONE);
  }

  static SendOutcome unknown(Site site, String reason, String remedy, String... rules) {
    return new SendOutcome(
        Optional.empty(),
        Grounds.open(Doubt.LOSS_AND_DUPLICATE, site, reason, remedy).reportedBy(rules));
  }

  SendOutcome and(Grounds more) {
    return new SendOutcome(claim, grounds.and(more));
  }
}
