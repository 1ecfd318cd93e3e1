package dev.eoslint.analyzer.dialect.micronaut;

import dev.eoslint.analyzer.dialect.inject.Execution;
import dev.eoslint.analyzer.dialect.inject.Guards;
import dev.eoslint.analyzer.dialect.inject.Handlers;
import dev.eoslint.analyzer.dialect.inject.SingletonBeans;
import dev.eoslint.analyzer.dialect.kafka.KafkaClientSemantics;
import dev.eoslint.analyzer.dialect.kafka.api.KafkaTypes;
import dev.eoslint.analyzer.dialect.spi.ModuleContext;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.spi.ThirdPartySemantics;
import dev.eoslint.analyzer.facts.Actions;
import dev.eoslint.analyzer.facts.ClientFact;
import dev.eoslint.analyzer.facts.FactCollector;
import dev.eoslint.analyzer.facts.Operation;
import dev.eoslint.analyzer.facts.ScopeFact;
import dev.eoslint.analyzer.facts.TracedStep;
import dev.eoslint.analyzer.facts.Transactions;
import dev.eoslint.analyzer.ir.Annotation;
import dev.eoslint.analyzer.ir.Variable;
import dev.eoslint.analyzer.model.Action;
import dev.eoslint.analyzer.model.ConcurrentTransaction;
import dev.eoslint.analyzer.model.Copies;
import dev.eoslint.analyzer.model.DeliveryHazard;
import dev.eoslint.analyzer.model.Explanation;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.Value;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The calls of {@code @KafkaClient} interfaces, and acknowledgments.
 *
 * <p>Source: {@code KafkaClientIntroductionAdvice}. Each method has a producer of its own. With a
 * transactional id, each call is one transaction, and no lock keeps two calls apart.
 */
final class ClientSemantics implements ThirdPartySemantics {

  private final Producers producers;
  private final ClientSettings settings;
  private final FactCollector facts;
  private final boolean modelled;
  private final Map<MethodSymbol, Site> severalThreads = new HashMap<>();
  private final Map<ClientFact, MethodSymbol> firstCalled = new HashMap<>();

  ClientSemantics(Producers producers, ClientSettings settings, ModuleContext module) {
    this.producers = producers;
    this.settings = settings;
    this.facts = module.facts();
    this.modelled = !MicronautVersion.isNewerThanModel(module);
  }

  /** Says that {@code threads} makes several threads call {@code listener}. */
  void runsOnSeveralThreads(MethodSymbol listener, Site threads) {
    severalThreads.put(listener, threads);
  }

  @Override
  public boolean knowsType(String qualifiedName) {
    return MicronautTypes.isKnown(qualifiedName);
  }

  @Override
  public boolean provides(TypeSymbol type) {
    return Members.of(MicronautTypes.CLIENT, type.declaration().annotations(), type).isPresent();
  }

  @Override
  public Optional<AbstractValue> call(Invocation call) {
    if (call.method().equals("ack") && MicronautTypes.ACKNOWLEDGEMENTS.contains(call.typeName())) {
      facts.trace().add(Operation.Basic.ACKNOWLEDGE, call);
      return Optional.of(AbstractValue.opaque());
    }
    return call.type()
        .flatMap(JavaType::symbol)
        .filter(this::provides)
        .flatMap(type ->
            type.methods(call.method(), call.arguments().size()).stream()
                .filter(method -> method.declaration().body().isEmpty())
                .findFirst()
                .map(method -> send(method, type, call)));
  }

  private AbstractValue send(MethodSymbol method, TypeSymbol type, Invocation call) {
    Members client = Members.of(MicronautTypes.CLIENT, method, type).orElseThrow();
    Producers.Described producer = producers.ofClient(client, type, Execution.of(call));
    Action.Send send =
        new Action.Send(call.site(), topic(method, type, call), false, call.frame().path());
    Frame frame = call.frame();
    if (producer.transactional()) {
      frame = frame.inScope(transaction(send, producer.fact(), call.frame()));
      if (modelled) {
        noteSecondProducer(method, producer.fact());
      } else {
        facts.addGap(MicronautVersion.gap(client.site()));
      }
      if (modelled && isSingleton(type)) {
        noteConcurrency(producer.fact(), call);
      }
    } else {
      facts.addPlainSend(send);
      noteUnusedId(send, producer.fact());
    }
    boolean complete = producer.fact().isComplete();
    Operation.Template rules = new Operation.Template(complete, false, MicronautWording.GENERAL);
    TracedStep step =
        facts
            .trace()
            .add(
                new Operation.Send(send.topic(), Optional.of(producer.fact()), Optional.of(rules)),
                call.site(),
                call.arguments(),
                call.state(),
                frame);
    JavaType result = method.returnType();
    AbstractValue answer = call.derivedResult(result).withSources(Set.of(step.id()));
    if (!MicronautTypes.isFuture(result) && !MicronautTypes.isReactive(result)) {
      facts.trace().await(answer, call);
    }
    return answer;
  }

