package dev.eoslint.analyzer.dialect.flink;

import dev.eoslint.analyzer.facts.ClientFact;
import dev.eoslint.analyzer.facts.FlowFact;
import dev.eoslint.analyzer.facts.FlowFacts;
import dev.eoslint.analyzer.model.CheckpointedJob;
import dev.eoslint.analyzer.model.Claim;
import dev.eoslint.analyzer.model.Effective;
import dev.eoslint.analyzer.model.Flow;
import dev.eoslint.analyzer.model.Framework;
import dev.eoslint.analyzer.model.Grounds;
import dev.eoslint.analyzer.model.Setting;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.source.Numerals;
import java.util.List;
import java.util.Optional;

/**
 * States the evidence for the verdicts of a job. Each Kafka source begins a flow.
 *
 * <p>Source: the fault tolerance sections of the Kafka connector's documentation.
 */
final class JobFlows {

  private final JobGraph job;
  private final Optional<Setting> atLeastOnce;
  private final boolean exactlyOnce;
  private final Effective interval;
  private final FlowFacts flows;

  JobFlows(JobGraph job, Checkpoints checkpoints, FlowFacts flows) {
    this.job = job;
    this.atLeastOnce = checkpoints.atLeastOnceMode(job);
    this.exactlyOnce = checkpoints.areExactlyOnce(job);
    this.interval = checkpoints.interval(job);
    this.flows = flows;
  }

  /** Returns the origin of a flow that no method in the sources starts. */
  static Flow.Origin unnamed(Site site) {
    String name = site.file().replaceAll(".*/|\\.\\w+$", "");
    return new Flow.Origin(Flow.Kind.JOB, Framework.FLINK.displayName(), name, name, site);
  }

  /** Returns whether the job takes no checkpoints, as far as the sources go. */
  boolean lacksCheckpoints() {
    return interval instanceof Effective.DefaultApplies
        || (interval instanceof Effective.SetHere && checkpointInterval().isEmpty());
  }

  /** States the flow of a source whose records reach the operators {@code after}. */
  void addInput(Node.Reads reads, ClientFact consumer, List<Node> after) {
    FlowFact flow = reads.flow();
    flow.readBy(consumer);
    checkpointInterval()
        .ifPresentOrElse(
            setting -> stateCheckpoints(flow, setting.site()),
            () -> flow.note(withoutCheckpoints()));
    reads
        .source()
        .skipsMalformed()
        .ifPresent(option ->
            flow.state(
                Claim.Failure.SKIPPED,
                option.site(),
                "The table skips the records that it cannot parse."));
    after.stream()
        .filter(node -> node.as(Node.Unseen.class).isPresent())
        .forEach(unseen ->
            flow.noteUnseenWork(
                Grounds.open(
                    Grounds.Doubt.LOSS_AND_DUPLICATE,
                    unseen.site(),
                    "The records pass a sink or function that could not be traced to its code.",
                    "Review what it does with a record that a restart replays.")));
  }

  void addOutput(Node writer, Sink sink, ClientFact producer) {
    List<FlowFact> feeding = writer.sources().map(Node.Reads::flow).toList();
    Optional<CheckpointedJob.Sink> known = sink.model(writer.isEndless());
    Optional<Claim> confirmation = known.map(JobFlows::confirmation);
    Grounds grounds =
        known
            .filter(any -> sink.isTransactional())
            .map(model -> ofTimeout(model).and(ofPrefix(model, sink.mayLackPrefix())))
            .orElse(Grounds.NONE);
    for (FlowFact flow : feeding.isEmpty() ? List.of(withoutKafkaSource(writer)) : feeding) {
      sink.topics()
          .forEach(topic ->
              flow.add(
                  new FlowFact.Output(
                      writer.site(), topic, Optional.of(producer), confirmation, grounds)));
    }
  }

  private Optional<Setting> checkpointInterval() {
    return interval instanceof Effective.SetHere set
            && !set.setting().value().text().equals(Optional.of("0"))
        ? Optional.of(set.setting())
        : Optional.empty();
  }

