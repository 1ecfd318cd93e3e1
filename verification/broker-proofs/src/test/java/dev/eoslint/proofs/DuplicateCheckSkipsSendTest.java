package dev.eoslint.proofs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.proofs.programs.duplicatecheckskipssend.Repaired;
import dev.eoslint.proofs.programs.duplicatecheckskipssend.SameOffset;
import dev.eoslint.proofs.programs.duplicatecheckskipssend.Wrong;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(BrokerExtension.class)
@Tag("slow")
final class DuplicateCheckSkipsSendTest {

  static final Proof PROOF =
      new Proof("duplicate-check-skips-send", Wrong.class, Repaired.class)
          .alsoReportedBy("duplicate-check-skips-work");

  @Test
  void aCrashBetweenTheTwoCommitsLosesTheOutput(Broker broker) throws SQLException {
    CrashAtEveryStep crashes = new CrashAtEveryStep(6);
    try (Database wrong = till("skipping");
        Database repaired = till("sending")) {
      List<String> incomplete =
          crashes.run(broker, "duplicate-check-skips-send.wrong", new Wrong(wrong.source())::relay);
      List<String> complete =
          crashes.run(
              broker,
              "duplicate-check-skips-send.repaired",
              new Repaired(repaired.source())::relay);

      assertThat(incomplete).containsExactly("r1", "r2", "r6");
      assertThat(wrong.query("select fares from till")).containsExactly("6");
      assertThat(complete).isEqualTo(crashes.records());
      assertThat(repaired.query("select fares from till")).containsExactly("6");
      // The check also skips the calls of the program to its steps.
      PROOF.observed(
          "six records each met a crash at a different step; all six reached the database once, but only three reached the output topic",
          "all six reached both, once each");
    }
  }

  @Test
  void aStoredOffsetTellsARedeliveryFromAnInputThatIsPublishedTwice(Broker broker)
      throws SQLException {
    CrashAtEveryStep crashes = new CrashAtEveryStep(6);
    try (Database always = till("always");
        Database sameOffset = till("offsets")) {
      List<String> twice =
          crashes.runPublishedTwice(
              broker, "duplicate-check-skips-send.always", new Repaired(always.source())::relay);
      List<String> once =
          crashes.runPublishedTwice(
              broker,
              "duplicate-check-skips-send.same-offset",
              new SameOffset(sameOffset.source())::relay);

      assertThat(twice).hasSize(12).hasSameElementsAs(crashes.records());
      assertThat(once).isEqualTo(crashes.records());
      assertThat(sameOffset.query("select fares from till")).containsExactly("6");
    }
  }

  private static Database till(String name) throws SQLException {
    return new Database(
        name,
        "create table trip (id varchar primary key, booked_at varchar)",
        "create table till (fares int)",
        "insert into till values (0)");
  }
}
