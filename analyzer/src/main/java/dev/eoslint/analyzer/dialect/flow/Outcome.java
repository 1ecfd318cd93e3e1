package dev.eoslint.analyzer.dialect.flow;

import dev.eoslint.analyzer.model.Claim;
import dev.eoslint.analyzer.model.Claim.Confirmation;
import dev.eoslint.analyzer.model.Grounds;
import dev.eoslint.analyzer.model.Grounds.Doubt;
import dev.eoslint.analyzer.model.Site;
import java.util.Optional;

/** How a send is confirmed, if that is known, and what else that rests on. */
record Outcome(Optional<Claim> claim, Grounds grounds) {

  static Outcome of(Confirmation fact, Site site, String text) {
    return new Outcome(Optional.of(new Claim(fact, site, text)), Grounds.NONE);
  }

  static Outcome unknown(Site site, String reason, String remedy) {
    return new Outcome(
        Optional.empty(), Grounds.open(Doubt.LOSS_AND_DUPLICATE, site, reason, remedy));
  }

  Outcome and(Grounds more) {
    return new Outcome(claim, grounds.and(more));
  }
}
