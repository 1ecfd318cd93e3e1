package dev.eoslint.analyzer.pipeline.decision;

import static dev.eoslint.analyzer.pipeline.Sample.caught;
import static dev.eoslint.analyzer.pipeline.Sample.listener;
import static dev.eoslint.analyzer.pipeline.Sample.loop;
import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.analyzer.model.DeliveryHazard.ProvenHarm;
import dev.eoslint.analyzer.model.FailureHandler;
import dev.eoslint.analyzer.model.HarmContext;
import dev.eoslint.analyzer.model.KafkaApplication;
import dev.eoslint.analyzer.model.Suspect;
import dev.eoslint.analyzer.pipeline.Sample;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each loss is stated once. */
final class DecisionTest {

  private static final String STORE = "store(order);";

  @TempDir private Path folder;

  @Test
  void swallowedFailureOfAListenerIsOneHarm() {
    KafkaApplication application = listener(caught(STORE, "")).analyze(folder);

    List<ProvenHarm> harms = application.hazards(ProvenHarm.class).toList();
    assertThat(harms).hasSize(1);
    ProvenHarm harm = harms.get(0);
    assertThat(harm.context()).contains(FailureHandler.CATCH);
    assertThat(harm.counterexample().steps()).isNotEmpty();
    assertThat(harm.explanation().fix()).isPresent();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ack.acknowledge(); store(order);                                        | EARLY_COMMIT
          pool.execute(() -> store(order)); ack.acknowledge();                    | HAND_OFF
          producer.send(new ProducerRecord<>("out", order)); ack.acknowledge();   | UNCONFIRMED_SEND
          try { store(order); } finally { ack.acknowledge(); }                    | SWALLOWED
          """)
  void eachLossOfAListenerIsOneHarm(String body, ProvenHarm.Kind kind) {
    Sample sample =
        listener(body + " // here").replacing("String order)", "String order, Acknowledgment ack)");

    assertThat(sample.analyze(folder).hazards())
        .filteredOn(hazard -> sample.isMarked(hazard.site()))
        .map(hazard -> ((ProvenHarm) hazard).kind())
        .containsExactly(kind);
  }

  @Test
  void lastCatchStandsForTheOthersOfItsTry() {
    Sample sample =
        listener(
            """
            try { store(order); rest.put("http://shop", order); }
            catch (org.springframework.dao.DataAccessException e) {} // here
            catch (Exception e) {} // here
            """);

    assertThat(sample.suspects(folder))
        .extracting(Suspect::outcome)
        .containsExactly(Suspect.Outcome.SAME_CAUSE, Suspect.Outcome.REPORTED);
  }

  @Test
  void finishedSearchRefutesASuspect() {
    Sample sample =
        loop(
            """
            producer.send(new ProducerRecord<>("out", order), (sent, e) -> { if (e != null) System.exit(1); }); // here
            producer.flush();
            """);

    assertThat(sample.suspects(folder))
        .extracting(Suspect::outcome)
        .containsExactly(Suspect.Outcome.REFUTED);
  }

  @Test
  void counterexampleOverridesAnExemption() {
    Sample sample =
        listener("pool.execute(() -> { store(order); ack.acknowledge(); }); // here")
            .replacing("String order)", "String order, Acknowledgment ack)");

    assertThat(sample.harms(folder))
        .extracting(ProvenHarm::kind)
        .containsExactly(ProvenHarm.Kind.OUT_OF_ORDER);
  }

  @Test
  void lossInASharedLoopBelongsToItsOwnConsumer() {
    Sample sample =
        new Sample(
            """
            public void direct() {
              read(new KafkaConsumer<>(Map.of("group.id", "a")), order -> store(order));
            }
            public void pooled() {
              read(new KafkaConsumer<>(Map.of("group.id", "b")), order -> pool.execute(() -> store(order))); // here
            }
            private void read(KafkaConsumer<String, String> consumer, java.util.function.Consumer<String> work) {
              consumer.subscribe(List.of("orders"));
              while (true) {
                for (var record : consumer.poll(Duration.ofSeconds(1))) work.accept(record.value());
              }
            }
            """);

    KafkaApplication application = sample.analyze(folder);
    List<HarmContext.Loop> handingOver =
        application
            .hazards(ProvenHarm.class)
            .filter(harm -> harm.kind() == ProvenHarm.Kind.HAND_OFF)
            .flatMap(harm -> harm.context(HarmContext.Loop.class).stream())
            .toList();
    assertThat(application.plainConsuming().loops())
        .hasSize(2)
        .allMatch(loop ->
            handingOver.stream().anyMatch(it -> it.isAt(loop.poll(), loop.consumer()))
                == sample.isMarked(loop.consumer().creation()));
  }
}
