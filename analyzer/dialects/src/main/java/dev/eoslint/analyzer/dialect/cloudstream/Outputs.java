package dev.eoslint.analyzer.dialect.cloudstream;

import dev.eoslint.analyzer.config.spring.SpringProperty;
import dev.eoslint.analyzer.dialect.cloudstream.binding.Binders;
import dev.eoslint.analyzer.dialect.cloudstream.binding.Binding;
import dev.eoslint.analyzer.dialect.cloudstream.binding.BindingView;
import dev.eoslint.analyzer.dialect.kafka.api.TopicLabels;
import dev.eoslint.analyzer.dialect.spring.delivery.ListenerFlows;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.facts.BufferingSend;
import dev.eoslint.analyzer.facts.ClientFact;
import dev.eoslint.analyzer.facts.FactCollector;
import dev.eoslint.analyzer.facts.FlowFact;
import dev.eoslint.analyzer.facts.Operation;
import dev.eoslint.analyzer.facts.ScopeFact;
import dev.eoslint.analyzer.facts.TracedStep;
import dev.eoslint.analyzer.facts.Transactions;
import dev.eoslint.analyzer.model.Action;
import dev.eoslint.analyzer.model.Claim;
import dev.eoslint.analyzer.model.DeliveryDependency;
import dev.eoslint.analyzer.model.DeliveryHazard;
import dev.eoslint.analyzer.model.Explanation;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.Value;
import dev.eoslint.analyzer.source.SourceFile;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The output bindings, and what the sends to them wait for. */
final class Outputs {

  /** Code that learns of a send that fails after it has returned. */
  private static final List<String> LATE_HANDLERS =
      List.of("ProducerListener", "ProducerInterceptor");

  private final FactCollector facts;
  private final Binders binders;
  private final BinderClients clients;
  private final SendPlacement placement;
  private final Map<Binding, Output> outputs = new HashMap<>();

  Outputs(FactCollector facts, Binders binders, BinderClients clients) {
    this.facts = facts;
    this.binders = binders;
    this.clients = clients;
    this.placement = new SendPlacement(facts, clients);
  }

  /** Returns the output of {@code binding}, which the code at {@code user} sends to. */
  Output of(Binding binding, Site user) {
    return outputs.computeIfAbsent(binding, first -> describe(binding, user));
  }

  private Output describe(Binding binding, Site user) {
    Value topic =
        binding.destination(
            binding.name().isEmpty() || !binders.environment().complete()
                ? Value.unknown(user)
                : Value.known(binding.name(), user));
    if (binding.any(view -> view.kafka(Output.MANAGER)).isPresent()) {
      return new Output(binding, topic, Optional.empty(), Output.Mode.UNKNOWN);
    }
    Optional<ClientFact> plain =
        binding
            .where(view -> view.transactionIdPrefix().isEmpty())
            .map(views -> clients.producer(views, user));
    Optional<ClientFact> transactional =
        binding
            .where(view -> view.transactionIdPrefix().isPresent())
            .map(views -> clients.producer(views, user));
    ClientFact producer = transactional.or(() -> plain).orElseThrow();
    Output.Mode mode =
        plain.isPresent() && transactional.isPresent()
            ? Output.Mode.UNKNOWN
            : mode(binding, producer);
    return new Output(binding, topic, Optional.of(producer), mode);
  }

  private Output.Mode mode(Binding binding, ClientFact producer) {
    if (!producer.identities().isEmpty()) {
      return binding.ever(view -> view.isOn("producer.allow-non-transactional"))
          ? Output.Mode.UNKNOWN
          : Output.Mode.TRANSACTIONAL;
    } else if (binding.always(view -> view.isOn(Output.SYNC))) {
      return Output.Mode.SYNCHRONOUS;
    }
    boolean buffered =
        (producer.isComplete() || isPlainInSources(binding))
            && binding.always(Outputs::forgetsFailures)
            && LATE_HANDLERS.stream().noneMatch(binders.code()::mentions);
    return buffered ? Output.Mode.BUFFERED : Output.Mode.UNKNOWN;
  }

  /** The sources configure the binder, and only properties from outside could say otherwise. */
  private boolean isPlainInSources(Binding binding) {
    return binders.isDecidedByProperties()
        && !binding.name().isEmpty()
        && binding.always(view -> view.binder().find(BindingView.PREFIX).isEmpty());
  }

  private static boolean forgetsFailures(BindingView view) {
    Optional<SpringProperty> sync = view.kafka(Output.SYNC);
    return (sync.isEmpty() || BindingView.is(sync, "false"))
        && !BindingView.is(view.common("producer.error-channel-enabled"), "true")
        && view.common("error-handler-definition")
            .filter(own -> own.key().contains(view.name()))
            .isEmpty()
        && view.kafka("producer.record-metadata-channel").isEmpty();
  }

  /** Records the name of a binding that code sends to, which may be an input. */
  void noteBridgeTarget(String name) {
    clients.addBridgeTarget(name);
  }

