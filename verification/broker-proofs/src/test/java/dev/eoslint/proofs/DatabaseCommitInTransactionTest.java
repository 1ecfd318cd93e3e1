package dev.eoslint.proofs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.eoslint.proofs.programs.databasecommitintransaction.Repaired;
import dev.eoslint.proofs.programs.databasecommitintransaction.Wrong;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(BrokerExtension.class)
@Tag("slow")
final class DatabaseCommitInTransactionTest {

  static final Proof PROOF =
      new Proof("database-commit-in-transaction", Wrong.class, Repaired.class);

  @Test
  void theRowIsInsertedAgain(Broker broker) throws SQLException {
    Stage wrong = Stage.of(broker, "database-commit-in-transaction.wrong", "g1");
    List<String> doubled;
    try (Database database = new Database("wrong", "create table stay (guest varchar)")) {
      assertThatThrownBy(() -> runWrong(wrong, database, DatabaseCommitInTransactionTest::crash))
          .isInstanceOf(IllegalArgumentException.class);
      runWrong(wrong, database, () -> {});
      doubled = database.query("select guest from stay");
    }
    List<String> once;
    List<String> output;
    try (Database database =
        new Database("repaired", "create table stay (booking varchar primary key)")) {
      output =
          new CrashAtEveryStep(5)
              .run(
                  broker,
                  "database-commit-in-transaction.repaired",
                  new Repaired(database.source())::relay);
      once = database.query("select booking from stay order by booking");
    }

    assertThat(wrong.output().committed()).containsExactly("g1");
    assertThat(doubled).containsExactly("g1", "g1");
    assertThat(once).containsExactly("r1", "r2", "r3", "r4", "r5");
    assertThat(output).isEqualTo(once);
    PROOF.observed(
        "an application stopped between the database commit and the Kafka commit; after a restart, the topic held the record once and the table held it twice",
        "after a crash at each of five steps, the table and the topic both held each record once");
  }

  private static void crash() {
    throw new IllegalArgumentException("The end.");
  }

  private static void runWrong(Stage stage, Database database, Runnable behindCommit)
      throws SQLException {
    try (Wrong program = new Wrong(stage.brokers(), stage.group().name(), database.source())) {
      program.record(stage.input().name(), stage.output().name(), behindCommit, stage.before(1));
    }
  }
}
