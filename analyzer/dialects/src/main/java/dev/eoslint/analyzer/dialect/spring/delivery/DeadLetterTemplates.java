package dev.eoslint.analyzer.dialect.spring.delivery;

import dev.eoslint.analyzer.dialect.inject.Execution;
import dev.eoslint.analyzer.dialect.spi.ModuleContext;
import dev.eoslint.analyzer.dialect.spring.bean.SpringBeans;
import dev.eoslint.analyzer.dialect.spring.bean.SpringTypes;
import dev.eoslint.analyzer.dialect.spring.boot.BootSettings;
import dev.eoslint.analyzer.dialect.spring.factory.AutoConfiguration;
import dev.eoslint.analyzer.dialect.spring.factory.ProducerFactories;
import dev.eoslint.analyzer.dialect.spring.factory.Serializers;
import dev.eoslint.analyzer.engine.spi.Engine;
import dev.eoslint.analyzer.facts.ClientFact;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.model.Framework;
import dev.eoslint.analyzer.model.Precondition;
import dev.eoslint.analyzer.model.Precondition.Answer;
import dev.eoslint.analyzer.model.Precondition.Need;
import dev.eoslint.analyzer.model.Setting;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Finds the templates with which a container could send its dead letters. */
public final class DeadLetterTemplates {
  private static final String SERVERS = "bootstrap.servers";

  private final ModuleContext module;
  private final SpringBeans beans;
  private final AutoConfiguration boot;
  private final ProducerFactories producers;
  private final Serializers serializers;
  private final Map<SpringBeans.Bean, Optional<ClientFact>> factoryByBean = new HashMap<>();

  /**
   * A template, and what is known of its fitness.
   *
   * @param qualifier the name of its bean, if its type does not single it out
   * @param ofManager whether it is no bean, but is built on the factory of the container's manager
   * @param connects whether it can send at all for this container
   * @param serializes whether it can write the records that the container reads
   */
  record Template(Optional<String> qualifier, boolean ofManager, Need connects, Need serializes) {
    private long doubts() {
      return Stream.of(connects, serializes).filter(it -> it.answer() != Answer.HOLDS).count();
    }
  }

  public DeadLetterTemplates(
      ModuleContext module,
      SpringBeans beans,
      AutoConfiguration boot,
      ProducerFactories producers,
      Serializers serializers) {
    this.module = module;
    this.beans = beans;
    this.boot = boot;
    this.producers = producers;
    this.serializers = serializers;
  }

  /**
   * Creates the application's templates, in an execution of their own, to learn their factories.
   */
  public void create(Engine engine) {
    for (SpringBeans.Bean bean : beans.ofType(Set.of(SpringTypes.TEMPLATE))) {
      if (!bean.isConditional() && bean.site().library().isEmpty() && !overridesSettings(bean)) {
        module.facts().startExecution(Optional.empty());
        Execution at = Execution.start(bean.method().owner(), engine);
        // Later executions reuse this instance. If it injects its own template, starting with the
        // bean method would leave that field unknown.
        engine.singleton(bean.method().owner(), at.state());
        factoryByBean.put(bean, producers.of(boot.beanFactory().create(bean, at), at));
      }
    }
  }

  /** Returns whether a template may be given settings, for which it copies its factory. */
  private static boolean overridesSettings(SpringBeans.Bean bean) {
    return bean.method()
        .find(Expression.Creation.class)
        .anyMatch(made ->
            made.type().simpleName().equals("KafkaTemplate") && made.arguments().size() > 1);
  }

  /** Returns the candidates for a container, those with the fewest doubts first. */
  List<Template> of(ListenerContainer container, Execution at) {
    TypeSymbol owner = container.method().owner();
    List<SpringBeans.Bean> all =
        beans.seenBy(owner).ofType(SpringTypes.declaredAs(SpringTypes.TEMPLATE));
    List<Template> templates = new ArrayList<>();
    for (SpringBeans.Bean bean : all) {
      if (bean.type().is(SpringTypes.TEMPLATE) && !bean.names().isEmpty()) {
        templates.add(
            describe(
                all.size() > 1 ? Optional.of(bean.names().get(0)) : Optional.empty(),
                /* ofManager= */ false,
                factoryByBean.getOrDefault(bean, Optional.empty()),
                container));
      }
    }
    if (all.isEmpty() && (container.configuredByBoot() || getsBootTemplate())) {
      templates.add(
          describe(
              Optional.empty(), /* ofManager= */ false, bootFactory(container, at), container));
    }
    if (container.transactional()
        && container.configuredByBoot()
        && container.ownFactory(at).isEmpty()) {
      templates.add(
          describe(Optional.empty(), /* ofManager= */ true, container.producer(), container));
    }
    templates.sort(Comparator.comparing(Template::doubts));
    return templates;
  }

  /** Returns whether Spring Boot runs, or code uses a template that it does not declare. */
  private boolean getsBootTemplate() {
    return !beans.mayExcludeBoot()
        && (beans.mentions("SpringBootApplication", "EnableAutoConfiguration", "KafkaTemplate")
            || module.dependencies().version("org.springframework.boot:spring-boot").isPresent());
  }

  /** Returns the factory of Spring Boot's template, which has settings even if no line sets any. */
  private Optional<ClientFact> bootFactory(ListenerContainer container, Execution at) {
    Optional<ClientFact> known = producers.of(boot.producerFactory(at), at);
    if (known.isPresent()
        || !beans.ofType(SpringTypes.declaredAs(SpringTypes.PRODUCER_FACTORY)).isEmpty()) {
      return known;
    }
    return Optional.of(
        new ClientFact(
            container.annotation().site(),
            Framework.SPRING_KAFKA,
            BootSettings.producers(module.configurations().springEnvironment())));
  }

  private Template describe(
      Optional<String> qualifier,
      boolean ofManager,
      Optional<ClientFact> factory,
      ListenerContainer container) {
    Need connects =
        container.transactional()
            ? Precondition.TEMPLATE_ON_CONTAINER_FACTORY.is(
                ofManager ? Answer.HOLDS : isSame(factory, container.producer()))
            : Precondition.TEMPLATE_REACHES_BROKERS.is(
                factory.map(it -> sharesBrokers(it, container.consumer())).orElse(Answer.UNKNOWN));
    return new Template(
        qualifier,
        ofManager,
        connects,
        Precondition.TEMPLATE_SERIALIZES_INPUT.is(
            factory
                .map(it -> serializers.writeBack(it, container.consumer()))
                .orElse(Answer.UNKNOWN)));
  }

  private static Answer isSame(Optional<ClientFact> one, Optional<ClientFact> other) {
    if (one.isEmpty() || other.isEmpty()) {
      return Answer.UNKNOWN;
    }
    return one.get().isSameClient(other.get()) ? Answer.HOLDS : Answer.FAILS;
  }

  /** Returns whether both have the same servers. Spring Boot's default is the local machine. */
  private static Answer sharesBrokers(ClientFact producer, ClientFact consumer) {
    List<Setting> written = producer.settings(SERVERS).toList();
    List<Setting> read = consumer.settings(SERVERS).toList();
    if (written.isEmpty() && !read.isEmpty()) {
      return producer.isComplete() ? Answer.FAILS : Answer.UNKNOWN;
    }
    return read.stream()
            .allMatch(own -> written.stream().anyMatch(it -> it.value().sameMeaning(own.value())))
        ? Answer.HOLDS
        : Answer.UNKNOWN;
  }
}
