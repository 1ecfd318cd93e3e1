package dev.eoslint.proofs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.eoslint.proofs.flink.fixed.ReadingsJob;
import dev.eoslint.proofs.flink.wrong.DefaultTimeoutJob;
import dev.eoslint.proofs.flink.wrong.UncheckpointedJob;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import org.apache.flink.api.common.serialization.SimpleStringSchema;
import org.apache.flink.connector.base.DeliveryGuarantee;
import org.apache.flink.connector.kafka.sink.KafkaRecordSerializationSchema;
import org.apache.flink.connector.kafka.sink.KafkaSink;
import org.apache.flink.connector.kafka.sink.KafkaSinkBuilder;
import org.apache.flink.core.execution.JobClient;
import org.apache.kafka.common.IsolationLevel;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Confirms on a broker what the Flink dialect assumes. */
final class FlinkProofTest {

  private static final String CLUSTER = "java/dev/eoslint/proofs/flink/LocalCluster.java";

  @RegisterExtension
  static final AroundSlowTests SETUP =
      new AroundSlowTests(FlinkProofTest::startBroker, FlinkProofTest::stopBroker);

  private static ChildBroker broker;

  @TempDir Path project;

  private static void startBroker() {
    broker = ChildBroker.start();
    Topic input = broker.createTopic("raw-readings");
    input.writeAndAbort("aborted");
    input.write("kept");
  }

  private static void stopBroker() {
    broker.close();
  }

  @Test
  void eachMistakeIsReported() {
    Sample job = sample(UncheckpointedJob.class);

    assertThat(job.brokenRules())
        .containsExactlyInAnyOrder(
            "exactly-once-sink-without-checkpoints",
            "pipeline-reads-uncommitted",
            "transaction-timeout-out-of-range");
  }

  @Test
  void fixedJobHasNoFindings() {
    assertThat(sample(ReadingsJob.class).brokenRules()).isEmpty();
  }

  @Test
  @Tag("slow")
  void brokerRejectsTheDefaultTimeout() throws Exception {
    Topic output = broker.createTopic("rejected");

    CompletableFuture<?> result =
        DefaultTimeoutJob.start(broker.bootstrapServers(), output.name()).getJobExecutionResult();

    Until.holds("the job has ended", result::isDone);
    assertThatThrownBy(result::join).hasStackTraceContaining("transaction.max.timeout.ms");
  }

  @Test
  @Tag("slow")
  void jobWithoutCheckpointsReadsAbortedRecordsAndCommitsNothing() throws Exception {
    Topic output = broker.createTopic("uncommitted");

    JobClient job = UncheckpointedJob.start(broker.bootstrapServers(), output.name());
    try {
      Until.holds("both records are written", () -> output.end() >= 2);

      assertThat(output.values(IsolationLevel.READ_UNCOMMITTED)).containsExactly("aborted", "kept");
      assertThat(output.stableEnd()).isZero();
    } finally {
      job.cancel().join();
    }
  }

  @Test
  @Tag("slow")
  void fixedJobCommitsOnlyTheCommittedRecord() throws Exception {
    Topic output = broker.createTopic("readings");

    JobClient job = ReadingsJob.start(broker.bootstrapServers(), output.name());
    try {
      Until.holds("a checkpoint has committed", () -> output.stableEnd() > 0);

      assertThat(output.values(IsolationLevel.READ_COMMITTED)).containsExactly("kept");
    } finally {
      job.cancel().join();
    }
  }

  @Test
  @Tag("slow")
  void sinkGuaranteesNothingByDefault() {
    assertThat(builder().build()).extracting("deliveryGuarantee").isEqualTo(DeliveryGuarantee.NONE);
  }

  @Test
  @Tag("slow")
  void exactlyOnceSinkNeedsPrefix() {
    assertThatThrownBy(builder().setDeliveryGuarantee(DeliveryGuarantee.EXACTLY_ONCE)::build)
        .hasMessageContaining("transactionalIdPrefix");
  }

  private Sample sample(Class<?> job) {
    return new Sample(project)
        .withPackageOf(job)
        .withCopy("src/test/" + CLUSTER, "src/main/" + CLUSTER);
  }

  private static KafkaSinkBuilder<String> builder() {
    return KafkaSink.<String>builder()
        .setBootstrapServers(broker.bootstrapServers())
        .setRecordSerializer(
            KafkaRecordSerializationSchema.<String>builder()
                .setTopic("unused")
                .setValueSerializationSchema(new SimpleStringSchema())
                .build());
  }
}
