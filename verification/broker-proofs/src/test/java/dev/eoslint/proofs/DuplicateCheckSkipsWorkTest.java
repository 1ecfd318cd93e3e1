package dev.eoslint.proofs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.proofs.programs.duplicatecheckskipswork.Repaired;
import dev.eoslint.proofs.programs.duplicatecheckskipswork.Wrong;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(BrokerExtension.class)
@Tag("slow")
final class DuplicateCheckSkipsWorkTest {

  static final Proof PROOF = new Proof("duplicate-check-skips-work", Wrong.class, Repaired.class);

  private static final String FARES = "select trip from fare order by trip";

  @Test
  void aCrashAfterTheMarkLosesTheWork(Broker broker) throws SQLException {
    CrashAtEveryStep crashes = new CrashAtEveryStep(4);
    try (Database apart = fares("apart");
        Database together = fares("together")) {
      crashes.run(
          broker,
          "duplicate-check-skips-work.wrong",
          (brokers, group, from, to, step, running) ->
              new Wrong(apart.source()).book(brokers, group, from, step, running));
      crashes.run(
          broker,
          "duplicate-check-skips-work.repaired",
          (brokers, group, from, to, step, running) ->
              new Repaired(together.source()).book(brokers, group, from, step, running));
      List<String> incomplete = apart.query(FARES);
      List<String> complete = together.query(FARES);

      assertThat(incomplete).containsExactly("r1", "r3", "r4");
      assertThat(complete).isEqualTo(crashes.records());
      PROOF.observed(
          "four records each met a crash at a different step, and the work of one never reached the database",
          "the work of all four reached it, once each");
    }
  }

  private static Database fares(String name) throws SQLException {
    return new Database(
        name, "create table trip (id varchar primary key)", "create table fare (trip varchar)");
  }
}
