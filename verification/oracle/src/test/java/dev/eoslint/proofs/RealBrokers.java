package dev.eoslint.proofs;

/** Starts the broker of the broker proofs, which only their package can do. */
public final class RealBrokers {

  private RealBrokers() {}

  public static Broker start() {
    return Broker.start();
  }
}
