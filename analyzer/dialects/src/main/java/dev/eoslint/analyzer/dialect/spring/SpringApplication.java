package dev.eoslint.analyzer.dialect.spring;

import dev.eoslint.analyzer.dialect.inject.Execution;
import dev.eoslint.analyzer.dialect.inject.ListenerCalls;
import dev.eoslint.analyzer.dialect.spi.DialectSession;
import dev.eoslint.analyzer.dialect.spi.ModuleContext;
import dev.eoslint.analyzer.dialect.spring.bean.BeanType;
import dev.eoslint.analyzer.dialect.spring.bean.BoundSettings;
import dev.eoslint.analyzer.dialect.spring.bean.ConfigLookups;
import dev.eoslint.analyzer.dialect.spring.bean.NamedBeans;
import dev.eoslint.analyzer.dialect.spring.bean.PostProcessors;
import dev.eoslint.analyzer.dialect.spring.bean.SelfStartingBeans;
import dev.eoslint.analyzer.dialect.spring.bean.SpringBeans;
import dev.eoslint.analyzer.dialect.spring.bean.SpringTypes;
import dev.eoslint.analyzer.dialect.spring.boot.IgnoredProperties;
import dev.eoslint.analyzer.dialect.spring.boot.NeededProperties;
import dev.eoslint.analyzer.dialect.spring.delivery.BoundFactories;
import dev.eoslint.analyzer.dialect.spring.delivery.DeadLetterTemplates;
import dev.eoslint.analyzer.dialect.spring.delivery.Deliveries;
import dev.eoslint.analyzer.dialect.spring.factory.AutoConfiguration;
import dev.eoslint.analyzer.dialect.spring.factory.Coexistence;
import dev.eoslint.analyzer.dialect.spring.factory.ConfiguredClients;
import dev.eoslint.analyzer.dialect.spring.factory.KafkaStarter;
import dev.eoslint.analyzer.dialect.spring.factory.PrefixSemantics;
import dev.eoslint.analyzer.dialect.spring.factory.ProducerFactories;
import dev.eoslint.analyzer.dialect.spring.factory.Serializers;
import dev.eoslint.analyzer.dialect.spring.factory.ShortLivedFactories;
import dev.eoslint.analyzer.dialect.spring.factory.StreamsConfigurers;
import dev.eoslint.analyzer.dialect.spring.factory.TransactionRequirements;
import dev.eoslint.analyzer.dialect.spring.factory.UnappliedChanges;
import dev.eoslint.analyzer.dialect.spring.listener.ContainersInCode;
import dev.eoslint.analyzer.dialect.spring.listener.SpringListeners;
import dev.eoslint.analyzer.engine.interpreter.Interpreter;
import dev.eoslint.analyzer.engine.spi.FrameworkModel;
import dev.eoslint.analyzer.engine.spi.LibrarySemantics;
import dev.eoslint.analyzer.project.AnalysisUnit;
import dev.eoslint.analyzer.source.SourceFile;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** The Spring side of one application: its beans, what Boot adds, its listeners. */
final class SpringApplication implements DialectSession {

  private final ModuleContext module;
  private final SpringBeans beans;
  private final Databases databases;
  private final KafkaManagers managers;
  private final ManagerUsers managerUsers;
  private final EventSemantics events;
  private final ProducerFactories producers;
  private final AutoConfiguration boot;
  private final Serializers serializers;
  private final Deliveries deliveries;
  private final ListenerCalls calls;
  private final SpringListeners listeners;
  private final ContainersInCode containers;
  private final TransactionRequirements requirements;
  private Predicate<MethodSymbol> isFollowed = method -> false;

  SpringApplication(ModuleContext module) {
    this.module = module;
    this.beans = new SpringBeans(module);
    this.managers = new KafkaManagers(beans, module);
    this.managerUsers = new ManagerUsers(module, beans, managers);
    this.databases = new Databases(beans, module.facts());
    this.producers = new ProducerFactories(module.facts());
    this.boot = new AutoConfiguration(beans, module.configurations(), producers, module.facts());
    this.serializers = new Serializers(module, beans);
    this.deliveries =
        new Deliveries(
            module,
            beans,
            boot.beanFactory(),
            new DeadLetterTemplates(module, beans, boot, producers, serializers));
    this.requirements = new TransactionRequirements(module, beans, producers);
    this.containers = new ContainersInCode(module, beans, boot, producers);

    this.events = new EventSemantics(beans, module.facts());
    this.calls = new ListenerCalls(module.facts());
    this.listeners = new SpringListeners(module, beans, boot, producers, deliveries, calls);
  }

