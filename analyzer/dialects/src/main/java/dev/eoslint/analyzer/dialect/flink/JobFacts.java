package dev.eoslint.analyzer.dialect.flink;

import dev.eoslint.analyzer.facts.ClientFact;
import dev.eoslint.analyzer.facts.EvidentHarms;
import dev.eoslint.analyzer.facts.FactCollector;
import dev.eoslint.analyzer.facts.PipelineFact;
import dev.eoslint.analyzer.facts.ScopeFact;
import dev.eoslint.analyzer.model.Action;
import dev.eoslint.analyzer.model.CheckpointedJob;
import dev.eoslint.analyzer.model.Copies;
import dev.eoslint.analyzer.model.CoverageGap;
import dev.eoslint.analyzer.model.DeliveryHazard;
import dev.eoslint.analyzer.model.Effect;
import dev.eoslint.analyzer.model.Explanation;
import dev.eoslint.analyzer.model.TransactionScope;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Turns the graph of a job into clients, transactions and pipelines. */
final class JobFacts {

  private final JobGraph job;
  private final Checkpoints checkpoints;
  private final JobFlows flows;
  private final Reach reach;
  private final FactCollector facts;
  private final Map<Node, ScopeFact> transactions = new LinkedHashMap<>();

  JobFacts(JobGraph job, Checkpoints checkpoints, FactCollector facts) {
    this.checkpoints = checkpoints;
    this.flows = new JobFlows(job, checkpoints, facts.flows());
    this.reach = new Reach(job);
    this.job = job;
    this.facts = facts;
  }

  void report() {
    if (!job.mayUseKafka()) {
      job.nodes().stream()
          .flatMap(node -> node.as(Node.Runs.class).stream())
          .flatMap(runs -> runs.processing().stream())
          .forEach(PipelineFact::markOutsideKafka);
    }
    List<CheckpointedJob.Sink> sinks = new ArrayList<>();
    for (Node node : job.nodes()) {
      node.as(Node.Writes.class)
          .ifPresent(writes -> {
            addProducer(node, writes);
            writes.sink().model(node.isEndless()).ifPresent(sinks::add);
          });
    }
    for (Node node : job.nodes()) {
      node.as(Node.Reads.class).ifPresent(reads -> addPipelines(node, reads));
    }
    if (!sinks.isEmpty()) {
      facts.see(
          new CheckpointedJob(
              job.site(), checkpoints.interval(job), checkpoints.atLeastOnceMode(job), sinks));
    }
  }

  private void addProducer(Node node, Node.Writes writes) {
    Sink sink = writes.sink();
    ClientFact producer = sink.producer(job.program());
    job.twinOf(node)
        .ifPresent(twin ->
            producer.setCopies(
                new Copies.Several(twin, "another sink of the job has the same prefix")));
    facts.addProducer(producer);
    flows.addOutput(node, sink, producer);
    if (sink.isTransactional()) {
      ScopeFact transaction =
          new ScopeFact(
              node.site(),
              TransactionScope.Kind.CHECKPOINTED_SINK,
              writes.path(),
              Optional.of(producer));
      sends(node).forEach(transaction::add);
      reach.upTo(node).stream()
          .flatMap(Node::actions)
          .filter(Effect.class::isInstance)
          .forEach(transaction::add);
      transactions.put(node, transaction);
      facts.addScope(transaction);
    } else if (sink.guarantee().isPresent()) {
      sends(node).forEach(facts::addPlainSend);
    } else {
      facts.addGap(
          new CoverageGap(
              sink.creation(),
              CoverageGap.Kind.UNRESOLVED_FACTORY,
              "The delivery guarantee of this Flink sink is not known until run time, so it was not checked.",
              "Pass a constant, or review the sink manually."));
    }
  }

  /**
   * A source has one pipeline for each exactly-once sink, and one for all that lies beside them.
   */
  private void addPipelines(Node reader, Node.Reads reads) {
    ClientFact consumer = reads.source().consumer();
    facts.addConsumer(consumer);
    List<Node> after = reach.after(reader);
    flows.addInput(reads, consumer, after);
    timerCommit(reads.source(), after).ifPresent(facts::addHazard);
    Set<Node> beside = new LinkedHashSet<>(after);
    PipelineFact transactional = new PipelineFact(reader.site(), Optional.of(consumer), List.of());
    for (Node node : after) {
      ScopeFact transaction = transactions.get(node);
      if (transaction != null) {
        transactional.addTransaction(transaction, false);
        reach.upTo(node).forEach(beside::remove);
      }
    }

    PipelineFact plain = new PipelineFact(reader.site(), Optional.of(consumer), List.of());
    beside.forEach(node -> Stream.concat(node.actions(), sends(node)).forEach(plain::add));
    if (!transactional.transactions().isEmpty()) {
      facts.addPipeline(transactional);
    }
    if (transactional.transactions().isEmpty() || !plain.actions().isEmpty()) {
      facts.addPipeline(plain);
    }
  }

  /**
   * Without checkpoints, a restart resumes from what the client has committed on its timer. Source:
   * "Consumer Offset Committing" in the connector's documentation.
   */
  private Optional<DeliveryHazard> timerCommit(Source source, List<Node> after) {
    if (!flows.lacksCheckpoints() || !source.resumesFromGroup() || !source.endless()) {
      return Optional.empty();
    }
    return source
        .autoCommit()
        .filter(setting -> !setting.conditional())
        .filter(setting -> setting.value().text().filter("true"::equalsIgnoreCase).isPresent())
        .flatMap(setting ->
            after.stream()
                .filter(Node::doesWork)
                .findFirst()
                .map(work ->
                    EvidentHarms.handedOff(
                        setting.site(),
                        work.site(),
                        Explanation.of(
                            "Flink source auto-commits what it has fetched, and the sources show no checkpoints.",
                            "A restart resumes from those offsets, and loses the records that were still in the job.",
                            "Enable checkpoints, as with %s, and remove %s."
                                .formatted(Checkpoints.INTERVAL, Source.AUTO_COMMIT)))));
  }

  private static Stream<Action.Send> sends(Node node) {
    return node.as(Node.Writes.class).stream()
        .map(writes -> writes.sink().topics())
        .flatMap(List::stream)
        .map(topic -> new Action.Send(node.site(), topic, false, List.of()));
  }
}
