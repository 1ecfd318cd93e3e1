package dev.eoslint.analyzer.dialect.spring.factory;

import dev.eoslint.analyzer.config.spring.SpringEnvironment;
import dev.eoslint.analyzer.config.spring.SpringProperties;
import dev.eoslint.analyzer.config.spring.SpringProperty;
import dev.eoslint.analyzer.dialect.inject.Execution;
import dev.eoslint.analyzer.dialect.spi.ModuleContext;
import dev.eoslint.analyzer.dialect.spring.bean.Activation;
import dev.eoslint.analyzer.dialect.spring.bean.SpringBeans;
import dev.eoslint.analyzer.dialect.spring.bean.SpringTypes;
import dev.eoslint.analyzer.dialect.spring.boot.BootSettings;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.spi.CallObserver;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.facts.ClientFact;
import dev.eoslint.analyzer.facts.ContainerFacts;
import dev.eoslint.analyzer.facts.FactCollector;
import dev.eoslint.analyzer.facts.PipelineFact;
import dev.eoslint.analyzer.facts.Transactions;
import dev.eoslint.analyzer.ir.Annotation;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.model.Copies;
import dev.eoslint.analyzer.model.DeliveryHazard;
import dev.eoslint.analyzer.model.Explanation;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Finds what Spring rejects because a producer factory is transactional, or is not.
 *
 * <p>Source: {@code KafkaTemplate.getTheProducer}, {@code KafkaTemplate.executeInTransaction} and
 * the constructor of {@code KafkaTransactionManager}.
 */
public final class TransactionRequirements implements CallObserver {

  private static final Set<String> RUNNERS =
      Set.of(
          "org.springframework.boot.CommandLineRunner",
          "org.springframework.boot.ApplicationRunner");

  private static final List<String> HARMLESS =
      List.of(
          "org.springframework.kafka.",
          "org.springframework.data.",
          "org.slf4j.",
          "java.util.Objects",
          "java.util.Map",
          "java.util.HashMap");

  private final ModuleContext module;
  private final SpringBeans beans;
  private final TemplateGuards guards;
  private final Doubts doubts;
  private final ProducerFactories factories;
  private final List<Use> sends = new ArrayList<>();
  private final List<Use> transactions = new ArrayList<>();
  private Optional<ClientFact> ofBootManager = Optional.empty();

  private record Use(
      ClientFact factory, Site site, Frame frame, String operation, boolean wrapped) {}

  /**
   * A listener or entry point that opens no transaction.
   *
   * @param containerFix for a listener, how its container gets a transaction manager
   */
  private record Caller(Site site, Optional<String> containerFix) {}

  public TransactionRequirements(
      ModuleContext module, SpringBeans beans, ProducerFactories factories) {
    this.module = module;
    this.beans = beans;
    this.doubts = new Doubts(module.project(), beans);
    this.guards = new TemplateGuards(beans);
    this.factories = factories;
  }

  @Override
  public void observe(Invocation call) {
    noteHandedOn(call);
    if (call.creates(SpringTypes.MANAGER)) {
      use(call.argument(0), call, "KafkaTransactionManager").ifPresent(transactions::add);
    } else if (call.creates(SpringTypes.TEMPLATE)
        && call.arguments().stream().skip(1).anyMatch(argument -> argument.text().isEmpty())) {
      // A map of overrides makes a copy of the factory, perhaps with an id.
      factories.addUnattributedPrefix();
    } else if (SpringTypes.isTemplate(call.typeName())) {
      switch (call.method()) {
        case "executeInTransaction" ->
            use(call.receiver(), call, "executeInTransaction()").ifPresent(transactions::add);
        case "send", "sendDefault" -> use(call.receiver(), call, "send()").ifPresent(sends::add);
        default -> {}
      }
    }
  }

  /** The calls of Spring Kafka, the JDK and a logger leave a factory as it is. */
  private void noteHandedOn(Invocation call) {
    if (!call.arguments().isEmpty() && HARMLESS.stream().noneMatch(call.typeName()::startsWith)) {
      call.arguments().stream()
          .filter(argument ->
              Execution.of(call).attribute(argument, SpringTypes.FACTORY_ATTRIBUTE).isEmpty())
          .flatMap(argument -> factories.of(argument, Execution.of(call)).stream())
          .forEach(factory -> factories.usage(factory).markHandedOn());
    }
  }

  private Optional<Use> use(Optional<AbstractValue> holder, Invocation call, String operation) {
    return holder
        .filter(value -> !mayServeAnotherApplication(call.frame()))
        .flatMap(value -> factories.of(value, Execution.of(call)))
        .map(factory ->
            new Use(
                factory,
                call.site(),
                call.frame(),
                operation,
                module.facts().trace().isWrapped(call.site(), call.frame())));
  }

  /** A method of a shared class that neither this application nor Spring calls. */
  private boolean mayServeAnotherApplication(Frame frame) {
    return frame.entered().stream()
        .limit(1)
        .filter(root ->
            root.declaration().annotations().stream()
                .map(Annotation::simpleName)
                .allMatch("Override"::equals))
        .map(root -> module.modules().owning(root.owner().file().path()))
        .anyMatch(owner -> !module.unit().members().contains(owner));
  }

