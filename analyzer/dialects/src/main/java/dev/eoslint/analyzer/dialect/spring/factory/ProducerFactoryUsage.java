package dev.eoslint.analyzer.dialect.spring.factory;

import dev.eoslint.analyzer.config.spring.SpringEnvironment;
import dev.eoslint.analyzer.dialect.spring.boot.InjectedProfiles;
import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.facts.ClientFact;
import dev.eoslint.analyzer.model.ClientConfig;
import dev.eoslint.analyzer.model.Setting;
import dev.eoslint.analyzer.model.TransactionalIdentity;
import dev.eoslint.analyzer.model.TransactionalIdentity.Fencing;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Who starts the transactions of one producer factory, and with which prefix. */
public final class ProducerFactoryUsage {

  /** What starts a transaction, besides a listener container. */
  public enum Initiator {
    /** A user of the transaction manager. */
    MANAGER,
    /** A template without a prefix of its own. */
    TEMPLATE
  }

  private final Optional<MethodSymbol> bean;
  private final Set<Initiator> initiators = new HashSet<>();
  private final Set<ListenerIds.Listener> listeners = new HashSet<>();

  /** The containers with an untraced factory, which may be this one. */
  private final Set<ListenerIds.Listener> possibleListeners = new HashSet<>();

  private final Set<TransactionalIdentity> managerPrefixes = new LinkedHashSet<>();
  private final Set<TransactionalIdentity> templatePrefixes = new LinkedHashSet<>();
  private Optional<Setting> setByOtherBean = Optional.empty();
  private boolean perPartition = true;
  private boolean handedOn;
  private boolean hasTracedListener;

  ProducerFactoryUsage(Optional<MethodSymbol> bean) {
    this.bean = bean;
  }

  public void add(Initiator initiator) {
    initiators.add(initiator);
  }

  void add(ListenerIds.Listener listener) {
    listeners.add(listener);
    hasTracedListener = true;
  }

  /** Adds a container with an untraced factory, which counts as a user if no other factory fits. */
  void addUntraced(ListenerIds.Listener listener, boolean onlyFactory) {
    possibleListeners.add(listener);
    if (onlyFactory) {
      listeners.add(listener);
    }
  }

  /** Says that code which is not in the sources gets the factory, and may change it. */
  void markHandedOn() {
    handedOn = true;
  }

  /** Returns whether such code gets it, or Boot calls its setters with bound properties. */
  boolean isConfiguredElsewhere() {
    return handedOn
        || bean.filter(method -> method.declaration().hasAnnotation("ConfigurationProperties"))
            .isPresent();
  }

  void addManagerPrefix(TransactionalIdentity prefix) {
    managerPrefixes.add(prefix);
  }

  void addTemplatePrefix(TransactionalIdentity prefix) {
    templatePrefixes.add(prefix);
  }

  void setProducerPerPartition(boolean enabled) {
    perPartition = enabled;
  }

  /** Sets the prefix of the factory itself, from the code of {@code frame}. */
  void setPrefix(ClientFact factory, Setting prefix, Frame frame) {
    apply(prefix, factory);
    if (bean.filter(method -> !frame.entered().contains(method)).isPresent()) {
      setByOtherBean = Optional.of(prefix);
    }
  }

  private static void apply(Setting prefix, ClientFact factory) {
    new Overrides(List.of(prefix), true).applyTo(factory);
    factory.replaceIdentities(ProducerFactories.identitiesIn(factory.configs()));
  }

  void settle(
      ClientFact factory,
      SpringEnvironment environment,
      ListenerIds ids,
      boolean unknownTemplates) {
    setByOtherBean.ifPresent(prefix -> apply(prefix, factory));
    factory.configure(InjectedProfiles.separate(factory.configs(), environment));
    List<TransactionalIdentity> own = identitiesOf(factory.configs(), environment);
    List<TransactionalIdentity> used = new ArrayList<>(managerPrefixes);
    boolean onlyByPartition =
        perPartition
            && !listeners.isEmpty()
            && listeners.stream().allMatch(ids::mayBePerPartition)
            && !initiators.contains(Initiator.MANAGER);
    boolean proven =
        hasTracedListener
            && Stream.concat(listeners.stream(), possibleListeners.stream())
                .allMatch(ids::arePerPartition);
    Fencing fencing = fencing(ids);
    boolean ownOfManager =
        used.isEmpty() && (!listeners.isEmpty() || initiators.contains(Initiator.MANAGER));
    if (ownOfManager) {
      used.addAll(own);
    }
    used.replaceAll(prefix ->
        onlyByPartition
            ? ListenerIds.withPartition(prefix, fencing, proven)
            : prefix.with(fencing));
    used.addAll(templatePrefixes);
    if (used.isEmpty() || unknownTemplates || initiators.contains(Initiator.TEMPLATE)) {
      own.forEach(prefix -> used.add(ownOfManager ? prefix.with(fencing) : prefix));
    }
    factory.replaceIdentities(used);
  }

  /**
   * Returns how the listeners are fenced. If one needs a shared prefix, whoever else uses that
   * prefix must not change it.
   */
  private Fencing fencing(ListenerIds ids) {
    List<Fencing> all = listeners.stream().map(ids::fencingOf).toList();
    if (all.contains(Fencing.UNKNOWN)) {
      return Fencing.UNKNOWN;
    } else if (perPartition && all.contains(Fencing.BY_SHARED_ID)) {
      return Fencing.BY_SHARED_ID;
    }
    return all.stream().allMatch(Fencing.BY_GROUP::equals)
        ? Fencing.BY_GROUP
        : Fencing.BY_REUSED_ID;
  }

  /** Returns the prefixes of a factory with these configurations. */
  public static List<TransactionalIdentity> identitiesOf(
      List<ClientConfig> configs, SpringEnvironment environment) {
    return ProducerFactories.identitiesIn(deployed(configs, environment));
  }

  /** Whether an id is unique matters only in the profiles that the deployment files activate. */
  private static List<ClientConfig> deployed(
      List<ClientConfig> configs, SpringEnvironment environment) {
    List<String> active = environment.deployedProfiles();
    List<ClientConfig> deployed =
        configs.stream()
            .filter(config -> config.profile().filter(active::contains).isPresent())
            .toList();
    return ProducerFactories.identitiesIn(deployed).isEmpty() ? configs : deployed;
  }
}
