package dev.eoslint.analyzer.dialect.connect;

import dev.eoslint.analyzer.facts.ClientFact;
import dev.eoslint.analyzer.facts.FactCollector;
import dev.eoslint.analyzer.facts.FlowFact;
import dev.eoslint.analyzer.facts.PipelineFact;
import dev.eoslint.analyzer.facts.ScopeFact;
import dev.eoslint.analyzer.model.Action;
import dev.eoslint.analyzer.model.Claim;
import dev.eoslint.analyzer.model.ClientConfig;
import dev.eoslint.analyzer.model.Copies;
import dev.eoslint.analyzer.model.Flow;
import dev.eoslint.analyzer.model.Framework;
import dev.eoslint.analyzer.model.Grounds;
import dev.eoslint.analyzer.model.Setting;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.TransactionScope;
import dev.eoslint.analyzer.model.TransactionalIdentity;
import dev.eoslint.analyzer.model.Value;
import java.util.List;
import java.util.Optional;

/** States the clients of a connector, and the evidence for its verdict. */
final class ConnectorFacts {

  private final Connector connector;
  private final Site site;
  private final FactCollector facts;
  private final FlowFact flow;

  ConnectorFacts(Connector connector, FactCollector facts) {
    this.connector = connector;
    this.site = connector.site();
    this.facts = facts;
    this.flow =
        facts
            .flows()
            .add(
                site,
                new Flow.Origin(
                    Flow.Kind.CONNECTOR,
                    Framework.KAFKA_CONNECT.displayName(),
                    connector.name(),
                    connector.name(),
                    site));
  }

  static ClientFact client(Site site, ClientConfig config) {
    return new ClientFact(site, Framework.KAFKA_CONNECT, List.of(config));
  }

  void report() {
    flow.isPartOf(new Flow.PlugIn(Flow.PlugIn.Role.CONFIGURATION, List.of(connector.type())));
    Optional<ClientFact> consumer = ConnectClients.consumer(connector).map(this::addConsumer);
    ConnectorTopics.gaps(connector).forEach(facts::addGap);
    stateFailures();
    if (connector.isSink()) {
      stateSink();
    } else {
      addSource(consumer);
    }
  }

  private ClientFact addConsumer(ClientConfig config) {
    ClientFact consumer = client(site, config);
    ConnectorTopics.read(connector).forEach(consumer::addTopic);
    consumer.markReading();
    facts.addConsumer(consumer);
    flow.readBy(consumer);
    return consumer;
  }

  private void stateFailures() {
    ConnectConfig properties = connector.properties();
    Optional<Setting> dropping = connector.dropsFailures();
    SkippingKeys.of(connector).forEach(this::stateSkip);
    Optional<Setting> tolerant = properties.when("errors.tolerance", "all");
    if (dropping.isPresent()) {
      flow.state(
          Claim.Failure.SKIPPED, dropping.get().site(), "The connector skips a record that fails.");
    } else if (tolerant.isPresent()
        && properties.get("errors.deadletterqueue.topic.name").isPresent()) {
      flow.state(
          Claim.Failure.SET_ASIDE,
          tolerant.get().site(),
          "A record that fails goes to the dead-letter topic.");
    } else if (SkippingKeys.of(connector).noneMatch(SkippingKeys.Skip::certain)
        && properties
            .textOr("errors.tolerance", "none")
            .filter("none"::equalsIgnoreCase)
            .isPresent()) {
      flow.state(
          Claim.Failure.REDELIVERED,
          site,
          "A record that fails stops the task, which resumes from its last commit.");
    }
  }

  private void stateSkip(SkippingKeys.Skip skip) {
    Setting setting = skip.setting();
    if (!skip.certain()) {
      flow.leavesLossOpen(
          setting.site(),
          "The connector may skip a record that fails, depending on %s."
              .formatted(setting.spelling()),
          "Set it to %s.".formatted(skip.safeValue()));
    } else if (skip.retries()) {
      flow.state(
          Claim.Failure.RETRIED_THEN_SKIPPED,
          setting.site(),
          "The connector drops a record whose retries are used up.");
    } else {
      flow.state(Claim.Failure.SKIPPED, setting.site(), "The connector skips a record that fails.");
    }
  }

