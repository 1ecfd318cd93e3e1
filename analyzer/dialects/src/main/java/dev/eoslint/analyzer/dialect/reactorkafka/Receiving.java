package dev.eoslint.analyzer.dialect.reactorkafka;

import dev.eoslint.analyzer.dialect.reactor.Downstream;
import dev.eoslint.analyzer.dialect.reactor.ElementContext;
import dev.eoslint.analyzer.dialect.reactor.Path;
import dev.eoslint.analyzer.dialect.reactor.Publisher;
import dev.eoslint.analyzer.dialect.reactor.PublisherSource;
import dev.eoslint.analyzer.dialect.reactor.RecordChain;
import dev.eoslint.analyzer.dialect.reactor.Subscription;
import dev.eoslint.analyzer.dialect.spi.ClassPathHint;
import dev.eoslint.analyzer.dialect.spi.ModuleContext;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.spi.LibrarySemantics;
import dev.eoslint.analyzer.engine.state.HeapObject.LibraryObject;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.facts.ClientFact;
import dev.eoslint.analyzer.facts.FactCollector;
import dev.eoslint.analyzer.facts.FlowFact;
import dev.eoslint.analyzer.facts.FlowFacts;
import dev.eoslint.analyzer.facts.Operation;
import dev.eoslint.analyzer.facts.PipelineFact;
import dev.eoslint.analyzer.facts.ReactiveChain;
import dev.eoslint.analyzer.facts.ScopeFact;
import dev.eoslint.analyzer.model.Action;
import dev.eoslint.analyzer.model.CoverageGap;
import dev.eoslint.analyzer.model.DeliveryHazard;
import dev.eoslint.analyzer.model.Flow;
import dev.eoslint.analyzer.model.Framework;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.Value;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The methods of a receiver, and the acknowledgment of its records.
 *
 * <p>Source: {@code DefaultKafkaReceiver}, and {@code ReactiveKafkaConsumerTemplate}, which
 * flattens the polls of {@code receiveAutoAck}.
 */
final class Receiving implements LibrarySemantics, PublisherSource {

  private static final String RECEIVE = "records of a receiver";
  private static final String COMMIT = "commit of an offset";

  private static final Map<String, Reception.Mode> MODES =
      Map.of(
          "receive",
          Reception.Mode.MANUAL,
          "receiveBatch",
          Reception.Mode.MANUAL,
          "receiveAutoAck",
          Reception.Mode.AUTO,
          "receiveAtmostOnce",
          Reception.Mode.AT_MOST_ONCE,
          "receiveAtMostOnce",
          Reception.Mode.AT_MOST_ONCE,
          "receiveExactlyOnce",
          Reception.Mode.EXACTLY_ONCE);

  private final ModuleContext module;
  private final FactCollector facts;
  private final Clients clients;
  private final Map<Site, Call> calls = new LinkedHashMap<>();
  private final Map<Identity, FlowFact> flows = new HashMap<>();
  private final List<Reception> receptions = new ArrayList<>();

  /**
   * A call that returns records.
   *
   * @param polls whether it emits a {@code Flux} for each poll
   */
  private record Call(Reception.Mode mode, boolean polls) {}

  /** A bean subscribes in every execution that creates it, and is one flow all the same. */
  private record Identity(
      Site call, Flow.Origin origin, Optional<Site> consumer, List<String> topics) {}

  Receiving(ModuleContext module, Clients clients) {
    this.module = module;
    this.facts = module.facts();
    this.clients = clients;
  }

  @Override
  public Optional<AbstractValue> call(Invocation call) {
    if (ReactorKafkaTypes.of(call).equals(ReactorKafkaTypes.RECEIVER)
        || call.isOn(ReactorKafkaTypes.CONSUMER_TEMPLATE)) {
      return Optional.ofNullable(MODES.get(call.method())).map(mode -> receive(mode, call));
    } else if (!call.arguments().isEmpty() || call.receiver().isEmpty()) {
      return Optional.empty();
    }
    // Type arguments are often lost in a chain, where these names are telling enough.
    boolean untyped = call.type().isEmpty() && Reception.around(call.frame()).isPresent();
    if (call.method().equals("receiverOffset")
        && (untyped || call.isOn(ReactorKafkaTypes.RECEIVER_RECORD))) {
      return Optional.of(call.derivedResult(JavaType.library(ReactorKafkaTypes.RECEIVER_OFFSET)));
    } else if (call.method().equals("acknowledge")
        && (untyped || call.isOn(ReactorKafkaTypes.RECEIVER_OFFSET))) {
      acknowledge(call.site(), call.state(), call.frame());
      return Optional.of(AbstractValue.opaque());
    } else if (call.calls(ReactorKafkaTypes.RECEIVER_OFFSET, "commit")) {
      return Optional.of(Publisher.origin(COMMIT, List.of(), false, call));
    }
    return Optional.empty();
  }

