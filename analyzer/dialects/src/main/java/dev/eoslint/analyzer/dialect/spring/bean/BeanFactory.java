package dev.eoslint.analyzer.dialect.spring.bean;

import dev.eoslint.analyzer.dialect.inject.Execution;
import dev.eoslint.analyzer.dialect.inject.Providers;
import dev.eoslint.analyzer.dialect.inject.SingletonBeans;
import dev.eoslint.analyzer.dialect.kafka.api.KafkaTypes;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.spi.LibrarySemantics;
import dev.eoslint.analyzer.engine.state.HeapObject.Closure;
import dev.eoslint.analyzer.environment.Configurations;
import dev.eoslint.analyzer.facts.FactCollector;
import dev.eoslint.analyzer.ir.TypeName;
import dev.eoslint.analyzer.ir.Variable;
import dev.eoslint.analyzer.knowledge.names.Words;
import dev.eoslint.analyzer.model.Grounds;
import dev.eoslint.analyzer.symbols.ConstantTexts;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** Creates the beans of an application and resolves injection points. */
public final class BeanFactory {

  /** Types of beans that carry settings into bean methods. */
  private static final Set<String> SETTINGS =
      Set.of("java.lang.String", "java.util.Map", "java.util.Properties");

  /** The types of the beans that Spring Boot defines unless the application has its own. */
  private static final Map<String, String> OF_BOOT =
      Map.of(
          "kafkaTemplate", SpringTypes.TEMPLATE,
          "kafkaProducerFactory", SpringTypes.PRODUCER_FACTORY,
          "kafkaConsumerFactory", SpringTypes.CONSUMER_FACTORY,
          "kafkaTransactionManager", SpringTypes.MANAGER);

  private final SpringBeans beans;
  private final InjectedProperties properties;
  private final BoundSettings settings;
  private final Defaults defaults;
  private final UnseenProducers unseen;
  private final Set<SpringBeans.Bean> inCreation = new HashSet<>();
  private final Set<SpringBeans.Bean> assumed = new LinkedHashSet<>();

  /** The beans that exist although the application does not define them. */
  @FunctionalInterface
  public interface Defaults {
    /** Returns the bean of the type {@code qualifiedName}. */
    Optional<AbstractValue> provide(String qualifiedName, Execution at);
  }

  public BeanFactory(
      SpringBeans beans, Configurations configurations, Defaults defaults, FactCollector facts) {
    this.unseen = new UnseenProducers(facts);
    this.beans = beans;
    this.properties = new InjectedProperties(configurations);
    this.settings = new BoundSettings(beans, configurations);
    this.defaults = defaults;
  }

  /** Returns the result of a bean method, which runs once in each execution. */
  public AbstractValue create(SpringBeans.Bean bean, Execution at) {
    if (bean.isConditional() && bean.site().library().isPresent()) {
      assumed.add(bean);
    }
    if (!inCreation.add(bean)) {
      return AbstractValue.ofType(bean.type());
    }
    try {
      return at.singleton(
          "bean " + bean.site(),
          () ->
              unseen.complete(
                  bean,
                  settings.bound(invoke(bean.method(), at.atStartup()), bean.method(), at.state()),
                  at));
    } finally {
      inCreation.remove(bean);
    }
  }

  /**
   * Returns that the beans of libraries exist which were created although their conditions are
   * open.
   */
  public Grounds assumptions() {
    return Grounds.all(
        assumed.stream()
            .map(bean ->
                Grounds.assumed(
                    bean.method().declaration().site(),
                    "The conditions of the bean '%s' hold."
                        .formatted(bean.method().displayName()))));
  }

  private AbstractValue invoke(MethodSymbol method, Execution at) {
    TypeSymbol owner = method.owner();
    AbstractValue self =
        method.declaration().isStatic()
            ? new AbstractValue.Null()
            : at.engine().singleton(owner, at.state());
    List<AbstractValue> arguments =
        method.declaration().parameters().stream()
            .map(parameter -> inject(parameter, owner, at).orElseGet(AbstractValue::opaque))
            .toList();
    return at.engine()
        .invoke(method, self, arguments, at.state(), at.frame(), method.declaration().nameSite());
  }

  /**
   * Applies all customizers of a type to {@code target}; returns whether the code of all is known.
   */
  public boolean customize(String simpleName, AbstractValue target, Execution at) {
    return customize(simpleName, any -> true, target, at);
  }

  /** As above, for those whose declared type, with its type arguments, is {@code wanted}. */
  public boolean customize(
      String simpleName, Predicate<JavaType> wanted, AbstractValue target, Execution at) {
    Execution startup = at.atStartup();
    boolean known = true;
    for (SpringBeans.Bean bean : beans.endingWith("." + simpleName)) {
      if (wanted.test(bean.type())) {
        known &=
            !bean.isConditional()
                && beans.isEverywhere(bean.method().owner())
                && startup.apply(create(bean, startup), target);
      }
    }
    for (TypeSymbol type : beans.components(simpleName)) {
      if (type.superTypes().stream()
          .filter(parent -> parent.simpleName().equals(simpleName))
          .anyMatch(wanted)) {
        known &=
            beans.isEverywhere(type)
                && startup.apply(at.engine().singleton(type, at.state()), target);
      }
    }
    return known;
  }