  private void stateSink() {
    SinkWrites.withoutKey(connector, "upsert", "update")
        .ifPresent(mode ->
            flow.leavesOpen(
                mode.site(),
                "The sink has no primary key by which to find its rows.",
                "Set %s.".formatted(SinkWrites.keyMode(connector)),
                "ignored-guarantee-setting"));
    ConnectorHazards.autoCommit(connector)
        .ifPresentOrElse(
            setting ->
                flow.state(
                    Claim.Commit.REGARDLESS_OF_PROCESSING,
                    setting.site(),
                    "The consumer commits by itself."),
            () ->
                flow.state(
                    Claim.Commit.AFTER_PROCESSING,
                    site,
                    "Connect commits offsets after the task has flushed."));
    flow.affects(
        SinkWrites.of(connector),
        Grounds.assumed(
            site, "The connector has written its records when it reports them as flushed."));
  }

  private void addSource(Optional<ClientFact> consumer) {
    ClientFact producer = client(site, ConnectClients.producer(connector));
    List<Action.Send> sends =
        ConnectorTopics.written(connector).stream()
            .map(topic -> new Action.Send(site, topic, false, List.of()))
            .toList();
    facts.addProducer(producer);
    if (connector.isTransactional().orElse(false)) {
      addTransaction(producer, consumer, sends);
    } else if (connector.isTransactional().isPresent()) {
      sends.forEach(facts::addPlainSend);
    }
    stateSource(producer, consumer.isPresent(), sends);
  }

  /** The worker makes an id for each task from its group, the connector and the task's number. */
  private void addTransaction(
      ClientFact producer, Optional<ClientFact> consumer, List<Action.Send> sends) {
    Value id =
        Value.concatenation(
            List.of(Value.known(connector.name() + "-"), new Value.PerInstance("task", List.of())));
    producer.addIdentity(new TransactionalIdentity(id, site, true));
    // Files with the same connector are variants of it, of which a cluster runs one.
    producer.setCopies(new Copies.Unclear());
    ScopeFact transaction =
        new ScopeFact(
            site, TransactionScope.Kind.SOURCE_CONNECTOR, List.of(), Optional.of(producer));
    sends.forEach(transaction::add);
    facts.addScope(transaction);
    if (consumer.isPresent()) {
      PipelineFact pipeline = new PipelineFact(site, consumer, List.of());
      pipeline.addTransaction(transaction, false);
      facts.addPipeline(pipeline);
    }
  }

  private void stateSource(ClientFact producer, boolean readsKafka, List<Action.Send> sends) {
    boolean transactional = connector.isTransactional().orElse(false);
    flow.note(SourceReplay.of(connector));
    ExactlyOnceSupport.rejection(connector)
        .ifPresent(rejected ->
            flow.leavesOpen(
                rejected.site(),
                "A distributed worker rejects the connector because of this setting.",
                "Correct or remove the setting.",
                "connector-exactly-once-not-enabled"));

    if (transactional) {
      Site enabled =
          connector.workers().get(0).properties().get(Worker.EXACTLY_ONCE).orElseThrow().site();
      flow.state(
          Claim.Commit.IN_TRANSACTION,
          enabled,
          "The worker commits source offsets in the transaction of their records.");
      if (!readsKafka) {
        flow.state(Claim.Input.COMMITTED, site, "The connector reads another system.");
      }
      if (connector.requiresExactlyOnce().isEmpty() && !readsKafka) {
        flow.note(
            Grounds.open(
                Grounds.Doubt.DUPLICATE,
                site,
                "The connector's class may not support exactly-once.",
                "Set exactly.once.support to required, so that the worker checks it."));
      }
    } else {
      flow.state(
          Claim.Commit.AFTER_PROCESSING,
          site,
          "The worker commits source offsets after their records are acknowledged.");
    }
    if (!transactional && connector.requiresExactlyOnce().isPresent()) {
      flow.leavesOpen(
          site,
          "The connector requires exactly-once, and no worker in the sources supports it.",
          "Add the configuration of workers that enable exactly.once.source.support.");
    } else if (connector.isTransactional().isEmpty()) {
      flow.assumes(site, "Its workers do not enable exactly-once support and do not lower acks.");
    } else if (!connector.bound()) {
      flow.assumes(
          connector.workers().get(0).site(),
          "The connector runs on the workers that are configured nearest to it.");
    }
    for (Action.Send send : sends) {
      flow.writes(
          site,
          send.topic(),
          Optional.of(producer),
          transactional ? Claim.Confirmation.IN_TRANSACTION : Claim.Confirmation.AWAITED,
          transactional
              ? "The worker writes the records in a transaction."
              : "The worker waits for the broker's acknowledgment.");
    }
  }
}