  @Override
  public void observe(Invocation call) {
    if (call.method().equals("execute") || call.method().equals("submit")) {
      Reception.around(call.frame()).ifPresent(reception -> reception.tasks.add(call.site()));
    }
  }

  private AbstractValue receive(Reception.Mode mode, Invocation call) {
    boolean polls =
        call.method().equals("receiveBatch")
            || mode == Reception.Mode.EXACTLY_ONCE
            || (mode == Reception.Mode.AUTO && !call.isOn(ReactorKafkaTypes.CONSUMER_TEMPLATE));
    calls.putIfAbsent(call.site(), new Call(mode, polls));
    List<AbstractValue> operands =
        Stream.concat(
                Stream.of(call.receiver().orElseGet(AbstractValue::opaque)),
                call.arguments().stream())
            .toList();
    return RecordChain.marked(Publisher.origin(RECEIVE, operands, true, call), call.state());
  }

  /**
   * Several chains can share the method that calls the receiver, so the subscriber names a flow.
   */
  private static Flow.Origin origin(Reception.Source source) {
    String framework = Framework.REACTOR_KAFKA.displayName();
    TypeSymbol type = source.subscriber().type();
    return source
        .subscriber()
        .method()
        .map(method -> FlowFacts.origin(Flow.Kind.LOOP, framework, method))
        .orElseGet(() ->
            new Flow.Origin(
                Flow.Kind.LOOP,
                framework,
                type.qualifiedName(),
                type.displayName(),
                source.site()));
  }

  private void acknowledge(Site site, State state, Frame frame) {
    Reception.around(frame)
        .ifPresent(reception ->
            reception.acknowledgments.add(
                new Reception.Acknowledgment(
                    facts.trace().add(Operation.Basic.ACKNOWLEDGE, site, List.of(), state, frame),
                    frame,
                    ElementContext.around(frame).orElseThrow())));
  }

  @Override
  public boolean subscribe(
      Publisher origin, Subscription subscription, Path path, Downstream downstream) {
    if (origin.operator().equals(COMMIT)) {
      acknowledge(origin.site(), path.state(), path.codeFrame());
      downstream.empty(path.at(Path.Place.ELSEWHERE));
      return true;
    }
    Call call = calls.get(origin.site());
    if (call == null || !origin.operator().equals(RECEIVE)) {
      return false;
    }
    AbstractValue receiver = origin.arguments().get(0);
    Reception reception =
        start(
            new Reception.Source(
                origin.site(),
                call.mode(),
                clients.of(receiver),
                Clients.option(receiver, Options.DEFERRED_COMMITS, path.state())
                    .filter(most -> !most.text().equals(Optional.of("0")))
                    .isPresent(),
                path.place() != Path.Place.OUT_OF_VIEW,
                path.frame()));
    List<Frame.EnclosingScope> scopes =
        new ArrayList<>(List.of(reception.flow, reception.pipeline));
    if (call.mode() == Reception.Mode.EXACTLY_ONCE) {
      scopes.add(
          reception.pipeline.transactions().stream()
              .findFirst()
              .orElseGet(() -> transaction(reception, origin, path)));
    }
    int record =
        path.state()
            .allocate(new LibraryObject(JavaType.library(RECEIVE), Optional.empty(), Map.of()));
    AbstractValue element =
        new AbstractValue.Opaque(
            Optional.of(
                JavaType.library(
                    call.mode() == Reception.Mode.MANUAL
                        ? ReactorKafkaTypes.RECEIVER_RECORD
                        : "org.apache.kafka.clients.consumer.ConsumerRecord")),
            Set.of(record));
    path.mayFail();
    subscription.each(
        call.polls() ? Publisher.fluxOf(element, origin.site(), path.state()) : element,
        origin.site(),
        path.elsewhere().with(ElementContext.of(Optional.of(reception), scopes)),
        downstream);
    return true;
  }

