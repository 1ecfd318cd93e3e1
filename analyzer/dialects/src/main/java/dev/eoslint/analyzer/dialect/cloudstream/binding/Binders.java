package dev.eoslint.analyzer.dialect.cloudstream.binding;

import dev.eoslint.analyzer.config.spring.SpringEnvironment;
import dev.eoslint.analyzer.config.spring.SpringProperties;
import dev.eoslint.analyzer.config.spring.SpringProperty;
import dev.eoslint.analyzer.dialect.spi.ModuleContext;
import dev.eoslint.analyzer.kafka.KafkaVersion;
import dev.eoslint.analyzer.knowledge.names.LibraryName;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.project.ModuleDependencies;
import dev.eoslint.analyzer.source.Deferred;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The Kafka binders of an application: whether it has them, in which version, and for which
 * bindings.
 *
 * <p>Source: {@code DefaultBinderFactory} and {@code BindingServiceProperties}.
 */
public final class Binders {
  static final String ROOT = "spring.cloud.stream";

  private static final String KAFKA = "kafka";
  private static final String STREAMS = "kafka-streams";
  private static final Set<String> STREAMS_TYPES = Set.of("kstream", "ktable", "globalktable");

  /** Artifacts that are named like a binder and are none. */
  private static final Set<String> LIBRARIES = Set.of("kafka-core", "test");

  /** Code that has the last word on the settings of the binder's clients. */
  private static final List<String> OVERRIDERS =
      List.of("ProducerConfigCustomizer", "ConsumerConfigCustomizer", "ClientFactoryCustomizer");

  /** Code that can change the options of bindings. */
  private static final List<String> CUSTOMIZERS =
      List.of(
          "NewDestinationBindingCallback",
          "ProducerMessageHandlerCustomizer",
          "BinderCustomizer",
          "KafkaBinderConfigurationProperties",
          "KafkaExtendedBindingProperties");

  private final SpringEnvironment environment;
  private final ProjectText code;
  private final Set<String> onClassPath;
  private final Optional<KafkaVersion> version;
  private final Deferred<Boolean> decidedByProperties;
  private final boolean allProperties;

  public Binders(ModuleContext module, ProjectText code) {
    ModuleDependencies dependencies = module.dependencies();
    this.environment = module.configurations().springEnvironment();
    this.code = code;
    this.onClassPath =
        dependencies.artifacts().stream()
            .flatMap(LibraryName.BINDER_ARTIFACT::partsOf)
            .filter(name -> !LIBRARIES.contains(name))
            .collect(Collectors.toUnmodifiableSet());
    this.version =
        dependencies.version("org.springframework.cloud:spring-cloud-stream-binder-kafka");
    this.allProperties =
        environment.complete() && !module.configurations().hasUnreadPropertySources();
    this.decidedByProperties =
        new Deferred<>(() ->
            configures(ROOT)
                && !mayOverrideSettings()
                && CUSTOMIZERS.stream().noneMatch(code::mentions));
  }

  /** Returns whether anything points to one of the Kafka binders. */
  public boolean exist() {
    return isOnClassPath() || configures(ROOT + ".kafka") || configures(ROOT + ".binders");
  }

  /** Returns whether the build declares one of the Kafka binders. */
  public boolean isOnClassPath() {
    return onClassPath.stream().anyMatch(name -> name.startsWith(KAFKA));
  }

  public boolean hasStreamsBinder() {
    return onClassPath.contains(STREAMS) || configures(ROOT + ".kafka.streams");
  }

  /** Returns whether the build declares the Kafka Streams binder and not the message binder. */
  public boolean hasOnlyStreamsBinder() {
    return onClassPath.equals(Set.of(STREAMS));
  }

  public boolean hasReactiveBinder() {
    return onClassPath.contains("kafka-reactive");
  }

  /** Returns whether an absent property is certainly not set. */
  public boolean isComplete() {
    return allProperties && isDecidedByProperties();
  }

  /** Returns whether only properties from outside the sources could change what the files say. */
  public boolean isDecidedByProperties() {
    return decidedByProperties.get();
  }

  boolean mayOverrideSettings() {
    return OVERRIDERS.stream().anyMatch(code::mentions);
  }

  public SpringEnvironment environment() {
    return environment;
  }

  public ProjectText code() {
    return code;
  }

  public boolean knowsVersion() {
    return version.isPresent();
  }

  /** Returns whether the binder is certainly older than this release. */
  public boolean isBefore(int major, int minor, int patch) {
    return version
        .filter(known -> known.compareTo(new KafkaVersion(major, minor, patch)) < 0)
        .isPresent();
  }

  /** Returns the binding as the Kafka message binder serves it, if it does in any profile. */
  public Optional<Binding> binding(String name) {
    return binding(name, Optional.empty(), environment.views());
  }

  /**
   * The same for some profiles.
   *
   * @param binder the binder that code chooses for it
   */
  public Optional<Binding> binding(
      String name, Optional<String> binder, List<SpringProperties> profiles) {
    List<BindingView> views =
        profiles.stream().flatMap(profile -> view(name, binder, profile).stream()).toList();
    return views.isEmpty() ? Optional.empty() : Optional.of(new Binding(name, views));
  }

