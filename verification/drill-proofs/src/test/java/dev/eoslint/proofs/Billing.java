package dev.eoslint.proofs;

/** The application under test: for each order it sends an invoice and charges a payment. */
record Billing(
    Framework framework, Mistake mistake, boolean transactional, String broker, String gateway) {
  enum Framework {
    PLAIN,
    SPRING
  }

  enum Mistake {
    NONE,
    NO_IDEMPOTENCY_KEY,
    READS_UNCOMMITTED,
    AUTO_COMMITS,
    SHARES_ITS_ID,
    SKIPS_FAILURES,
    QUEUES_IN_MEMORY
  }

  /** Runs in a child process, until that is ended. */
  public static void main(String[] args) {
    AutoCloseable running =
        new Billing(
                Framework.valueOf(args[0]),
                Mistake.valueOf(args[1]),
                Boolean.parseBoolean(args[2]),
                args[3],
                args[4])
            .start();
    Runtime.getRuntime()
        .addShutdownHook(
            new Thread(() -> {
              try {
                running.close();
              } catch (Exception failure) {
                throw new IllegalStateException(failure);
              }
            }));
  }

  String[] arguments() {
    return new String[] {framework.name(), mistake.name(), "" + transactional, broker, gateway};
  }

  AutoCloseable start() {
    return startOn("host-a");
  }

  AutoCloseable startOn(String host) {
    String id = mistake == Mistake.SHARES_ITS_ID ? "billing-" : "billing-" + host + "-";
    return framework == Framework.PLAIN
        ? new PlainBilling(this, id)
        : SpringBilling.start(this, id);
  }

  String isolationLevel() {
    return mistake == Mistake.READS_UNCOMMITTED ? "read_uncommitted" : "read_committed";
  }
}
