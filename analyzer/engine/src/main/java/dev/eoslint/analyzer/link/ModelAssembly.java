package dev.eoslint.analyzer.link;

import dev.eoslint.analyzer.facts.ClientFact;
import dev.eoslint.analyzer.facts.FactCollector;
import dev.eoslint.analyzer.facts.FlowFact;
import dev.eoslint.analyzer.facts.LoopFact;
import dev.eoslint.analyzer.facts.OffsetsFact;
import dev.eoslint.analyzer.facts.PipelineFact;
import dev.eoslint.analyzer.facts.ProducerCallFact;
import dev.eoslint.analyzer.facts.ScopeFact;
import dev.eoslint.analyzer.facts.StreamsFacts;
import dev.eoslint.analyzer.facts.TopicFact;
import dev.eoslint.analyzer.facts.UnobservedFact;
import dev.eoslint.analyzer.infra.broker.DevelopmentSigns;
import dev.eoslint.analyzer.kafka.ConfigKeys;
import dev.eoslint.analyzer.knowledge.names.Folders;
import dev.eoslint.analyzer.model.AbandonedProducer;
import dev.eoslint.analyzer.model.Action;
import dev.eoslint.analyzer.model.AheadOffsets;
import dev.eoslint.analyzer.model.ApplicationModule;
import dev.eoslint.analyzer.model.AssumedPipeline;
import dev.eoslint.analyzer.model.AssumedSettings;
import dev.eoslint.analyzer.model.CallUse;
import dev.eoslint.analyzer.model.CallbackCall;
import dev.eoslint.analyzer.model.CheckpointedJob;
import dev.eoslint.analyzer.model.CollectedBatch;
import dev.eoslint.analyzer.model.ConcurrentTransaction;
import dev.eoslint.analyzer.model.ConstantId;
import dev.eoslint.analyzer.model.Consumer;
import dev.eoslint.analyzer.model.ConsumerCommit;
import dev.eoslint.analyzer.model.ConsumerLoop;
import dev.eoslint.analyzer.model.ConsumerProtocol;
import dev.eoslint.analyzer.model.CreatedTopic;
import dev.eoslint.analyzer.model.DeliveryDependency;
import dev.eoslint.analyzer.model.Effect;
import dev.eoslint.analyzer.model.EntityChange;
import dev.eoslint.analyzer.model.EvidentTransaction;
import dev.eoslint.analyzer.model.Flow;
import dev.eoslint.analyzer.model.GroupCall;
import dev.eoslint.analyzer.model.KafkaApplication;
import dev.eoslint.analyzer.model.KafkaVersions;
import dev.eoslint.analyzer.model.NeededProperty;
import dev.eoslint.analyzer.model.OffsetRead;
import dev.eoslint.analyzer.model.Peers;
import dev.eoslint.analyzer.model.Pipeline;
import dev.eoslint.analyzer.model.PlainConsuming;
import dev.eoslint.analyzer.model.ProducerCall;
import dev.eoslint.analyzer.model.ProducerState;
import dev.eoslint.analyzer.model.RedundantWait;
import dev.eoslint.analyzer.model.RepeatedSend;
import dev.eoslint.analyzer.model.ReplyContainer;
import dev.eoslint.analyzer.model.Resend;
import dev.eoslint.analyzer.model.SenderCall;
import dev.eoslint.analyzer.model.SenderEffect;
import dev.eoslint.analyzer.model.Sending;
import dev.eoslint.analyzer.model.ShareConsumer;
import dev.eoslint.analyzer.model.ShareUse;
import dev.eoslint.analyzer.model.ShortLivedProducer;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.SpanningTransaction;
import dev.eoslint.analyzer.model.StreamsApplication;
import dev.eoslint.analyzer.model.StreamsUse;
import dev.eoslint.analyzer.model.SwallowedFencing;
import dev.eoslint.analyzer.model.SwitchedOffCall;
import dev.eoslint.analyzer.model.TopicSource;
import dev.eoslint.analyzer.model.TopologyOutput;
import dev.eoslint.analyzer.model.TopologyStep;
import dev.eoslint.analyzer.model.TransactionProtocol;
import dev.eoslint.analyzer.model.TransactionScope;
import dev.eoslint.analyzer.model.TransactionWork;
import dev.eoslint.analyzer.model.TransactionalOffsets;
import dev.eoslint.analyzer.model.UncheckedSend;
import dev.eoslint.analyzer.model.UnmanagedContainer;
import dev.eoslint.analyzer.model.UnobservedSend;
import dev.eoslint.analyzer.model.UnreadCall;
import dev.eoslint.analyzer.model.UnreadInput;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Turns what the dialects saw into the model. */
public final class ModelAssembly {

