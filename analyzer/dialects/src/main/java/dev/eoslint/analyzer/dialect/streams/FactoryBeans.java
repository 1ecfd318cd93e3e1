package dev.eoslint.analyzer.dialect.streams;

import dev.eoslint.analyzer.dialect.inject.Execution;
import dev.eoslint.analyzer.dialect.spi.ModuleContext;
import dev.eoslint.analyzer.dialect.spring.factory.Overrides;
import dev.eoslint.analyzer.dialect.spring.factory.StreamsConfigurers;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.state.ConfigMap;
import dev.eoslint.analyzer.engine.state.HeapObject.LibraryObject;
import dev.eoslint.analyzer.facts.ClientFact;
import dev.eoslint.analyzer.facts.FactCollector;
import dev.eoslint.analyzer.kafka.KafkaVersion;
import dev.eoslint.analyzer.knowledge.library.LibraryMethod;
import dev.eoslint.analyzer.knowledge.library.ReportingMethods;
import dev.eoslint.analyzer.knowledge.names.LibraryName;
import dev.eoslint.analyzer.model.Framework;
import dev.eoslint.analyzer.model.Setting;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.StreamsHandler;
import dev.eoslint.analyzer.symbols.JavaType;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * What code changes on Spring's {@code StreamsBuilderFactoryBean} after that has got its settings.
 * The changes are collected, since the application may be known only when all code has run.
 *
 * <p>Source: {@code StreamsBuilderFactoryBean}, {@code KafkaStreamsDefaultConfiguration}.
 */
final class FactoryBeans {

  /** Attribute of a factory bean: the object or call that has given it its settings. */
  private static final String OWNER = "configuration";

  private static final Set<String> PUTTING = Set.of("put", "setProperty");

  private final FactCollector facts;
  private final ExceptionHandlers handlers;
  private final Optional<KafkaVersion> springKafka;
  private final Set<Change> changes = new LinkedHashSet<>();
  private final Set<Site> withOwnFactory = new HashSet<>();
  private final Map<Held, Handout> handouts = new HashMap<>();

  /**
   * The applications that a factory bean can run.
   *
   * @param owner the one application of a factory bean that the project creates
   * @param shared whether it stands for all that configurers are given; if neither, it is any
   */
  private record Target(Optional<Site> owner, boolean shared) {}

  private record Change(Target target, Overrides overrides) {}

  private record Held(int execution, int object) {}

  /** What {@code getStreamsConfiguration()} has returned, with what was written into it. */
  private record Handout(Target target, List<Overrides> written) {}

  FactoryBeans(ModuleContext module, ExceptionHandlers handlers) {
    this.facts = module.facts();
    this.handlers = handlers;
    this.springKafka = module.dependencies().version("org.springframework.kafka:spring-kafka");
  }

  Optional<AbstractValue> call(Invocation call) {
    if (!call.isOn(StreamsTypes.SPRING_FACTORY)) {
      return Optional.empty();
    }
    switch (call.method()) {
      case "<init>" -> {
        return Optional.of(create(call));
      }
      case "getStreamsConfiguration" -> {
        AbstractValue.Reference map = call.state().reference(ConfigMap.unknown());
        handouts.put(
            new Held(facts.execution(), map.id()), new Handout(target(call), new ArrayList<>()));
        return Optional.of(map);
      }
      case "setDeadLetterTopicName" -> {
        call.argument(0)
            .filter(topic -> !(topic instanceof AbstractValue.Null))
            .map(topic -> written(one(StreamsHandler.DEAD_LETTER_TOPIC, topic, call), call))
            .ifPresent(topic -> changes.add(new Change(target(call), topic)));
        return Optional.of(AbstractValue.opaque());
      }
      default -> {
        return Optional.empty();
      }
    }
  }

  private AbstractValue create(Invocation call) {
    Optional<Site> owner = call.argumentAs(0, LibraryObject.class).flatMap(LibraryObject::creation);
    AbstractValue factory = call.newObject(StreamsTypes.SPRING_FACTORY, Map.of());
    owner.ifPresent(site -> own(factory, site, call));
    return factory;
  }

  private void own(AbstractValue factory, Site application, Invocation call) {
    withOwnFactory.add(application);
    AbstractValue marker =
        call.state()
            .reference(
                new LibraryObject(
                    JavaType.library(StreamsTypes.SPRING_CONFIGURATION),
                    Optional.of(application),
                    Map.of()));
    Execution.of(call).setAttribute(factory, OWNER, marker);
  }

