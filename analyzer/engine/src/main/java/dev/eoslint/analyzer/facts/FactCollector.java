package dev.eoslint.analyzer.facts;

import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.query.LazyGetters;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.model.Action;
import dev.eoslint.analyzer.model.CallStep;
import dev.eoslint.analyzer.model.ClientConfig;
import dev.eoslint.analyzer.model.CoverageGap;
import dev.eoslint.analyzer.model.DeliveryHazard;
import dev.eoslint.analyzer.model.Framework;
import dev.eoslint.analyzer.model.PollingFault;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.TransactionScope;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Collects what the dialects see over all executions. Object ids only mean something within one
 * execution, so what is kept by id is forgotten when the next one starts.
 */
public final class FactCollector {

  private final List<ClientFact> producers = new ArrayList<>();
  private final List<ClientFact> consumers = new ArrayList<>();
  private final List<ScopeFact> scopes = new ArrayList<>();
  private final List<PipelineFact> pipelines = new ArrayList<>();
  private final StreamsFacts streams = new StreamsFacts();
  private final Map<Integer, ClientFact> clientsByObject = new HashMap<>();
  private final Map<Integer, PipelineFact> pipelinesByConsumer = new HashMap<>();
  private final ProtocolFacts protocol = new ProtocolFacts();
  private final Set<Integer> signals = new HashSet<>();
  private final Map<Integer, Frame> creations = new HashMap<>();
  private final LoopFacts loops = new LoopFacts();
  private final SynchronizedTransactions synchronizedTransactions =
      new SynchronizedTransactions(this);
  private final ContainerFacts containers = new ContainerFacts();
  private final Set<CoverageGap> gaps = new TreeSet<>();
  private final FlowFacts flows = new FlowFacts(this::trace);
  private final List<Trace> traces = new ArrayList<>(List.of(new Trace()));
  private final Set<DeliveryHazard> hazards = new LinkedHashSet<>();
  private final Set<Action.Send> plainSends = new LinkedHashSet<>();
  private final Map<Class<?>, Set<Record>> sightings = new HashMap<>();
  private final Map<Class<?>, List<Function<ModelClients, ?>>> ofClients = new HashMap<>();
  private int execution;
  private boolean onlyImportsUnseen;
  private Optional<String> program = Optional.empty();

  /** Starts a new execution, from a main method of the class {@code mainClass} or not. */
  public void startExecution(Optional<String> mainClass) {
    clientsByObject.clear();
    pipelinesByConsumer.clear();
    signals.clear();
    creations.clear();
    loops.startExecution();

    traces.add(new Trace());
    execution++;
    program = mainClass;
  }

  /** Returns a number that tells this execution apart from others. */
  public int execution() {
    return execution;
  }

  /** Returns the main class that the execution started from. */
  public Optional<String> program() {
    return program;
  }

  /** Returns a client of kafka-clients that this execution creates. */
  public ClientFact newClient(Invocation creation, ClientConfig config) {
    ClientFact client =
        new ClientFact(
            creation.site(),
            Framework.KAFKA_CLIENTS,
            creation.frame().path(),
            program,
            List.of(config));
    LazyGetters.callsSinceFirstUse(creation.site(), creation.frame())
        .ifPresent(client::markMadeOnFirstUse);
    return client;
  }

  /** Returns what is seen of the protocol of transactions. */
  public ProtocolFacts protocol() {
    return protocol;
  }

  public List<PollingFault> pollingFaults() {
    return Stream.concat(seen(PollingFault.class).stream(), protocol.commitsBeside())
        .distinct()
        .toList();
  }

  /** Remembers a fact that is complete as it stands. Seen again, it adds nothing. */
  public void see(Record fact) {
    sightings.computeIfAbsent(fact.getClass(), kind -> new LinkedHashSet<>()).add(fact);
  }

  /**
   * Returns the facts of one kind that {@link #see} was given, in the order of their first sight.
   */
  public <T extends Record> List<T> seen(Class<T> kind) {
    return sightings.getOrDefault(kind, Set.of()).stream().map(kind::cast).toList();
  }

  /** Remembers a fact of the model that names clients, and so is made once all code has run. */
  public <T> void see(Class<T> kind, Function<ModelClients, T> fact) {
    ofClients.computeIfAbsent(kind, first -> new ArrayList<>()).add(fact);
  }

  /** Makes the facts of one kind that name clients, each once. */
  public <T> List<T> seen(Class<T> kind, ModelClients clients) {
    return ofClients.getOrDefault(kind, List.of()).stream()
        .map(fact -> kind.cast(fact.apply(clients)))
        .distinct()
        .toList();
  }

  /** Returns the trace of the current execution. */
  public Trace trace() {
    return traces.get(traces.size() - 1);
  }

  public List<Trace> traces() {
    return List.copyOf(traces);
  }

  public void addHazard(DeliveryHazard hazard) {
    hazards.add(hazard);
  }

  public List<DeliveryHazard> hazards() {
    return List.copyOf(hazards);
  }

  /** Returns the flows, with the evidence for their verdicts. */
  public FlowFacts flows() {
    return flows;
  }

  public SynchronizedTransactions synchronizedTransactions() {
    return synchronizedTransactions;
  }

  /** Returns what is seen of poll loops. */
  public LoopFacts loops() {
    return loops;
  }

  /** Returns what is seen of listener containers outside of the beans that make them. */
  public ContainerFacts containers() {
    return containers;
  }

