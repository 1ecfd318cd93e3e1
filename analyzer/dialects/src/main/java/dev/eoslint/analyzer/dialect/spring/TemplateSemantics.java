package dev.eoslint.analyzer.dialect.spring;

import dev.eoslint.analyzer.config.spring.SpringEnvironment;
import dev.eoslint.analyzer.config.spring.SpringProperty;
import dev.eoslint.analyzer.dialect.effect.persistence.DatabaseTransactions;
import dev.eoslint.analyzer.dialect.inject.Execution;
import dev.eoslint.analyzer.dialect.kafka.KafkaClientSemantics;
import dev.eoslint.analyzer.dialect.kafka.offsets.OffsetTransfers;
import dev.eoslint.analyzer.dialect.spi.ModuleContext;
import dev.eoslint.analyzer.dialect.spring.bean.SpringTypes;
import dev.eoslint.analyzer.dialect.spring.delivery.RecovererOffsets;
import dev.eoslint.analyzer.dialect.spring.delivery.SpringWording;
import dev.eoslint.analyzer.dialect.spring.factory.Serializers;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.spi.Engine.Timing;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.spi.LibrarySemantics;
import dev.eoslint.analyzer.engine.state.ConfigMap;
import dev.eoslint.analyzer.engine.state.HeapObject.LibraryObject;
import dev.eoslint.analyzer.environment.Configurations;
import dev.eoslint.analyzer.facts.Actions;
import dev.eoslint.analyzer.facts.ClientFact;
import dev.eoslint.analyzer.facts.FactCollector;
import dev.eoslint.analyzer.facts.Operation;
import dev.eoslint.analyzer.facts.ScopeFact;
import dev.eoslint.analyzer.facts.TracedStep;
import dev.eoslint.analyzer.facts.Transactions;
import dev.eoslint.analyzer.kafka.KafkaVersion;
import dev.eoslint.analyzer.model.Action;
import dev.eoslint.analyzer.model.Copies;
import dev.eoslint.analyzer.model.KafkaVersions;
import dev.eoslint.analyzer.model.TransactionScope;
import dev.eoslint.analyzer.model.UnreadInput;
import dev.eoslint.analyzer.model.Value;
import dev.eoslint.analyzer.source.Deferred;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** {@code KafkaTemplate}, {@code KafkaTransactionManager} and {@code TransactionTemplate}. */
final class TemplateSemantics implements LibrarySemantics {

  private static final String MANAGER = DatabaseTransactions.MANAGER;

  private static final String DEFAULT_TOPIC = "default topic";

  private final FactCollector facts;
  private final Configurations configurations;
  private final Serializers serializers;
  private final KafkaVersions versions;

  private final Deferred<Operation.Template> rules;

  TemplateSemantics(ModuleContext module, Serializers serializers) {
    this.serializers = serializers;
    this.versions = module.versions();
    this.facts = module.facts();
    this.configurations = module.configurations();
    this.rules = new Deferred<>(() -> rulesOf(module));
  }

  private static Operation.Template rulesOf(ModuleContext module) {
    SpringEnvironment environment = module.configurations().springEnvironment();
    boolean lenient =
        !module.project().filesContaining("setAllowNonTransactional").isEmpty()
            || environment.views().stream()
                .anyMatch(
                    view -> view.find("spring.kafka.template.allow-non-transactional").isPresent());
    // Files that configure the producer would also name its prefix; imports then hold secrets.
    boolean configuredLocally =
        environment.views().stream()
            .anyMatch(view -> view.find("spring.kafka.producer.value-serializer").isPresent());
    return new Operation.Template(
        environment.complete() || configuredLocally, !lenient, SpringWording.TEMPLATE);
  }

  @Override
  public Optional<AbstractValue> call(Invocation invocation) {
    String type = invocation.typeName();
    if (SpringTypes.isTemplate(type)) {
      return Optional.of(onTemplate(invocation));
    } else if (invocation.creates(SpringTypes.CHAINED_MANAGER)) {
      return Optional.of(chainedManager(invocation));
    } else if (invocation.creates(SpringTypes.MANAGER)) {
      return Optional.of(withFactory(SpringTypes.MANAGER, invocation));
    } else if (type.equals(SpringTypes.TRANSACTION_TEMPLATE)) {
      return onTransactionTemplate(invocation);
    }
    return Optional.empty();
  }

  private AbstractValue onTemplate(Invocation invocation) {
    return switch (invocation.method()) {
      case "<init>" -> createTemplate(invocation);
      case "send", "sendDefault" -> send(invocation);
      case "setDefaultTopic" -> setDefaultTopic(invocation);
      case "executeInTransaction" -> executeInTransaction(invocation);
      case "sendOffsetsToTransaction" -> sendOffsets(invocation);
      case "execute" -> execute(invocation);

      default -> invocation.derivedResult();
    };
  }