  @Override
  public List<LibrarySemantics> semantics() {
    return List.of(
        requirements,
        serializers,
        managerUsers,
        new PrefixSemantics(producers, module.facts()),
        new ShortLivedFactories(producers, module.facts()),
        deliveries.semantics(),
        new BoundFactories(beans, boot, producers, module.facts()),
        containers,
        new SpringKafkaSemantics(module, beans, producers, serializers),
        new ConfigLookups(module.configurations()),
        new NamedBeans(boot.beanFactory()),
        events,
        new Synchronizations(),
        databases);
  }

  @Override
  public boolean starts(SourceFile shared) {
    return new SelfStartingBeans(module, beans).areIn(shared);
  }

  @Override
  public List<FrameworkModel> frameworks() {
    return List.of(
        calls,
        events,
        new Coexistence(beans, module),
        new SpringFrameworkModel(
            beans, boot.beanFactory(), new BoundSettings(beans, module.configurations())),
        new MethodProxies(managers, databases, new Transactionals(module), module.facts()));
  }

  @Override
  public void runEntryPoints(Interpreter interpreter) {
    // The listeners of a shared library run in each application, with its configuration.
    if (module.unit().kind() == AnalysisUnit.Kind.APPLICATION) {
      createProducerFactory(interpreter);
      StreamsConfigurers.run(beans, boot.beanFactory(), module.facts(), interpreter.engine());
      listeners.run(interpreter);
    }
  }

  /**
   * A bean method that several classes inherit has given an injection point only what they share.
   */
  @Override
  public void runUnreached(
      Interpreter interpreter, Predicate<SourceFile> own, Predicate<MethodSymbol> claimed) {
    isFollowed =
        method -> interpreter.enteredMethods().contains(method) || !interpreter.mayRun(method);
    if (module.unit().kind() == AnalysisUnit.Kind.APPLICATION) {
      containers.addUnseen(interpreter.engine());
    }
    for (SpringBeans.Bean bean :
        beans.ofType(SpringTypes.declaredAs(SpringTypes.PRODUCER_FACTORY))) {
      List<TypeSymbol> heirs = beans.heirsOf(bean.method().owner());
      if (heirs.size() > 1 && interpreter.enteredMethods().contains(bean.method())) {
        for (TypeSymbol heir : heirs) {
          module.facts().startExecution(Optional.empty());
          interpreter.runRoot(heir, bean.method(), List.of());
        }
      }
    }
  }

  /** Boot applies customizers and creates its manager even if no bean injects the factory. */
  private void createProducerFactory(Interpreter interpreter) {
    module.facts().startExecution(Optional.empty());
    beans.typesMentioning(AutoConfiguration.PRODUCER_CUSTOMIZER).stream()
        .findFirst()
        .ifPresent(type -> boot.producerFactory(Execution.start(type, interpreter.engine())));
    if (boot.definesManager() && !beans.mayExcludeBoot()) {
      SpringBeans.unique(beans.candidates(BeanType.raw(SpringTypes.PRODUCER_FACTORY)))
          .ifPresent(bean -> {
            Execution at = Execution.start(bean.method().owner(), interpreter.engine());
            producers.of(boot.producerFactory(at), at).ifPresent(requirements::addBootManager);
          });
    }
  }

  @Override
  public void finish() {
    deliveries.finish();
    containers.finish();
    new UnappliedChanges(module).withdrawSafeValues();
    IgnoredProperties ignored = new IgnoredProperties(module);
    new ConfiguredClients(module, beans, ignored).add(boot.producer());
    new NeededProperties(module).report();
    producers.settle(module);
    producers.all().forEach(ignored::addTo);
    listeners.consumers().forEach(ignored::addTo);
    requirements.finish(isFollowed);
    managerUsers.report();
    beans.xml().gaps().forEach(module.facts()::addGap);
    new PostProcessors(beans).addGaps(module.facts().flows().all());
    new KafkaStarter(module, beans).check(boot);
    module.facts().flows().all().forEach(flow -> flow.note(boot.beanFactory().assumptions()));
  }
}