  private Value topic(MethodSymbol method, TypeSymbol type, Invocation call) {
    List<Variable> parameters = method.declaration().parameters();
    for (int index = 0; index < parameters.size(); index++) {
      Variable parameter = parameters.get(index);
      if (Members.of(MicronautTypes.TOPIC, parameter.annotations(), method.owner()).isPresent()
          || method.owner().resolve(parameter.type()).is(KafkaTypes.PRODUCER_RECORD)) {
        return KafkaClientSemantics.topicOf(call.argumentOrOpaque(index), call.state());
      }
    }
    return Members.of(MicronautTypes.TOPIC, method, type)
        .flatMap(topic -> topic.elements("value").findFirst())
        .map(topic -> Members.Text.of(topic, Execution.of(call)).in(settings.environment()))
        .orElseGet(Value::unknown);
  }

  private ScopeFact transaction(Action.Send send, ClientFact producer, Frame frame) {
    ScopeFact transaction = facts.addLibraryScope(send.site(), frame.path(), Optional.of(producer));
    transaction.add(Actions.withPath(send, List.of()));

    // A report of a failure is meant to commit on its own.
    if (!frame.handlesException()) {
      facts.processing(frame).ifPresent(pipeline -> pipeline.addOwnTransaction(transaction));
      Transactions.around(frame)
          .kafka()
          .forEach(outer ->
              facts.addHazard(
                  new DeliveryHazard.StraySend(
                      send.site(),
                      send.topic(),
                      DeliveryHazard.StraySend.Reason.NESTED_TRANSACTION,
                      outer.begin(),
                      send.path(),
                      Explanation.ofFix(MicronautWording.RETURN_OUTPUT))));
    }
    return transaction;
  }

  private void noteSecondProducer(MethodSymbol method, ClientFact producer) {
    MethodSymbol first = firstCalled.computeIfAbsent(producer, any -> method);
    if (!first.equals(method)
        && producer.identities().stream().allMatch(id -> id.value().isConstantInProcess())) {
      producer.setCopies(
          new Copies.Several(
              method.declaration().nameSite(),
              "each method of a @KafkaClient has a producer of its own"));
    }
  }

  private static boolean isSingleton(TypeSymbol client) {
    List<Annotation> annotations = client.declaration().annotations();
    return !SingletonBeans.hasOtherScope(annotations)
        && annotations.stream().noneMatch(each -> each.simpleName().equals("ThreadLocal"));
  }

  private void noteConcurrency(ClientFact producer, Invocation call) {
    Frame frame = call.frame();
    if (frame.detachments() > 0
        || frame.isStartup()
        || frame.entered().isEmpty()
        || isLocked(call)) {
      return;
    }
    MethodSymbol entry = frame.entered().get(0);
    Optional.ofNullable(severalThreads.get(entry))
        .map(threads -> ConcurrentTransaction.Threads.LISTENERS)
        .or(() -> Handlers.threads(entry))
        .ifPresent(threads ->
            facts.see(
                new ConcurrentTransaction(
                    call.site(),
                    threads,
                    severalThreads.getOrDefault(entry, entry.declaration().nameSite()),
                    Optional.of(producer.creation()),
                    frame.path(),
                    Explanation.ofFix("Call the client under a lock."))));
  }

  private static boolean isLocked(Invocation call) {
    return !call.frame().locks().isEmpty() || Guards.canKeepOut(call.frame().entered());
  }

  private void noteUnusedId(Action.Send send, ClientFact producer) {
    producer.identities().stream()
        .findFirst()
        .ifPresent(id ->
            facts.addHazard(
                new DeliveryHazard.StraySend(
                    send.site(),
                    send.topic(),
                    DeliveryHazard.StraySend.Reason.OTHER_THREAD,
                    id.site(),
                    send.path(),
                    Explanation.of(
                        Explanation.SEND
                            + " uses a producer with a transactional.id, but no transaction is begun.",
                        "Micronaut begins transactions only if @KafkaClient has a transactionalId, so the send throws.",
                        "Move the id to the transactionalId of @KafkaClient and call the client under a lock."))));
  }
}