  /** Returns the property or bean that Spring puts into a field or parameter of {@code owner}. */
  public Optional<AbstractValue> inject(Variable variable, TypeSymbol owner, Execution at) {
    InjectionPoint point = new InjectionPoint(variable, owner);
    return settingsByName(variable, owner, at)
        .or(() ->
            properties.value(variable.annotations(), owner, at.state(), at.frame(), at.engine()))
        .or(() ->
            Providers.inject(
                variable.type(),
                owner,
                at.state(),
                type -> resolve(point, type, at).or(() -> ownBean(point, type, at))));
  }

  /** Returns the bean of this name, if it is of the project, the JDK or a followed library. */
  Optional<AbstractValue> named(String name, TypeSymbol user, Execution at) {
    List<SpringBeans.Bean> named = SpringBeans.visibleFrom(user, beans.seenBy(user).named(name));
    if (named.isEmpty()) {
      return Optional.ofNullable(OF_BOOT.get(name))
          .filter(type -> beans.ofType(SpringTypes.declaredAs(type)).isEmpty())
          .flatMap(type -> defaults.provide(type, at));
    }
    return Optional.of(named.getFirst())
        .filter(_ -> named.size() == 1)
        .filter(bean ->
            bean.type().symbol().isPresent()
                || bean.type().name().startsWith("java.")
                || isFollowed(bean.type().name(), at))
        .map(bean -> create(bean, at))
        .filter(bean -> !(bean instanceof AbstractValue.Opaque));
  }

  /** Old versions of Spring inject a map bean only through <code>@Value("#{name}")</code>. */
  private Optional<AbstractValue> settingsByName(
      Variable variable, TypeSymbol owner, Execution at) {
    return variable.annotations().stream()
        .filter(annotation -> annotation.simpleName().equals("Value"))
        .flatMap(annotation -> ConstantTexts.in(annotation, owner, "value").stream())
        .filter(text -> text.startsWith("#{") && text.endsWith("}"))
        .findFirst()
        .flatMap(text -> SpringBeans.unique(beans.named(text.substring(2, text.length() - 1))))
        .filter(bean -> SETTINGS.contains(bean.type().name()))
        .map(bean -> create(bean, at));
  }

  /** An annotated class is only named here, and is constructed when it is first called. */
  private Optional<AbstractValue> ownBean(InjectionPoint point, TypeName wanted, Execution at) {
    return point
        .owner()
        .resolve(wanted)
        .symbol()
        .filter(type -> wanted.arrayDepth() == 0)
        .map(type -> new OwnBeans(beans.seenBy(point.owner()), point, type))
        .flatMap(own ->
            own.component()
                .map(type -> AbstractValue.ofType(JavaType.of(type)))
                .or(() ->
                    own.method()
                        .map(bean -> create(bean, at))
                        .filter(bean -> !bean.references().isEmpty())));
  }

  private Optional<AbstractValue> resolve(InjectionPoint point, TypeName wanted, Execution at) {
    BeanType type = BeanType.of(wanted, point.owner());
    if (SETTINGS.contains(type.name()) && point.isExplicit()) {
      return point
          .choose(beans, type)
          // Properties are a map too.
          .or(() ->
              SpringBeans.unique(beans.named(point.variable().name()))
                  .filter(bean ->
                      type.name().equals("java.util.Map")
                          && bean.type().is("java.util.Properties")
                          && point.qualifier().isEmpty()))
          .map(bean -> create(bean, at));
    } else if (makesClients(point.owner().resolve(wanted))) {
      return point
          .choose(beans, type)
          .map(bean -> create(bean, at))
          .filter(bean -> at.state().object(bean, Closure.class).isPresent());
    } else if (!isFollowed(type.name(), at)) {
      return Optional.empty();
    }
    Optional<SpringBeans.Bean> bean = point.choose(beans, type);
    if (bean.isPresent()) {
      return Optional.of(create(bean.get(), at));
    }
    boolean defined = !beans.seenBy(point.owner()).assignableTo(type.name()).isEmpty();
    return defined || !point.allowsBootBean()
        ? Optional.empty()
        : defaults.provide(type.name(), at).or(() -> component(point, type.name(), at));
  }

  /** Returns the bean of the only annotated class that implements a library's {@code type}. */
  private Optional<AbstractValue> component(InjectionPoint point, String type, Execution at) {
    List<TypeSymbol> found =
        SpringTypes.declaredAs(type).stream()
            .flatMap(name -> beans.components(Words.afterLastDot(name)).stream())
            .distinct()
            .toList();
    return found.stream()
        .filter(only ->
            found.size() == 1 && SingletonBeans.contains(only) && !only.equals(point.owner()))
        .findFirst()
        .map(only -> at.engine().singleton(only, at.state()));
  }

  /**
   * A {@code Supplier<Consumer<K, V>>} or a like interface, which a bean's lambda may implement.
   */
  private static boolean makesClients(JavaType type) {
    if (type.name().startsWith("java.util.function.")) {
      return type.arguments().stream().anyMatch(BeanFactory::isClient);
    }
    return type.symbol().stream()
        .anyMatch(symbol ->
            symbol.isInterface()
                && symbol.declaration().methods().stream()
                    .anyMatch(method -> isClient(symbol.resolve(method.returnType()))));
  }

  private static boolean isClient(JavaType type) {
    return KafkaTypes.PRODUCER_TYPES.contains(type.name())
        || KafkaTypes.isConsumer(Optional.of(type));
  }

  private static boolean isFollowed(String type, Execution at) {
    return SpringTypes.isKnown(type)
        || at.engine().semantics(LibrarySemantics.class).stream()
            .anyMatch(library -> library.followsBeansOf(type));
  }
}
