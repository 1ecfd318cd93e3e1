package dev.eoslint.drills;

import java.util.Map;
import java.util.UUID;

/** Writes the records to the log, and aborts their transaction. */
final class AbortedInput implements Fault {
  @Override
  public void inject(DrillRun run) throws Exception {
    run.cluster.withProducer(
        Map.of("transactional.id", "eoslint-drill-" + UUID.randomUUID()),
        producer -> {
          producer.initTransactions();
          producer.beginTransaction();
          // Each send is awaited: an abort would drop a buffered record before any consumer could
          // see it.
          run.send(run.plan.records(), producer);
          producer.abortTransaction();
        });
    run.application.start();
    run.catchUp();
  }
}