  private final FactCollector facts;
  private final Attribution modules;
  private final ClientAssembly clients;
  private final ProtocolProofs proofs;
  private final IdentityHashMap<ScopeFact, TransactionScope> scopes = new IdentityHashMap<>();

  /** Prepares the model of one unit. */
  public ModelAssembly(FactCollector facts, Attribution modules, VariableDefaults defaults) {
    this.facts = facts;
    this.modules = modules;
    this.proofs = new ProtocolProofs(facts);
    this.clients = new ClientAssembly(facts, modules, defaults);
  }

  /**
   * Makes the model of one unit. The {@link Linker} sorts it and adds the infrastructure.
   *
   * @param versions the versions of the Kafka clients
   */
  public KafkaApplication assemble(ConfigKeys keys, KafkaVersions versions) {

    return new KafkaApplication(
        keys,
        versions,
        facts.producers().stream().map(clients::producer).toList(),
        facts.consumers().stream().map(clients::consumer).toList(),
        facts.scopes().stream().map(this::scope).toList(),
        pipelines(),
        protocol(),
        consuming(),
        plainConsuming(),
        facts.seen(Resend.class, clients),
        sending(),
        facts.plainSends(),
        streams(),
        /* deployments= */ List.of(),
        /* clusters= */ List.of(),
        /* topics= */ List.of(),
        /* transactionVersions= */ List.of(),
        facts.seen(TopicFact.class).stream()
            .sorted(Comparator.comparing(TopicFact::name))
            .map(this::topic)
            .toList(),
        /* brokerSettings= */ List.of(),
        facts.hazards().stream().distinct().toList(),
        /* externalTopics= */ List.of(),
        facts.flows().all().stream()
            .map(this::flow)
            .filter(ModelAssembly::isOfApplication)
            .toList(),
        facts.seen(CheckpointedJob.class),
        facts.seen(EvidentTransaction.class),
        new TransactionWork(
            facts.seen(UnreadCall.class),
            facts.seen(SwitchedOffCall.class),
            facts.seen(SenderEffect.class),
            facts.seen(SenderCall.class),
            facts.seen(EntityChange.class),
            facts.seen(CallUse.class)),
        facts.seen(ConstantId.class),
        facts.seen(TopicSource.class),
        facts.seen(UnreadInput.class),
        facts.seen(NeededProperty.class),
        Peers.NONE);
  }

  private Sending sending() {
    return new Sending(
        facts.seen(UnobservedFact.class).stream().map(this::unobserved).toList(),
        facts.seen(RepeatedSend.class, clients),
        facts.seen(AbandonedProducer.class, clients),
        facts.seen(RedundantWait.class),
        facts.seen(OffsetRead.class, clients),
        facts.seen(DeliveryDependency.class));
  }

  private UnobservedSend unobserved(UnobservedFact send) {
    return new UnobservedSend(
        send.site(), send.topic(), clients.producer(send.producer()), send.callback(), send.path());
  }

  private PlainConsuming plainConsuming() {
    return new PlainConsuming(
        facts.loops().loops().stream().map(this::loop).toList(),
        facts.seen(ConsumerCommit.class, clients),
        facts.loops().passedOn());
  }