  /** A retry subscribes again, and continues the reception that has failed. */
  private Reception start(Reception.Source source) {
    List<String> topics =
        source.consumer().stream()
            .flatMap(consumer -> consumer.topics().stream())
            .map(Value::display)
            .toList();
    Identity identity =
        new Identity(
            source.site(), origin(source), source.consumer().map(ClientFact::creation), topics);
    FlowFact flow =
        flows.computeIfAbsent(identity, any -> facts.flows().add(source.site(), identity.origin()));
    return receptions.stream()
        .filter(known -> known.flow.equals(flow) && known.trace.equals(facts.trace()))
        .findFirst()
        .orElseGet(() -> add(source, flow));
  }

  private Reception add(Reception.Source source, FlowFact flow) {
    PipelineFact pipeline =
        new PipelineFact(source.site(), source.consumer(), source.subscriber().path());
    facts.addPipeline(pipeline);
    source.consumer().ifPresent(ClientFact::markReading);
    source.consumer().ifPresent(flow::readBy);
    Reception reception = new Reception(source, pipeline, flow, facts.trace());
    receptions.add(reception);
    return reception;
  }

  private ScopeFact transaction(Reception reception, Publisher origin, Path path) {
    Optional<ClientFact> producer =
        origin
            .argument(1)
            .flatMap(manager -> path.state().attribute(manager, SenderTransactions.SENDER))
            .flatMap(clients::of);
    ScopeFact transaction = facts.addLibraryScope(origin.site(), path.frame().path(), producer);
    transaction.add(
        new Action.OffsetCommit(
            origin.site(), Action.Means.TRANSACTION_WITH_GROUP_METADATA, List.of()));

    reception.pipeline.addTransaction(transaction, true);
    return transaction;
  }

  /** Adds what needs the whole chain to have run. */
  void finish(ReactiveChain.Judge judge, Predicate<Frame> mayCommitOutOfView) {
    for (Reception reception : receptions) {
      if (isOnlyProvided(reception)) {
        facts.flows().withdraw(reception.flow);
        continue;
      }
      List<DeliveryHazard> hazards =
          new ChainSettings(reception, module.project(), reception.work()).hazards(judge);
      hazards.forEach(facts::addHazard);
      ReceptionTransactions transactions =
          new ReceptionTransactions(reception, facts, module.project());
      transactions.report(mayCommitOutOfView.test(reception.source.subscriber()));
      new ReceptionClaims(reception, hazards, transactions).state();
    }
    calls.keySet().forEach(site -> gap(site).ifPresent(facts::addGap));
  }

  /** A bean method that returns records is no pipeline beside the component that subscribes. */
  private boolean isOnlyProvided(Reception reception) {
    return !reception.hasSubscriber()
        && reception.source.subscriber().method().stream()
            .flatMap(method -> method.declaration().annotations().stream())
            .anyMatch(annotation -> annotation.simpleName().equals("Bean"))
        && receptions.stream()
            .anyMatch(other ->
                other.hasSubscriber()
                    && !other.flow.equals(reception.flow)
                    && other.source.site().equals(reception.source.site()));
  }

  /** Only the organization matters, which the folders below the source root spell. */
  private static String packageAt(Site site) {
    return site.file().replaceFirst("^(.*?/)?java/", "").replace('/', '.');
  }

  private Optional<CoverageGap> gap(Site call) {
    List<Reception> seen =
        receptions.stream().filter(reception -> reception.source.site().equals(call)).toList();
    if (seen.isEmpty()) {
      return Optional.of(
          new CoverageGap(
              call,
              CoverageGap.Kind.UNSUPPORTED_FRAMEWORK,
              "The processing of these records was not checked: nothing is seen to subscribe to them.",
              "Review the chain and its acknowledgments manually."));
    }
    return seen.stream()
            .flatMap(reception -> reception.source.consumer().stream())
            .findAny()
            .isPresent()
        ? Optional.empty()
        : Optional.of(
            new CoverageGap(
                call,
                CoverageGap.Kind.UNRESOLVED_FACTORY,
                "The settings of this receiver were not checked: what creates it is missing or ambiguous.",
                "Include the module that creates the receiver, or review its options manually.",
                new ClassPathHint(module).forSetup(packageAt(call))));
  }
}