  private void stateCheckpoints(FlowFact flow, Site setting) {
    flow.state(
        Claim.Failure.REDELIVERED, setting, "A failure restarts the job from its last checkpoint.");
    flow.assumes(
        setting, "Each new deployment of the job restores its latest checkpoint or savepoint.");
    if (!setting.isInCode()) {
      flow.assumes(setting, "The job runs on a cluster with this configuration.");
    }
    boolean transactional =
        flow.outputs().stream()
            .flatMap(output -> output.confirmation().stream())
            .anyMatch(claim -> claim.fact() == Claim.Confirmation.IN_TRANSACTION);
    flow.state(
        transactional ? Claim.Commit.IN_TRANSACTION : Claim.Commit.AFTER_PROCESSING,
        setting,
        "A checkpoint stores the positions of the records that the job has processed.");
    if (transactional && atLeastOnce.isPresent()) {
      flow.note(
          Grounds.broken(
              Grounds.Harm.DUPLICATE,
              atLeastOnce.get().site(),
              "AT_LEAST_ONCE checkpoints can include records that a restart replays."));
    } else if (transactional && !exactlyOnce) {
      flow.note(
          Grounds.open(
              Grounds.Doubt.DUPLICATE,
              setting,
              "The checkpointing mode is not known.",
              "Set CheckpointingMode.EXACTLY_ONCE in the code."));
    }
  }

  private Grounds withoutCheckpoints() {
    return Grounds.open(
        Grounds.Doubt.LOSS_AND_DUPLICATE,
        job.site(),
        "The sources do not show that the job takes checkpoints.",
        "Call enableCheckpointing(), or add the cluster's configuration to the project.");
  }

  private static Claim confirmation(CheckpointedJob.Sink sink) {
    if (sink.ignoredFailures().isPresent()) {
      return new Claim(
          Claim.Confirmation.IGNORED,
          sink.ignoredFailures().get(),
          "The sink only logs failed sends.");
    }
    return switch (sink.guarantee()) {
      case NONE ->
          new Claim(
              Claim.Confirmation.IGNORED,
              sink.site(),
              "With the guarantee NONE, a checkpoint does not wait for the sink.");
      case AT_LEAST_ONCE ->
          new Claim(
              Claim.Confirmation.AWAITED,
              sink.site(),
              "A checkpoint waits until the sink's records are acknowledged.");
      case EXACTLY_ONCE ->
          new Claim(
              Claim.Confirmation.IN_TRANSACTION,
              sink.site(),
              "The sink commits its transaction when a checkpoint completes.");
    };
  }

  private Grounds ofTimeout(CheckpointedJob.Sink sink) {
    Optional<Setting> timeout = sink.config().lastSetting("transaction.timeout.ms");
    Optional<Long> allowed = timeout.flatMap(JobFlows::number);
    long apart = checkpointInterval().flatMap(JobFlows::number).orElse(0L);
    Site site = timeout.map(Setting::site).orElse(sink.creation());
    if (timeout.isEmpty() && sink.config().complete()) {
      return Grounds.open(
          Grounds.Doubt.LOSS_AND_DUPLICATE,
          site,
          "Brokers reject Flink's default transaction timeout unless their limit is raised.",
          "Set transaction.timeout.ms to what the brokers allow.");
    } else if (allowed.filter(time -> time <= apart).isPresent()) {
      return Grounds.broken(
          Grounds.Harm.LOSS,
          site,
          "The transaction times out before the checkpoint that commits it.");
    } else if (allowed
        .filter(time -> time < apart + CheckpointedJob.FAILURE_DETECTION_MILLIS)
        .isPresent()) {
      return Grounds.open(
              Grounds.Doubt.LOSS,
              site,
              "The transaction can time out before a failed job has restarted.",
              "Raise transaction.timeout.ms.")
          .reportedBy("transaction-expires-before-checkpoint");
    }
    return Grounds.assumed(
        site, "A checkpoint and a restart together take less than transaction.timeout.ms.");
  }

  private static Grounds ofPrefix(CheckpointedJob.Sink sink, boolean mayLack) {
    if (sink.prefix() == CheckpointedJob.Prefix.OWN && !mayLack) {
      return Grounds.assumed(
          sink.transactionSetting().orElseGet(sink::site),
          "No other job on the cluster uses the sink's transactional ids.");
    }
    return Grounds.open(
            Grounds.Doubt.LOSS,
            sink.site(),
            mayLack
                ? "The sink has no transactional id prefix of its own, unless it runs on Flink 1.13 or older."
                : "The sink has no transactional id prefix of its own.",
            "Add %s.".formatted(sink.spelling().prefix()))
        .reportedBy("transactional-api-without-id", "hardcoded-transactional-id");
  }

  private static Optional<Long> number(Setting setting) {
    return setting.value().text().map(String::strip).filter(Numerals::fitsLong).map(Long::valueOf);
  }

  private FlowFact withoutKafkaSource(Node writer) {
    FlowFact flow = flows.add(writer.site(), unnamed(writer.site()));
    flow.leavesOpen(
        writer.site(),
        "No Kafka source was found that feeds this sink, so it is not known whether a restart replays its input.",
        "Review the guarantee of the job's source.");
    return flow;
  }
}