  private static boolean isConditional(ClientFact factory) {
    return factory.copies() instanceof Copies.Unclear;
  }

  /** Records that Boot builds its transaction manager on a factory of the application. */
  public void addBootManager(ClientFact factory) {
    ofBootManager = Optional.of(factory).filter(known -> !isConditional(known));
  }

  /**
   * Adds the hazards, once the prefixes of all factories are settled.
   *
   * @param isFollowed whether a method has run, or is known never to run
   */
  public void finish(Predicate<MethodSymbol> isFollowed) {
    Function<ClientFact, Optional<String>> doubt =
        factory -> doubts.aboutPrefix(factory, factories.usage(factory), isFollowed);
    FactCollector facts = module.facts();
    sends.stream()
        .filter(this::isRejected)
        .flatMap(send -> withoutTransaction(send).stream())
        .forEach(facts::addHazard);
    Map<Site, DeliveryHazard.FactoryWithoutPrefix> firstByFactory = new LinkedHashMap<>();
    ofBootManager
        .filter(factories::isNonTransactional)
        .flatMap(factory -> ofBootManager(factory, doubt.apply(factory)))
        .ifPresent(hazard -> firstByFactory.put(hazard.site(), hazard));
    for (Use use : transactions) {
      Optional<String> profile = factories.productionWithoutPrefix(use.factory());
      if ((factories.isNonTransactional(use.factory()) || profile.isPresent())
          && !isOptional(use)
          && !isConditional(use.factory())
          && !guards.mayDecideOn(use.frame(), "isTransactional", "transactionCapable")) {
        // A use without doubt takes the place of an earlier one with doubt.
        firstByFactory.merge(
            use.factory().creation(),
            withoutPrefix(
                use,
                profile,
                doubts
                    .aboutTemplate(use.frame())
                    .or(() -> aboutConditions(use))
                    .or(() -> doubt.apply(use.factory()))),
            (first, next) -> first.doubt().isPresent() && next.doubt().isEmpty() ? next : first);
      }
    }
    firstByFactory.values().forEach(facts::addHazard);
  }

  /** What switches a bean on may well set the prefix too. */
  private Optional<String> aboutConditions(Use use) {
    return Optional.of("This assumes that the bean is switched on without a prefix.")
        .filter(any -> beans.activation().of(use.frame()) != Activation.Runs.YES);
  }

  /**
   * A condition is a mode if it configures a bean, or if its method can also send without a
   * transaction.
   */
  private boolean isOptional(Use transaction) {
    List<Site> conditions = transaction.frame().conditions();
    if (transaction.frame().isStartup()
        || ProducerFactories.beanAround(transaction.frame()).isPresent()) {
      return !conditions.isEmpty();
    }
    return sends.stream()
        .filter(send ->
            send.factory().isSameClient(transaction.factory())
                && Transactions.around(send.frame()).kafka().isEmpty())
        .flatMap(send -> send.frame().entered().stream())
        .anyMatch(method -> conditions.stream().anyMatch(method.declaration().site()::contains));
  }

  private Optional<DeliveryHazard.FactoryWithoutPrefix> ofBootManager(
      ClientFact factory, Optional<String> doubt) {
    boolean enabled =
        beans.mentions("SpringBootApplication", "EnableAutoConfiguration")
            || module.dependencies().version("org.springframework.boot:spring-boot").isPresent();
    boolean excluded =
        views()
            .flatMap(view -> view.under("spring.autoconfigure").stream())
            .anyMatch(property -> property.value().display().contains("Kafka"));
    return property(BootSettings.PREFIX)
        .filter(prefix -> enabled && !excluded && beans.named("kafkaTransactionManager").isEmpty())
        .filter(prefix -> !prefix.value().display().equals("false"))
        // A profile that sets the prefix may be that of another application in the module.
        .filter(prefix ->
            beans.applications().all().size() < 2
                || views().allMatch(view -> view.find(BootSettings.PREFIX).isPresent()))
        .map(prefix ->
            new DeliveryHazard.FactoryWithoutPrefix(
                /* site= */ factory.creation(),
                "Spring Boot's KafkaTransactionManager",
                /* configuration= */ prefix.site(),
                /* overridable= */ false,
                "Pass %s to setTransactionIdPrefix(): Spring Boot applies it only to its own factory."
                    .formatted(BootSettings.PREFIX),
                doubt));
  }

  private DeliveryHazard.FactoryWithoutPrefix withoutPrefix(
      Use use, Optional<String> profile, Optional<String> doubt) {
    Site configuration = use.factory().creation();
    boolean fromProperties = !configuration.isInCode() || profile.isPresent();
    String action =
        fromProperties
            ? "Set "
                + BootSettings.PREFIX
                + profile.map(" in the profile '%s'"::formatted).orElse("")
                + " to"
            : "Call setTransactionIdPrefix() on the factory with";
    return new DeliveryHazard.FactoryWithoutPrefix(
        use.site(),
        use.operation() + profile.map(" in the profile '%s'"::formatted).orElse(""),
        configuration,
        fromProperties,
        "%s %s. All sends of the factory then need a transaction."
            .formatted(action, ListenerIds.of(module, Set.of()).prefixToAdvise()),
        doubt);
  }