  /** Models a send by the application's code, and returns its result. */
  AbstractValue send(Binding binding, Invocation call) {
    Output output = of(binding, call.site());
    Value topic =
        call.arguments().stream()
            .skip(1)
            .filter(any -> binding.always(view -> view.isOn("producer.use-topic-header")))
            .flatMap(message -> TopicLabels.of(message, call.state()).stream())
            .findFirst()
            .orElseGet(output::topic);
    Operation.Template rules =
        new Operation.Template(
            output.mode() == Output.Mode.BUFFERED, false, CloudStreamWording.ofSends(output));
    TracedStep step =
        facts.trace().add(new Operation.Send(topic, output.producer(), Optional.of(rules)), call);
    AbstractValue result = call.derivedResult().withSources(Set.of(step.id()));
    if (output.mode() == Output.Mode.BUFFERED) {
      Explanation words = CloudStreamWording.trustedResult(output);
      facts.see(new BufferingSend(call.site(), call.frame(), output.topic(), words));
    } else {
      facts.trace().await(result, call);
    }
    if (output.mode() == Output.Mode.SYNCHRONOUS) {
      dependsOn(output, call.site(), call.site(), DeliveryDependency.Kind.CONFIRMATION);
    }
    facts.flows().running().ifPresent(flow -> flow.note(ListenerFlows.ofSend(call)));
    placement.add(output, topic, call.site(), call.frame());
    return result;
  }

  /** Models the send of what a listener returns, which the binder makes before it commits. */
  void sendResult(Binding binding, Site listener, Frame frame) {
    Output output = of(binding, listener);
    Value topic =
        binders.code().mentions("sendto.destination") ? Value.unknown(listener) : output.topic();
    if (output.mode() == Output.Mode.BUFFERED && Transactions.around(frame).kafka().isEmpty()) {
      facts.addHazard(
          new DeliveryHazard.BufferedSend(
              listener,
              topic,
              Optional.of(listener),
              List.of(),
              CloudStreamWording.bufferedResult(output)));
    }
    if (output.mode() == Output.Mode.SYNCHRONOUS) {
      dependsOn(output, listener, listener, DeliveryDependency.Kind.CONSUMED_INPUT);
    }
    placement.add(output, topic, listener, frame);
  }

  /** The same for a listener whose code is not seen. */
  void sendUnseenResult(Binding binding, Frame.EnclosingScope scope) {
    Site site = binding.site().orElseThrow();
    Output output = of(binding, site);
    Action.Send send = new Action.Send(site, output.topic(), false, List.of());
    if (scope instanceof ScopeFact transaction && placement.mayJoin(output, transaction)) {
      transaction.add(send);
    } else {
      sendAlone(binding, site);
    }
  }

  private void dependsOn(Output output, Site send, Site step, DeliveryDependency.Kind kind) {
    facts.see(
        new DeliveryDependency(send, output.producer().map(ClientFact::creation), step, kind));
  }

  /** Shows an output in a flow whose code does not learn how the send ends. */
  void show(Binding binding, Site site, FlowFact flow) {
    Output output = of(binding, site);
    Optional<Claim> claim =
        SendPlacement.alone(output, site).filter(known -> output.mode() == Output.Mode.BUFFERED);
    flow.writes(site, output.topic(), output.producer(), claim);
  }

  /** Adds the output of a supplier, or of code that is not seen. */
  void sendAlone(Binding binding, Site site) {
    Output output = of(binding, site);
    Action.Send send = new Action.Send(site, output.topic(), false, List.of());
    if (output.mode() == Output.Mode.TRANSACTIONAL) {
      placement.ownTransaction(output, send);
    } else if (output.isPlain()) {
      facts.addPlainSend(send);
    }
    if (output.mode() == Output.Mode.SYNCHRONOUS) {
      binding
          .any(view -> view.kafka(Output.SYNC))
          .ifPresent(
              sync -> dependsOn(output, site, sync.site(), DeliveryDependency.Kind.CONFIRMATION));
    }
  }

  /** Adds the outputs that only properties show, such as those of Kotlin code. */
  void addUnseenSenders() {
    if (binders.hasOnlyStreamsBinder()) {
      return;
    }
    List<SourceFile> bridges = binders.code().inOtherLanguages("StreamBridge");
    for (String name : binders.configuredBindings()) {
      binders
          .binding(name)
          .filter(binding -> !clients.isUsed(name) && isOutput(binding))
          .filter(binding -> !bridges.isEmpty() || binding.always(Outputs::writesInTransactions))
          .ifPresent(binding -> binding.site().ifPresent(site -> sendAlone(binding, site)));
    }
    // The binder creates its transactional producer at startup, whoever uses it.
    binders
        .binding("")
        .flatMap(binding ->
            bridges.isEmpty()
                ? binding.where(view -> view.transactionIdPrefix().isPresent())
                : Optional.of(binding))
        .filter(binding -> outputs.isEmpty() && !isBinderUnused())
        .ifPresent(
            binding -> binders.firstSite().ifPresent(site -> clients.producer(binding, site)));
  }

  /** Only a binding starts the binder. Settings without any Kafka code may serve code elsewhere. */
  private boolean isBinderUnused() {
    return !clients.readsAny()
        && binders.configuredBindings().isEmpty()
        && !binders.code().mentions("springframework.cloud.stream")
        && binders.code().mentions("springframework.kafka");
  }

  /** Its readers need {@code read_committed}, even if the send computes the binding's name. */
  private static boolean writesInTransactions(BindingView view) {
    return view.transactionIdPrefix().isPresent()
        && (view.name().contains("-out-")
            || !view.application().under(view.commonKey("producer")).isEmpty());
  }

  private static boolean isOutput(Binding binding) {
    return !binding.name().contains("-in-") && !binding.name().equals("input");
  }
}