  private AbstractValue createTemplate(Invocation invocation) {
    AbstractValue template = withFactory(SpringTypes.TEMPLATE, invocation);
    boolean overrides =
        invocation.arguments().stream()
            .skip(1)
            .flatMap(argument -> invocation.state().object(argument, ConfigMap.class).stream())
            .anyMatch(
                map -> !map.entries().isEmpty() && !map.entries().containsKey("transactional.id"));
    if (overrides) {
      factoryOf(template, invocation)
          .filter(factory -> !factory.identities().isEmpty())
          .ifPresent(factory ->
              factory.setCopies(
                  new Copies.Several(
                      invocation.site(),
                      "a 'KafkaTemplate' with its own settings copies the factory together"
                          + " with its prefix")));
    }
    return template;
  }

  /** A chain has exactly one Kafka manager, in any position, and uses its producer factory. */
  private static AbstractValue chainedManager(Invocation invocation) {
    Execution at = Execution.of(invocation);
    return withFactory(
        SpringTypes.CHAINED_MANAGER,
        invocation.arguments().stream()
            .flatMap(manager -> at.attribute(manager, SpringTypes.FACTORY_ATTRIBUTE).stream())
            .findFirst(),
        invocation);
  }

  private static AbstractValue withFactory(String type, Invocation invocation) {
    return withFactory(type, invocation.argument(0), invocation);
  }

  private static AbstractValue withFactory(
      String type, Optional<AbstractValue> producerFactory, Invocation invocation) {
    Map<String, AbstractValue> attributes = new LinkedHashMap<>();
    producerFactory.ifPresent(factory -> attributes.put(SpringTypes.FACTORY_ATTRIBUTE, factory));
    return invocation.newObject(type, attributes);
  }

  private Optional<ClientFact> factoryOf(AbstractValue holder, Invocation invocation) {
    return invocation
        .state()
        .attribute(holder, SpringTypes.FACTORY_ATTRIBUTE)
        .map(AbstractValue::references)
        .filter(ids -> ids.size() == 1)
        .flatMap(ids -> facts.client(ids.get(0)));
  }

  private AbstractValue send(Invocation invocation) {
    Action.Send send =
        new Action.Send(invocation.site(), topic(invocation), false, invocation.frame().path());
    noteUnreadSetup(invocation);
    // The unseen code that has made a template may also let it send outside a transaction.
    Optional<ClientFact> factory =
        invocation
            .receiver()
            .flatMap(receiver -> factoryOf(receiver, invocation))
            .filter(
                it -> !it.isIdentityAssumed() || !Transactions.around(invocation.frame()).isNone());
    boolean plain =
        factory.isPresent() && factory.get().identities().isEmpty() && factory.get().isComplete();
    boolean allowedOutside =
        factory.isPresent()
            && Transactions.around(invocation.frame()).isNone()
            && !rules.get().needsTransaction();
    boolean unconfigured =
        invocation
            .receiverAttribute(SpringTypes.FACTORY_ATTRIBUTE)
            .flatMap(boots -> invocation.state().attribute(boots, SpringTypes.DEFAULTS_ATTRIBUTE))
            .isPresent();
    if (plain || allowedOutside || unconfigured) {
      facts.addPlainSend(send);
    }
    if (!plain) {
      facts.addToEnclosing(send, invocation.frame());
      boolean transactional = factory.filter(known -> !known.identities().isEmpty()).isPresent();
      if (transactional) {
        sendInOwnTransaction(invocation.frame());
        factory
            .filter(known -> !known.isIdentityAssumed())
            .ifPresent(known -> sendInSynchronizedTransaction(send, known, invocation.frame()));
      }
    }
    TracedStep step =
        facts
            .trace()
            .add(
                new Operation.Send(
                    send.topic(),
                    factory,
                    Optional.of(rules.get()),
                    factory.filter(it -> failsCommit(it, invocation)).isPresent()),
                invocation);
    return invocation.derivedResult().withSources(Set.of(step.id()));
  }

  /**
   * Returns whether each failure of a send marks its transaction. Source: {@code
   * KafkaProducer.doSend}, which since 3.2 leaves that out only for a serializer or partitioner.
   */
  private boolean failsCommit(ClientFact factory, Invocation send) {
    return !factory.identities().isEmpty()
        && versions.at(send.site()).isMinorOrLater(KafkaVersion.of(3, 2))
        && factory.settings("partitioner.class").findAny().isEmpty()
        && serializers.cannotFail(factory, send);
  }

  /** Records that a send depends on the unread class that has created its template, if one has. */
  private void noteUnreadSetup(Invocation send) {
    send.receiver()
        .flatMap(template -> factoryOf(template, send))
        .filter(ClientFact::isIdentityAssumed)
        .flatMap(factory ->
            facts.seen(UnreadInput.class).stream()
                .filter(input -> input.place().equals(factory.creation()))
                .findFirst())
        .ifPresent(input -> facts.see(input.at(send.site())));
  }