  private boolean isRejected(Use send) {
    SpringEnvironment environment = module.configurations().springEnvironment();
    Frame frame = send.frame();
    return frame.detachments() == 0
        && !frame.isStartup()
        && Transactions.around(frame).isNone()
        && factories.isTransactional(send.factory())
        && (environment.complete() || environment.isLaunched())
        && views()
            .flatMap(view -> view.find("spring.kafka.template.allow-non-transactional").stream())
            .allMatch(allowed -> allowed.value().text().equals(Optional.of("false")))
        && !guards.allowNonTransactional()
        && !guards.mayDecideOn(
            frame,
            "isTransactional",
            "transactionCapable",
            "inTransaction",
            "isActualTransactionActive")
        && !beans.mentions("TransactionInterceptor", "DefaultTransactionDefinition")
        && frame.entered().stream().noneMatch(TransactionRequirements::mayOpenTransaction);
  }

  private static boolean mayOpenTransaction(MethodSymbol method) {
    return method
        .find(Expression.Call.class)
        .anyMatch(call -> call.name().equals("getTransaction") && call.arguments().size() == 1);
  }

  private Optional<DeliveryHazard> withoutTransaction(Use send) {

    Optional<String> doubt =
        doubts
            .aboutTemplate(send.frame())
            .or(() -> doubts.aboutTransaction(send.factory(), send.frame(), send.wrapped()))
            .or(() ->
                Optional.of("This assumes that the conditions of the producer factory hold.")
                    .filter(any -> isConditional(send.factory())));
    return callerOf(send)
        .map(caller -> {
          Explanation advice = adviceAt(send);
          return new DeliveryHazard.SendWithoutTransaction(
              send.site(),
              caller.site(),
              advice.fix().orElseThrow(),
              send.frame().path(),
              advice,
              doubt,
              !module.configurations().springEnvironment().complete());
        });
  }

  private Optional<Caller> callerOf(Use send) {
    Optional<PipelineFact> listener = module.facts().processing(send.frame());
    if (listener.isPresent()) {
      ContainerFacts containers = module.facts().containers();
      return listener
          .get()
          .container()
          .filter(container ->
              containers.unclear().isEmpty()
                  && container.creation().filter(containers::isManaged).isEmpty())
          .map(container ->
              new Caller(
                  container.maker().orElse(listener.get().entry()), Optional.of(container.fix())));
    }
    return send.frame().entered().stream()
        .limit(1)
        .flatMap(this::entriesOf)
        .findFirst()
        .map(entry -> new Caller(entry, Optional.empty()));
  }

  /**
   * Returns one fix for all callers of a send. {@code executeInTransaction} alone would take the
   * send out of the transactions that its other callers have.
   */
  private Explanation adviceAt(Use send) {
    List<Use> uses = sends.stream().filter(use -> use.site().equals(send.site())).toList();
    List<Caller> callers =
        uses.stream().filter(this::isRejected).flatMap(use -> callerOf(use).stream()).toList();
    Optional<String> containerFix =
        callers.stream().flatMap(caller -> caller.containerFix().stream()).findFirst();
    if (callers.stream().allMatch(caller -> caller.containerFix().isPresent())) {
      return Explanation.ofFix(containerFix.orElseThrow() + ".");
    }
    boolean shared =
        containerFix.isPresent()
            || uses.stream().anyMatch(use -> !Transactions.around(use.frame()).isNone());
    String forEntry =
        shared
            ? "Send inside executeInTransaction() only if the template's inTransaction() is false: other callers of this send already have a transaction."
            : "Send inside executeInTransaction().";
    String fix =
        containerFix
            .map(ofContainer ->
                ofContainer
                    + ". For other callers, send inside executeInTransaction() if inTransaction() is false.")
            .orElse(forEntry);
    return Explanation.ofFix(fix)
        .offering(
            send.frame().method().flatMap(method -> SendCode.at(send.site(), method)).stream()
                .map(code -> shared ? code.inAnyTransaction(fix) : code.inOwnTransaction(fix))
                .toList());
  }

  /** Returns what shows that Spring itself calls {@code method}, or its direct caller. */
  private Stream<Site> entriesOf(MethodSymbol method) {
    if (method.declaration().name().equals("run")
        && method.declaration().parameters().size() == 1
        && method.owner().superTypeNames().stream().anyMatch(RUNNERS::contains)) {
      return Stream.of(method.declaration().nameSite());
    }
    List<Site> own = OuterEntryPoints.annotationsOn(method).toList();
    return own.isEmpty() ? new OuterEntryPoints(beans).calling(method) : own.stream();
  }

  private Optional<SpringProperty> property(String name) {
    return views().flatMap(view -> view.find(name).stream()).findFirst();
  }

  private Stream<SpringProperties> views() {
    return module.configurations().springEnvironment().views().stream();
  }
}
