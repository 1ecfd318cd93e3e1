package dev.eoslint.analyzer.pipeline.suspect;

import static dev.eoslint.analyzer.pipeline.Sample.caught;
import static dev.eoslint.analyzer.pipeline.Sample.listener;
import static dev.eoslint.analyzer.pipeline.Sample.loop;
import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.analyzer.model.Suspect;
import dev.eoslint.analyzer.pipeline.Sample;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** One example for each exemption. A new exemption does not compile without one. */
final class ExemptionTest {

  private static final String STORE = "store(order);";
  private static final String TASK = "pool.submit(() -> store(order))";
  private static final String SEND = "send(new ProducerRecord<>(\"out\", order)";
  private static final String BUFFER = "List<String> buffer = new ArrayList<>();\n";

  @TempDir private Path folder;

  @ParameterizedTest
  @EnumSource
  void exemptsItsExample(Exemption exemption) {
    assertThat(exampleOf(exemption).suspects(folder))
        .allMatch(suspect -> suspect.outcome() == Suspect.Outcome.EXEMPT)
        .extracting(Suspect::reason)
        .contains(exemption.reason());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "try { store(order); } catch (Exception e) {}",
        TASK + ";",
        "producer." + SEND + ");",
        "consumer.commitSync(); store(order);"
      })
  void suspectWithoutExemptionIsReported(String code) {
    assertThat(loop(code + " // here").suspects(folder))
        .extracting(Suspect::outcome)
        .containsOnly(Suspect.Outcome.REPORTED);
  }

  private static Sample exampleOf(Exemption exemption) {
    return switch (exemption) {
      case NO_WORK -> listener(caught("order.trim();", "") + STORE);
      case BAD_RECORD ->
          listener(caught(STORE, "")).replacing("(Exception", "(NumberFormatException");
      case RETHROWS -> listener(caught(STORE, "throw e;"));
      case ENDS_PROCESS -> listener(caught(STORE, "System.exit(1);"));
      case RETRIES -> listener("while (true) {" + caught(STORE + " break;", "") + "}");
      case KEEPS_RECORD -> listener(caught(STORE, "producer." + SEND + ").get();"));
      case KEPT_LATER ->
          listener(
              "String outcome = \"stored\";"
                  + caught(STORE, "outcome = e.getMessage();")
                  + "producer.send(new ProducerRecord<>(\"outcomes\", order, outcome)).get();");
      case REPORTS_FAILURE ->
          listener(
              "Exception failure = null;"
                  + caught(STORE, "failure = e;")
                  + "if (failure != null) throw failure;");
      case TELLS_CALLER ->
          listener("if (!stored(order)) throw new IllegalStateException();")
              .with(
                  "boolean stored(String order) {"
                      + caught(STORE + " return true;", "return false;")
                      + "}");
      case ENDS_LOOP -> loop(caught(STORE, "return;"));
      case AWAITED -> listener(TASK + ".get(); // here");
      case RESULT_KEPT ->
          listener(
              """
              List<Future<?>> tasks = new ArrayList<>();
              tasks.add(pool.submit(() -> store(order))); // here
              for (Future<?> task : tasks) task.get();
              """);
      case CALLBACK ->
          loop("""
          producer.send(new ProducerRecord<>("out", order), (sent, e) -> { if (e != null) failure = e; }); // here
          producer.flush();
          if (failure != null) throw failure;
          """)
              .with("volatile Exception failure;");
      case ACKNOWLEDGES_ITSELF ->
          listener("pool.submit(() -> { store(order); ack.acknowledge(); }).get(); // here")
              .replacing("String order)", "String order, Acknowledgment ack)");
      case READS_RESPONSE ->
          listener(
                  """
                  BulkRequest request = new BulkRequest().add(new IndexRequest("orders").source(order));
                  BulkResponse response = search.bulk(request, RequestOptions.DEFAULT); // here
                  if (response.hasFailures()) throw new IllegalStateException();
                  """)
              .with("RestHighLevelClient search;");
      case HAS_CHANGELOG ->
          new Sample(
              """
              static class Delay implements Processor<String, String, String, String> {
                KeyValueStore<String, String> waiting;
                public void init(ProcessorContext<String, String> context) {
                  waiting = context.getStateStore("waiting");
                  context.schedule(Duration.ofMinutes(1), PunctuationType.WALL_CLOCK_TIME, this::release);
                    }
                    void release(long now) {
                      KeyValueIterator<String, String> entries = waiting.all();
                      while (entries.hasNext()) {
                        KeyValue<String, String> entry = entries.next();
                        store(entry.value);
                        waiting.delete(entry.key);
                      }
                }
                public void process(Record<String, String> record) {
                  waiting.put(record.key(), record.value()); // here
                }
              }
              public static void main(String[] args) {
                StreamsBuilder builder = new StreamsBuilder();
                builder.stream("orders").process(Delay::new, "waiting").to("out");
                new KafkaStreams(builder.build(), new Properties()).start();
              }
              """);
      case NOT_DRAINED -> listener("buffer.add(order); // here\n" + STORE).with(BUFFER);
      case STARTS_DRAIN ->
          listener("buffer.add(order);")
              .with(
                  BUFFER
                      + """
                      @Scheduled(fixedDelay = 1) void flush() {
                        pool.execute(() -> { for (String order : buffer) store(order); buffer.clear(); }); // here
                      }
                      """);
      case STAYS_IN_BUFFER ->
          listener("buffer.add(order);")
              .with(BUFFER)
              .with(
                  "@Scheduled(fixedDelay = 1) void flush() {"
                      + caught("for (String order : buffer) store(order); buffer.clear();", "")
                      + "}");
      case AFTER_WORK -> loop(STORE).replacing("commitSync();", "commitSync(); // here");
      case IN_TRANSACTION ->
          listener("tx.beginTransaction();\n tx." + SEND + "); // here\n tx.commitTransaction();")
              .with(
                  "Producer<String, String> tx = new KafkaProducer<>(Map.of(\"transactional.id\", \"a\"));");
      case NO_COMMIT -> loop(caught(STORE, "")).replacing("consumer.commitSync();", "");
      case OWN_OFFSETS ->
          loop(TASK + "; // here")
              .replacing("commitSync()", "commitSync(gateway.finishedOffsets())");
      case FLUSHED ->
          new Sample(
              """
              public static class Sink extends SinkTask {
                List<SinkRecord> buffer = new ArrayList<>();
                public void put(Collection<SinkRecord> records) {
                  buffer.addAll(records); // here
                }
                public void flush(Map<TopicPartition, OffsetAndMetadata> offsets) {
                  for (SinkRecord record : buffer) store(record.value().toString());
                  buffer.clear();
                }
              }
              """);
    };
  }
}
