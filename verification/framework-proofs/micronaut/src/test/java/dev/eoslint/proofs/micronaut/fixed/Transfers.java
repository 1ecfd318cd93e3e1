package dev.eoslint.proofs.micronaut.fixed;

import io.micronaut.context.annotation.Requires;
import jakarta.inject.Singleton;

/** Books both sides of a transfer. */
@Requires(env = "fixed")
@Singleton
public class Transfers {

  private final Ledger ledger;

  Transfers(Ledger ledger) {
    this.ledger = ledger;
  }

  public synchronized void transfer(String from, String to) {
    ledger.book(from);
    ledger.book(to);
  }
}