  /** Remembers a producer; {@code object} is its id in this execution. */
  public void addProducer(int object, ClientFact producer) {
    producers.add(producer);
    clientsByObject.put(object, producer);
  }

  /** Says where in this execution the producer is created. */
  public void createdIn(int object, Frame frame) {
    creations.put(object, frame);
  }

  /** Returns where in this execution a producer or a factory of producers is created. */
  public Optional<Frame> creation(int object) {
    return Optional.ofNullable(creations.get(object));
  }

  /** Returns the producers and their factories that are created in this execution. */
  public Set<Integer> created() {
    return Set.copyOf(creations.keySet());
  }

  /** Remembers a producer that is described by configuration alone. */
  public void addProducer(ClientFact producer) {
    producers.add(producer);
  }

  /** Remembers a consumer; {@code object} is its id in this execution. */
  public void addConsumer(int object, ClientFact consumer) {
    consumers.add(consumer);
    clientsByObject.put(object, consumer);
  }

  /** Remembers a consumer that is described by configuration alone. */
  public void addConsumer(ClientFact consumer) {
    consumers.add(consumer);
  }

  /** Says that the object {@code id} of this execution is {@code client}. */
  public void attach(int id, ClientFact client) {
    clientsByObject.put(id, client);
  }

  /** Returns the client that the object {@code id} is. */
  public Optional<ClientFact> client(int id) {
    return Optional.ofNullable(clientsByObject.get(id));
  }

  /** Says that code of this execution gives the signal that others wait for at the object. */
  public void addSignal(int object) {
    signals.add(object);
  }

  /** Returns whether code of this execution gives the signal of the object. */
  public boolean isSignalled(int object) {
    return signals.contains(object);
  }

  /** Remembers a transaction. */
  public void addScope(ScopeFact scope) {
    scopes.add(scope);
  }

  /** Remembers and returns a transaction that a library opens for the call at {@code begin}. */
  public ScopeFact addLibraryScope(Site begin, List<CallStep> path, Optional<ClientFact> producer) {
    ScopeFact scope = new ScopeFact(begin, TransactionScope.Kind.LIBRARY_CALL, path, producer);
    addScope(scope);
    return scope;
  }

  /**
   * Returns the processing of the consumer {@code id}, which {@code fresh} describes if it is new.
   */
  public PipelineFact pipeline(int id, PipelineFact fresh) {
    if (pipelinesByConsumer.putIfAbsent(id, fresh) == null) {
      pipelines.add(fresh);
    }
    return pipelinesByConsumer.getOrDefault(id, fresh);
  }

  /** Remembers a pipeline that a framework drives. */
  public void addPipeline(PipelineFact pipeline) {
    pipelines.add(pipeline);
  }

  /** Remembers something that is sent outside of any transaction. */
  public void addPlainSend(Action.Send send) {
    plainSends.add(send);
  }

  /** Adds {@code action} to the transaction or processing that frameworks hold around it. */
  public boolean addToEnclosing(Action action, Frame frame) {
    Optional<ScopeFact> transaction = frame.innermost(ScopeFact.class);
    if (transaction.isPresent()) {
      ScopeFact scope = transaction.get();
      scope.add(Actions.withPath(action, scope.pathFrom(frame.path())));
      return true;
    }
    Optional<PipelineFact> processing = frame.innermost(PipelineFact.class);
    processing.ifPresent(
        pipeline -> pipeline.add(Actions.withPath(action, pipeline.pathFrom(frame.path()))));
    return processing.isPresent();
  }

  /**
   * Returns the transaction that code opens around {@code frame} in the processing of records whose
   * container holds none open.
   */
  public Optional<ScopeFact> ownTransaction(Frame frame) {
    return processing(frame).flatMap(pipeline -> frame.innermost(ScopeFact.class));
  }

  /** Returns the processing around {@code frame} whose container holds no transaction open. */
  public Optional<PipelineFact> processing(Frame frame) {
    return frame.innermost(PipelineFact.class);
  }

  /** Returns what is seen of Kafka Streams. */
  public StreamsFacts streams() {
    return streams;
  }

  public List<ClientFact> producers() {
    return Merging.merged(producers);
  }

  /** Returns each producer and consumer once for every time that it was seen. */
  public List<ClientFact> sightings() {
    return Stream.concat(producers.stream(), consumers.stream()).toList();
  }

  /** Returns the producer that was added last, before it is merged with other sightings. */
  public Optional<ClientFact> latestProducer() {
    return producers.isEmpty()
        ? Optional.empty()
        : Optional.of(producers.get(producers.size() - 1));
  }

  public List<ClientFact> consumers() {
    return Merging.merged(consumers);
  }

  /** Returns the transactions, those seen several times once. */
  public List<ScopeFact> scopes() {
    return Merging.distinct(scopes, ScopeFact::sameAs, ScopeFact::absorb);
  }

  public List<PipelineFact> pipelines() {
    return List.copyOf(pipelines);
  }

  public List<Action.Send> plainSends() {
    return List.copyOf(plainSends);
  }

  /** Says that an isolation level that is not seen can only come from a config server. */
  public void markOnlyImportsUnseen() {
    onlyImportsUnseen = true;
  }

  public boolean areOnlyImportsUnseen() {
    return onlyImportsUnseen;
  }

  /** Records something that could not be checked. */
  public void addGap(CoverageGap gap) {
    gaps.add(gap);
  }

  public List<CoverageGap> gaps() {
    return List.copyOf(gaps);
  }
}