  private ConsumerLoop loop(LoopFact loop) {
    boolean transactional =
        facts.pipelines().stream()
            .anyMatch(each -> each.entry().equals(loop.poll()) && !each.transactions().isEmpty());
    Consumer consumer =
        loop.consumer().map(clients::consumer).orElseGet(() -> clients.unseen(loop.poll()));
    return new ConsumerLoop(
        consumer, loop.poll(), transactional, loop.keepsPositions(), loop.modeWithoutCommit());
  }

  /** A library has listeners and methods that send for ends of its own, or that nothing calls. */
  private static boolean isOfApplication(Flow flow) {
    return flow.entry().library().isEmpty()
        || flow.reached().stream().anyMatch(code -> code.library().isEmpty());
  }

  private Flow flow(FlowFact fact) {
    return new Flow(
        fact.entry(),
        fact.origin(),
        modules.owning(fact.entry().file()),
        fact.consumer().map(clients::consumer),
        fact.inputs(),
        fact.claims(),
        fact.outputs().stream().map(this::sent).toList(),
        fact.effects(),
        fact.grounds(),
        fact.unseenWork(),
        fact.transactionPerRecord(),
        fact.reached(),
        fact.plugIn(),
        fact.review(),
        fact.retries(),
        fact.fixContext());
  }

  private Flow.Output sent(FlowFact.Output seen) {
    return new Flow.Output(
        seen.site(),
        seen.topic(),
        seen.producer().map(clients::producer),
        seen.confirmation(),
        seen.grounds());
  }

  /** The folders below that of the module are named after packages and say nothing. */
  private CreatedTopic topic(TopicFact seen) {
    ApplicationModule module = modules.owning(seen.site().file());
    String name = Folders.name(seen.site().file());
    String file = Folders.child(module.root(), name);
    return new CreatedTopic(
        seen.name(),
        seen.site(),
        seen.settings(),
        DevelopmentSigns.in(file, List.of(seen.name())),
        module);
  }

  private StreamsUse streams() {
    StreamsFacts seen = facts.streams();
    return new StreamsUse(
        seen.applications().stream().map(this::streamsApplication).toList(),
        seen.steps().stream().map(this::step).toList(),
        seen.guarantees(),
        seen.droppingHandlers(),
        seen.outputs().stream().map(this::output).toList());
  }

  private TopologyOutput output(StreamsFacts.Output seen) {
    return new TopologyOutput(seen.site(), seen.topic(), modules.owning(seen.site().file()));
  }

  private StreamsApplication streamsApplication(ClientFact fact) {
    return new StreamsApplication(
        fact.creation(), fact.framework(), fact.configs(), modules.owning(fact.creation().file()));
  }

  private TopologyStep step(StreamsFacts.Step seen) {
    PipelineFact processing = seen.processing();
    return new TopologyStep(
        processing.entry(),
        seen.operator(),
        processing.actions(),
        modules.owning(processing.entry().file()));
  }

  private TransactionScope scope(ScopeFact fact) {
    return scopes.computeIfAbsent(
        fact,
        seen ->
            new TransactionScope(
                seen.begin(),
                seen.kind(),
                seen.producer().map(clients::producer),
                actions(seen),
                proofs.endsOf(seen)));
  }

  private List<Action> actions(ScopeFact seen) {
    boolean withLess = facts.protocol().isBegunWithLess(seen.begin());
    return facts.flows().withGuards(seen.actions()).stream()
        .filter(action -> !(action instanceof CollectedBatch && withLess))
        .toList();
  }

  private TransactionProtocol protocol() {

    return new TransactionProtocol(
        facts.seen(ProducerCallFact.class).stream().map(this::call).distinct().toList(),
        facts.seen(ProducerState.Failed.class),
        facts.seen(OffsetsFact.class).stream().map(this::offsets).toList(),
        facts.pollingFaults(),
        facts.seen(ConcurrentTransaction.class),
        facts.seen(CallbackCall.class),
        new FaultAssembly(facts, modules).abandoned(),
        facts.seen(UncheckedSend.class),
        facts.seen(SwallowedFencing.class),
        facts.seen(ShortLivedProducer.class));
  }