  /** Notes {@code setStreamsConfiguration()}, which takes back a changed copy or new settings. */
  void replacesConfiguration(Invocation call) {
    Optional<Handout> copy = call.argument(0).flatMap(this::handout);
    if (copy.isEmpty()) {
      call.receiver().ifPresent(factory -> own(factory, call.site(), call));
    }
    for (Overrides each : copy.map(Handout::written).orElse(List.of())) {
      changes.add(
          new Change(
              target(call), call.frame().conditions().isEmpty() ? each : each.conditional()));
    }
  }

  boolean handedOut(AbstractValue map) {
    return handout(map).isPresent();
  }

  private Optional<Handout> handout(AbstractValue map) {
    return handouts.isEmpty()
        ? Optional.empty()
        : map.onlyObject()
            .flatMap(id -> Optional.ofNullable(handouts.get(new Held(facts.execution(), id))));
  }

  private static Target target(Invocation call) {
    Execution at = Execution.of(call);
    AbstractValue factory = call.receiver().orElseGet(AbstractValue::opaque);
    return new Target(
        at.attribute(factory, OWNER)
            .flatMap(owner -> call.state().object(owner, LibraryObject.class))
            .flatMap(LibraryObject::creation),
        at.attribute(factory, StreamsConfigurers.ALWAYS).isPresent());
  }

  /** Notes a call that changes the settings which a factory bean has handed out. */
  void observe(Invocation call) {
    if (handouts.isEmpty()) {
      return;
    }
    if (LibraryMethod.WRITES_MAP.has(call.method())) {
      call.receiver().flatMap(this::handout).ifPresent(map -> write(map, change(call)));
    }
    if (!LibraryName.SETTINGS_READING_LIBRARY.matches(call.typeName())
        && !ReportingMethods.contains(call.method())) {
      call.arguments()
          .forEach(given -> handout(given).ifPresent(map -> write(map, Overrides.UNKNOWN)));
    }
  }

  private Overrides change(Invocation call) {
    AbstractValue first = call.argumentOrOpaque(0);
    if (call.method().equals("putAll")) {
      return ConfigMap.of(first, call.state())
          .map(map -> written(map, call))
          .orElse(Overrides.UNKNOWN);
    } else if (first.text().isEmpty()) {
      return Overrides.UNKNOWN;
    }
    String key = first.text().get();
    return PUTTING.contains(call.method())
        ? written(one(key, call.argumentOrOpaque(1), call), call)
        : written(one(key, AbstractValue.opaque(), call), call).conditional();
  }

  private static ConfigMap one(String key, AbstractValue value, Invocation call) {
    return ConfigMap.empty().with(key, new ConfigMap.Entry(value, call.site(), key, false));
  }

  private Overrides written(ConfigMap map, Invocation call) {
    Overrides overrides = new Overrides(handlers.judge(map, call), map.complete());
    return call.frame().conditions().isEmpty() ? overrides : overrides.conditional();
  }

  private void write(Handout map, Overrides overrides) {
    map.written().add(overrides);
    if (springKafka.isEmpty()) {
      changes.add(new Change(map.target(), overrides.conditional()));
    } else if (!handsOutCopies(springKafka.get())) {
      changes.add(new Change(map.target(), overrides));
    }
  }

  /** Before 3.3.15, and from 4.0.0 to 4.0.4, the getter returns the settings that are used. */
  private static boolean handsOutCopies(KafkaVersion version) {
    return version.compareTo(
            version.major() < 4 ? new KafkaVersion(3, 3, 15) : new KafkaVersion(4, 0, 5))
        >= 0;
  }

  /** Writes the changes over the settings of the applications that they reach. */
  void apply() {
    // Code that has run on a known factory bean may have run again on an unknown one.
    Set<Site> placed =
        changes.stream()
            .filter(change -> isKnown(change.target()))
            .flatMap(change -> change.overrides().settings().stream())
            .map(Setting::site)
            .collect(Collectors.toSet());
    for (Change change : changes) {
      Overrides overrides = change.overrides();
      if (!isKnown(change.target())) {
        overrides =
            new Overrides(
                    overrides.settings().stream()
                        .filter(setting -> !placed.contains(setting.site()))
                        .toList(),
                    overrides.complete())
                .conditional();
      }
      facts.streams().sightings().stream()
          .filter(application -> reaches(change.target(), application))
          .forEach(overrides::applyTo);
    }
  }

  private static boolean isKnown(Target target) {
    return target.shared() || target.owner().isPresent();
  }

  private boolean reaches(Target target, ClientFact application) {
    if (target.owner().isPresent()) {
      return target.owner().get().equals(application.creation());
    }
    return application.framework() != Framework.KAFKA_CLIENTS
        && !(target.shared() && withOwnFactory.contains(application.creation()));
  }
}