  /** Only what is sent for certain in a transaction makes it one that processes records. */
  private void sendInOwnTransaction(Frame frame) {
    facts
        .ownTransaction(frame)
        .ifPresent(transaction ->
            facts.processing(frame).ifPresent(pipeline -> pipeline.addOwnTransaction(transaction)));
  }

  private void sendInSynchronizedTransaction(Action.Send send, ClientFact factory, Frame frame) {
    facts
        .synchronizedTransactions()
        .open(frame, factory)
        .ifPresent(transaction -> {
          transaction.add(Actions.withPath(send, transaction.pathFrom(frame.path())));
          facts.processing(frame).ifPresent(pipeline -> pipeline.addOwnTransaction(transaction));
        });
  }

  private AbstractValue sendOffsets(Invocation invocation) {
    if (new RecovererOffsets(facts).note(invocation)) {
      return AbstractValue.opaque();
    }
    boolean placed =
        facts.addToEnclosing(OffsetTransfers.commitThrough(invocation), invocation.frame());
    if (!placed) {
      facts.containers().addUnclear(invocation.site());
    }
    if (facts.processing(invocation.frame()).isEmpty()
        && invocation
            .frame()
            .innermost(ScopeFact.class)
            .filter(scope -> scope.kind() == TransactionScope.Kind.LISTENER_CONTAINER)
            .isEmpty()) {
      new OffsetTransfers(facts)
          .sendThrough(
              invocation.receiver().flatMap(template -> factoryOf(template, invocation)),
              invocation);
    }
    return AbstractValue.opaque();
  }

  /** The producer is given to a callback, which may send offsets with it. */
  private AbstractValue execute(Invocation invocation) {
    facts.containers().addUnclear(invocation.site());
    return invocation.derivedResult();
  }

  private static AbstractValue setDefaultTopic(Invocation invocation) {
    for (int id : invocation.receivers()) {
      invocation
          .state()
          .object(id, LibraryObject.class)
          .map(template -> template.with(DEFAULT_TOPIC, invocation.argumentOrOpaque(0)))
          .ifPresent(template -> invocation.state().update(id, template));
    }
    return AbstractValue.opaque();
  }

  private Value topic(Invocation invocation) {
    if (invocation.method().equals("sendDefault")) {
      return invocation
          .receiverAttribute(DEFAULT_TOPIC)
          .map(AbstractValue::asValue)
          .orElseGet(() ->
              Value.oneOf(
                  configurations.springEnvironment().views().stream()
                      .flatMap(view -> view.find("spring.kafka.template.default-topic").stream())
                      .map(SpringProperty::value)
                      .toList()));
    }
    return KafkaClientSemantics.topicOf(invocation.argumentOrOpaque(0), invocation.state());
  }

  private AbstractValue executeInTransaction(Invocation invocation) {
    ScopeFact scope =
        new ScopeFact(
            invocation.site(),
            TransactionScope.Kind.EXECUTE_IN_TRANSACTION,
            invocation.frame().path(),
            invocation.receiver().flatMap(receiver -> factoryOf(receiver, invocation)));
    facts.addScope(scope);
    return runIn(scope, invocation, invocation.receiver().stream().toList());
  }

  private static AbstractValue runIn(
      ScopeFact scope, Invocation invocation, List<AbstractValue> arguments) {
    return invocation
        .argument(0)
        .map(closure ->
            invocation
                .engine()
                .run(
                    closure,
                    arguments,
                    invocation.state(),
                    invocation.frame().inScope(scope),
                    Timing.IN_PLACE))
        .orElseGet(AbstractValue::opaque);
  }

  private Optional<AbstractValue> onTransactionTemplate(Invocation invocation) {
    if (invocation.method().equals("<init>")) {
      Map<String, AbstractValue> attributes = new LinkedHashMap<>();
      invocation.argument(0).ifPresent(manager -> attributes.put(MANAGER, manager));
      return Optional.of(invocation.newObject(SpringTypes.TRANSACTION_TEMPLATE, attributes));
    } else if (!invocation.method().startsWith("execute") || !hasKafkaManager(invocation)) {
      return Optional.empty();
    }
    ScopeFact scope =
        new ScopeFact(
            invocation.site(),
            TransactionScope.Kind.TRANSACTION_TEMPLATE,
            invocation.frame().path(),
            Optional.empty());
    facts.addScope(scope);
    return Optional.of(runIn(scope, invocation, List.of(AbstractValue.opaque())));
  }

  private boolean hasKafkaManager(Invocation invocation) {
    return invocation
        .receiverAttribute(MANAGER)
        .flatMap(manager -> invocation.state().object(manager, LibraryObject.class))
        .filter(
            manager -> SpringTypes.declaredAs(SpringTypes.MANAGER).contains(manager.type().name()))
        .isPresent();
  }
}