  private ProducerCall call(ProducerCallFact seen) {
    return new ProducerCall(
        seen.site(),
        seen.kind(),
        seen.before(),
        seen.producer().map(clients::producer),
        seen.conditional(),
        seen.path(),
        proofs.of(seen));
  }

  private ConsumerProtocol consuming() {

    return new ConsumerProtocol(
        facts.seen(GroupCall.class, clients),
        facts.seen(ShareConsumer.class),
        facts.seen(ShareUse.class),
        facts.seen(SpanningTransaction.class),
        facts.seen(AheadOffsets.class),
        facts.seen(AssumedPipeline.class, clients),
        facts.seen(AssumedSettings.class, clients).stream()
            .map(assumed -> assumed.in(modules.owning(assumed.reader().file())))
            .toList(),
        facts.seen(ReplyContainer.class));
  }

  private TransactionalOffsets offsets(OffsetsFact seen) {
    return new TransactionalOffsets(
        seen.site(),
        seen.group(),
        seen.producer().map(clients::producer),
        seen.polled().map(clients::consumer),
        seen.fromGroup(),
        seen.foreign(),
        seen.path());
  }

  /**
   * One pipeline for each transaction that processes its records; one without when there is none.
   */
  private List<Pipeline> pipelines() {
    List<Pipeline> pipelines = new ArrayList<>();
    for (PipelineFact fact : facts.pipelines()) {
      Consumer consumer =
          fact.consumer().map(clients::consumer).orElseGet(() -> clients.unseen(fact.entry()));
      if (fact.transactions().isEmpty()) {
        pipelines.add(
            new Pipeline(
                consumer,
                fact.entry(),
                Optional.empty(),
                false,
                facts.flows().withGuards(fact.actions()),
                unmanaged(fact),
                false,
                ownTransactions(fact)));
      }
      for (ScopeFact transaction : fact.transactions()) {
        pipelines.add(
            new Pipeline(
                consumer,
                fact.entry(),
                Optional.of(scope(transaction)),
                fact.takesWholePolls(transaction),
                effectsBeside(fact),
                Optional.empty(),
                fact.isPresumed(),
                List.of()));
      }
    }
    return pipelines;
  }

  /**
   * A replay repeats what comes before the transaction too. One that is in it on another path has
   * been judged there.
   */
  private List<Action> effectsBeside(PipelineFact fact) {
    Set<Site> inside =
        fact.transactions().stream()
            .flatMap(scope -> scope.actions().stream())
            .map(Action::site)
            .collect(Collectors.toSet());
    return facts.flows().withGuards(fact.actions()).stream()
        .filter(action -> action instanceof Effect && !inside.contains(action.site()))
        .toList();
  }

  private Optional<UnmanagedContainer> unmanaged(PipelineFact fact) {
    return fact.container()
        .filter(container -> container.creation().filter(facts.containers()::isManaged).isEmpty())
        .filter(container -> !isUnclear(modules.owning(fact.entry().file())))
        .map(container ->
            new UnmanagedContainer(
                container.maker(),
                transactionsAskedFor(fact),
                container.fix(),
                container.explanation()));
  }

  private List<TransactionScope> ownTransactions(PipelineFact fact) {
    return sorted(fact.ownTransactions().stream());
  }

  /** A transaction that only follows the database is not expected to hold the offsets. */
  private List<TransactionScope> transactionsAskedFor(PipelineFact fact) {
    return sorted(
        fact.ownTransactions().stream()
            .filter(each -> !facts.synchronizedTransactions().includes(each)));
  }

  private List<TransactionScope> sorted(Stream<ScopeFact> transactions) {
    return transactions
        .map(this::scope)
        .sorted(Comparator.comparing(TransactionScope::begin))
        .toList();
  }

  private boolean isUnclear(ApplicationModule module) {
    return facts.containers().unclear().stream()
        .anyMatch(site -> modules.owning(site.file()).equals(module));
  }
}
