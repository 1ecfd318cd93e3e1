package dev.eoslint.proofs.quarkus;

import java.util.concurrent.Semaphore;

/** Processing that is still under way when the test looks at the offsets. */
public final class Stall {
  private Stall() {}

  /** Never returns for the record {@code slow}. */
  public static void onSlow(String value) {
    if (value.equals("slow")) {
      new Semaphore(0).acquireUninterruptibly();
    }
  }
}
