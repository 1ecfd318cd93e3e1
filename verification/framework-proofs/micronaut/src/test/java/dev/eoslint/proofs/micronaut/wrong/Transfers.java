package dev.eoslint.proofs.micronaut.wrong;

import io.micronaut.context.annotation.Requires;
import jakarta.inject.Singleton;

/** Books both sides of a transfer. */
@Requires(env = "wrong")
@Singleton
public class Transfers {

  private final Ledger ledger;

  Transfers(Ledger ledger) {
    this.ledger = ledger;
  }

  public synchronized void transfer(String from, String to) {
    ledger.debit(from);
    ledger.credit(to);
  }
}
