package dev.eoslint.oracle.runner;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

class RunnerTest {

  private static final String TRANSACTION =
      """
      producer.beginTransaction();
      for (var r : records) SEND;
      producer.sendOffsetsToTransaction(records.nextOffsets(), consumer.groupMetadata());
      producer.commitTransaction();
      """;

  @Test
  void awaitedSendBeforeTheCommitIsOnlyResent() throws IOException {
    Observation observation =
        loop(false, "for (var r : records) SEND.get(); consumer.commitSync();");

    assertThat(harms(observation)).containsExactly("out doubles");
    assertThat(observation.harmful()).isFalse();
  }

  @Test
  void commitBeforeTheSendOnlyLoses() throws IOException {
    assertThat(harms(loop(false, "consumer.commitSync(); for (var r : records) SEND.get();")))
        .containsExactly("out loses");
  }

  @Test
  void flushDoesNotReportLateFailure() throws IOException {
    Observation observation =
        loop(false, "for (var r : records) SEND; producer.flush(); consumer.commitSync();");

    assertThat(observation.harms())
        .map(Object::toString)
        .contains("out loses [e1]: late failure of step 2 (send e1 to out)");
  }

  @Test
  void lossWithoutFaultIsHarmful() throws IOException {
    Observation observation = loop(false, "for (var r : records) if (r.offset() < 3) SEND.get();");

    assertThat(observation.harms()).map(Object::toString).contains("out loses [e4]: no fault");
    assertThat(observation.harmful()).isTrue();
  }

  @Test
  void transactionWithItsOffsetsDoesNoHarm() throws IOException {
    assertThat(harms(loop(true, TRANSACTION))).isEmpty();
  }

  @Test
  void abortWithoutRewindLoses() throws IOException {
    String handled = " } catch (KafkaException e) { producer.abortTransaction(); }";

    assertThat(harms(loop(true, "try { " + TRANSACTION + handled))).containsExactly("out loses");
  }

  @Test
  void duplicateInTransactionalOutputIsHarmful() throws IOException {
    Observation observation =
        loop(
            true,
            """
            producer.beginTransaction();
            for (var r : records) SEND;
            producer.commitTransaction();
            consumer.commitSync();
            """);

    assertThat(harms(observation)).containsExactly("out doubles");
    assertThat(observation.harmful()).isTrue();
  }

  @Test
  void markAndIncrementNeedTheProxysTransaction() throws IOException {
    List<Observation> observations =
        Runner.observe(
            List.of(
                FixedPrograms.inbox("proxied", "@Transactional", ""),
                FixedPrograms.inbox("selfinvoked", "", "@Transactional")));

    assertThat(harms(observations.get(0))).isEmpty();
    assertThat(harms(observations.get(1))).containsExactly("accounts loses");
  }

  @Test
  void outageLosesItsRecordUnlessItsDeadLetterIsConfirmed() throws IOException {
    String skipping = "return new DefaultErrorHandler();";
    String keeping = "return new DefaultErrorHandler(recoverer);";
    String unconfirmed = "recoverer.setFailIfSendResultIsError(false);" + keeping;
    List<Observation> observations =
        Runner.observe(
            List.of(
                FixedPrograms.relay("skipping", "", skipping),
                FixedPrograms.relay("keeping", "", keeping),
                FixedPrograms.relay("unconfirmed", "", unconfirmed),
                FixedPrograms.relay("retrytopics", "@RetryableTopic", skipping)));

    assertThat(observations).map(Observation::harmful).containsExactly(false, false, true, false);
    assertThat(observations.get(0).harms()).anyMatch(Observation.Harm::pastRetries);
    assertThat(observations.get(1).harms()).noneMatch(Observation.Harm::loss);
    assertThat(observations.get(3).harms()).noneMatch(Observation.Harm::loss);
  }

  private static Observation loop(boolean transactional, String body) throws IOException {
    return Runner.observe(List.of(FixedPrograms.loop("fixed", transactional, body))).get(0);
  }

  private static List<String> harms(Observation observation) {
    return observation.harms().stream()
        .filter(harm -> !harm.pastRetries())
        .map(harm -> harm.sink() + (harm.loss() ? " loses" : " doubles"))
        .toList();
  }
}