  private Optional<BindingView> view(
      String name, Optional<String> inCode, SpringProperties profile) {
    return inCode
        .or(() -> chosenBinder(name, profile).flatMap(BindingView::text))
        .or(() -> unnamedChoice(name, profile))
        .filter(binder -> typeOf(binder, profile).equals(KAFKA))
        .map(binder -> BindingView.of(name, binder, profile));
  }

  /** Where the sources choose none of several binders, a deployment can choose Kafka's. */
  private Optional<String> unnamedChoice(String name, SpringProperties profile) {
    List<String> candidates = candidates(profile);
    List<String> ofKafka =
        candidates.stream().filter(each -> typeOf(each, profile).equals(KAFKA)).toList();
    return ofKafka.size() == 1 && (candidates.size() == 1 || !isChosenInAProfile(name))
        ? Optional.of(ofKafka.get(0))
        : Optional.empty();
  }

  /** A computed name, which is empty here, may be that of any configured binding. */
  private boolean isChosenInAProfile(String name) {
    return environment.views().stream()
        .flatMap(profile ->
            Stream.concat(
                    Stream.of(name), configuredBindings().stream().filter(any -> name.isEmpty()))
                .flatMap(each -> chosenBinder(each, profile).stream()))
        .anyMatch(binder -> BindingView.text(binder).isPresent());
  }

  /** Returns the declared binders, or else those of the build, or else what properties point to. */
  private List<String> candidates(SpringProperties profile) {
    List<String> named =
        declared(profile).stream().filter(each -> isCandidate(each, profile)).toList();
    List<String> built = onClassPath.stream().filter(each -> !each.equals(STREAMS)).toList();
    if (!named.isEmpty() || !built.isEmpty()) {
      return named.isEmpty() ? built : named;
    }
    boolean configured =
        Stream.of("binder", "bindings", "default")
            .anyMatch(block -> configures(ROOT + ".kafka." + block));
    return configured && !configures(ROOT + ".rabbit") && !hasOnlyStreamsBinder()
        ? List.of(KAFKA)
        : List.of();
  }

  /** Returns whether the binding could have another binder, and the sources do not choose. */
  public boolean isAssumed(Binding binding) {
    return binding.ever(view -> candidates(view.application()).size() > 1)
        && !isChosenInAProfile(binding.name());
  }

  /** Returns an input of the Kafka Streams binder, which the type of a function selects. */
  public Binding streamsBinding(String name, List<SpringProperties> profiles) {
    return new Binding(
        name,
        profiles.stream()
            .map(profile ->
                BindingView.of(
                    name,
                    chosenBinder(name, profile).flatMap(BindingView::text).orElse(KAFKA),
                    profile))
            .toList());
  }

  /** Returns whether Kafka's is one of several binders, and something unseen selects among them. */
  public boolean isChosenElsewhere() {
    return onClassPath.contains(KAFKA)
        && environment.views().stream()
            .anyMatch(profile ->
                chosenBinder("", profile)
                    .map(binder -> BindingView.text(binder).isEmpty())
                    .orElse(!environment.complete()));
  }

  /** Returns whether {@code name} is that of a binder, of whatever broker. */
  public boolean isBinder(String name) {
    return name.equals(KAFKA)
        || onClassPath.contains(name)
        || environment.views().stream().anyMatch(profile -> declared(profile).contains(name));
  }

  /** Returns the names of the bindings that have properties, sorted. */
  public Set<String> configuredBindings() {
    Set<String> names = new TreeSet<>();
    for (SpringProperties profile : environment.views()) {
      names.addAll(namesUnder(ROOT + ".bindings", profile));
      names.addAll(namesUnder(ROOT + ".kafka.bindings", profile));
    }
    return names;
  }

  /** Returns the first place that sets anything for Spring Cloud Stream. */
  public Optional<Site> firstSite() {
    return environment.firstSiteUnder(ROOT);
  }

  private static Optional<SpringProperty> chosenBinder(String name, SpringProperties profile) {
    return profile
        .find(ROOT + ".bindings." + name + ".binder")
        .or(() -> profile.find(ROOT + ".default.binder"))
        .or(() -> profile.find(ROOT + ".default-binder"));
  }

  private static String typeOf(String binder, SpringProperties profile) {
    return profile
        .find(ROOT + ".binders." + binder + ".type")
        .map(type -> BindingView.text(type).orElse(""))
        .orElse(binder);
  }

  private static boolean isCandidate(String binder, SpringProperties profile) {
    return !STREAMS_TYPES.contains(typeOf(binder, profile))
        && !BindingView.is(
            profile.find(ROOT + ".binders." + binder + ".default-candidate"), "false");
  }

  private static Set<String> declared(SpringProperties profile) {
    return namesUnder(ROOT + ".binders", profile);
  }

  /** An environment variable does not show where a name ends, so only files count. */
  private static Set<String> namesUnder(String prefix, SpringProperties profile) {
    return profile.writtenUnder(prefix).stream()
        .map(SpringProperty::key)
        .filter(key -> key.indexOf('.') > 0)
        .map(key -> key.substring(0, key.indexOf('.')))
        .collect(Collectors.toCollection(TreeSet::new));
  }

  private boolean configures(String prefix) {
    return environment.views().stream().anyMatch(profile -> !profile.under(prefix).isEmpty());
  }
}
