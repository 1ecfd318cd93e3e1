package dev.eoslint.rules.identity;

import dev.eoslint.analyzer.model.ApplicationModule;
import dev.eoslint.analyzer.model.Candidate;
import dev.eoslint.analyzer.model.ClientConfig;
import dev.eoslint.analyzer.model.Copies;
import dev.eoslint.analyzer.model.Deployment;
import dev.eoslint.analyzer.model.Environments;
import dev.eoslint.analyzer.model.FencingById;
import dev.eoslint.analyzer.model.KafkaApplication;
import dev.eoslint.analyzer.model.Peers;
import dev.eoslint.analyzer.model.Producer;
import dev.eoslint.analyzer.model.Provenance;
import dev.eoslint.analyzer.model.Service;
import dev.eoslint.analyzer.model.SettingResolver;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.TransactionalIdentity;
import dev.eoslint.rules.setting.Keys;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The identities of an application, sorted by the strongest thing that can be said of them, so that
 * one place never gets two findings.
 */
final class Identities {

  private final List<Identified> all = new ArrayList<>();
  private final Peers peers;
  private final List<Shared> shared;
  private final List<Identified> ofReplicas;
  private final Set<Site> sharedSites;
  private final Map<Optional<String>, List<Identified>> byText;
  private final Map<Optional<ApplicationModule>, List<Deployment>> deployments;

  Identities(KafkaApplication application) {
    this.peers = application.peers();
    application
        .producers()
        .forEach(producer ->
            producer.identities().forEach(identity -> all.add(new Identified(producer, identity))));
    all.sort(Comparator.comparing(each -> each.identity().site()));
    this.shared =
        TwinProducers.among(all.stream().filter(Identified::isConstantInProcess).toList());
    this.ofReplicas =
        all.stream()
            .filter(each -> each.constant().isPresent() || each.hasOnlyCommonParts(application))
            .toList();
    this.sharedSites =
        shared.stream()
            .filter(each -> each.several().proof().isComplete())
            .map(each -> each.identified().identity().site())
            .collect(Collectors.toSet());
    this.byText = constant().stream().collect(Collectors.groupingBy(Identified::constant));
    this.deployments =
        application.deployments().stream().collect(Collectors.groupingBy(Deployment::module));
  }

  /**
   * A producer with one of its identities.
   *
   * @param producer who has it
   * @param identity the identity
   */
  record Identified(Producer producer, TransactionalIdentity identity) {

    /** Returns the identity if it is the same text at every start of every instance. */
    Optional<String> constant() {
      return identity.value().text().filter(text -> !text.isBlank());
    }

    /** Returns the identity if production runs with the defaults of its variables. */
    Optional<String> byDefaults() {
      return identity.keepsDefaults() && isUsedInProduction() && !isOfJob()
          ? identity.value().textByDefault().filter(text -> !text.isBlank())
          : Optional.empty();
    }

    /** A default that a profile for production replaces proves nothing. */
    private boolean hasOnlyCommonParts(KafkaApplication application) {
      return !isOfJob()
          && (identity.assumptions().isEmpty() || isUsedInProduction())
          && Provenance.isSameInEveryInstance(identity, module(), application);
    }

    private boolean isUsedInProduction() {
      return configsWith(identity).findAny().isEmpty()
          || SettingResolver.idsOf(producer, identity)
              .filter(id ->
                  Environments.inProduction(producer, Keys.TRANSACTIONAL_ID).contains(id.config()))
              .anyMatch(id ->
                  id.setting()
                      .orElseThrow()
                      .value()
                      .variables()
                      .containsAll(identity.value().variables()));
    }

    /** Returns whether every producer of one process that sets it so has the same identity. */
    boolean isConstantInProcess() {
      return identity.value().isConstantInProcess()
          && identity.value().text().filter(String::isBlank).isEmpty();
    }

    /**
     * Returns whether it holds only in development or without a profile, and production has
     * another.
     */
    boolean isReplacedInProduction() {
      return configsWith(identity).findAny().isPresent()
          && configsWith(identity)
              .allMatch(config -> config.profile().map(Environments::isDevelopment).orElse(true))
          && producer.identities().stream()
              .filter(
                  other -> !other.site().equals(identity.site()) && other.value().text().isEmpty())
              .flatMap(this::configsWith)
              .anyMatch(config -> config.profile().filter(Environments::isDevelopment).isEmpty());
    }

    /** Returns whether code in another file makes an id of the reported value. */
    boolean isSetElsewhere() {
      return !identity.assignment().equals(identity.site());
    }

    /** Returns whether a framework derives it, because the application sets none. */
    boolean isByDefault() {
      return configsWith(identity).findAny().isEmpty()
          && producer.configs().stream()
              .flatMap(config -> config.frameworkDefaults().stream())
              .anyMatch(each -> each.key().equals(Keys.TRANSACTIONAL_ID));
    }

    private Stream<ClientConfig> configsWith(TransactionalIdentity id) {
      return SettingResolver.idsOf(producer, id).map(Candidate::config);
    }

    /** Returns whether all instances are workers of one job, which share the prefix by design. */
    boolean isOfJob() {
      return producer.framework().takesCheckpoints();
    }

    /** Returns why an id for each instance would end the fencing of zombies, if it would. */
    Optional<FencingById> fencingById(KafkaApplication application) {
      return FencingById.of(identity, producer, application);
    }

    ApplicationModule module() {
      return producer.module();
    }
  }

  /** Returns all identities in path order. */
  List<Identified> all() {
    return List.copyOf(all);
  }

  /** Returns the identities that are the same text everywhere. */
  List<Identified> constant() {
    return all.stream().filter(each -> each.constant().isPresent()).toList();
  }

  /** Returns the identities that all replicas share. */
  List<Identified> sharedByReplicas() {
    return ofReplicas;
  }

  /** Returns the identities that several producers of one process have at the same time. */
  List<Shared> shared() {
    return shared;
  }

  /**
   * An identity that several producers of one process have at the same time.
   *
   * @param identified the producer to report
   * @param several what shows it
   */
  record Shared(Identified identified, Copies.Several several) {}

  /** Returns the identities of the same module that equal this one, itself included. */
  List<Identified> equalTo(Identified identified) {
    return all.stream()
        .filter(each ->
            each.module().equals(identified.module())
                && each.identity().value().sameMeaning(identified.identity().value()))
        .toList();
  }

  /** Returns the names of the other services, here or in another repository, with the same id. */
  List<String> otherServicesUsing(Identified identified) {
    return Stream.concat(
            inOtherServices(identified)
                .map(other -> other.module().names().stream().findFirst().orElse("")),
            peers
                .sharing(Service.Id.of(identified.producer(), identified.identity()))
                .map(Peers.Fact::service))
        .toList();
  }

  /**
   * Returns whether one statement or entry, as in a common module, sets it for several services.
   */
  boolean isSetForSeveralServices(Identified identified) {
    return inOtherServices(identified)
        .anyMatch(
            other -> other.identity().assignment().equals(identified.identity().assignment()));
  }

  private Stream<Identified> inOtherServices(Identified identified) {
    String id = IdentityText.shown(identified);
    return all.stream()
        .filter(other -> isAnotherService(other.module(), identified.module()))
        .filter(other -> IdentityText.shown(other).equals(id));
  }

  /** Returns whether a stronger rule proves that the identity at this place is shared. */
  boolean isShared(Identified identified) {
    return sharedSites.contains(identified.identity().site());
  }

  /**
   * Returns an identity of another service that is the same text, unless a stronger rule speaks of
   * one of the two.
   */
  Optional<Identified> reusedBy(Identified identified) {
    if (identified.isOfJob()) {
      return isShared(identified) ? Optional.empty() : reusedByJob(identified);
    }
    List<Identified> same =
        byText.getOrDefault(identified.constant(), List.of()).stream()
            .filter(other -> other.identity().prefix() == identified.identity().prefix())
            .filter(other -> !other.isOfJob())
            .toList();
    boolean stronger =
        same.stream().anyMatch(each -> isShared(each) || scaledDeployment(each).isPresent());
    return stronger || Environments.isOnlyShown(identified.module())
        ? Optional.empty()
        : same.stream()
            .filter(other -> isAnotherService(other.module(), identified.module()))
            .filter(other -> !Environments.isOnlyShown(other.module()))
            .filter(other -> bothCreate(other, identified))
            .filter(other ->
                !TwinProducers.onDifferentClusters(other.producer(), identified.producer()))
            .findFirst();
  }

  /**
   * Returns the services of other repositories with the same id, unless a stronger rule speaks of
   * it.
   */
  List<Peers.Fact<Service.Id>> reusedByPeers(Identified identified) {
    return peers.all().isEmpty() || isShared(identified) || scaledDeployment(identified).isPresent()
        ? List.of()
        : peers.sharing(Service.Id.of(identified.producer(), identified.identity())).toList();
  }

  /** Returns a sink with the same prefix in a job that another main class or service starts. */
  private Optional<Identified> reusedByJob(Identified identified) {
    return byText.getOrDefault(identified.constant(), List.of()).stream()
        .filter(other -> other.isOfJob() && !isShared(other))
        .filter(other ->
            !Environments.isOnlyShown(other.module())
                && !Environments.isOnlyShown(identified.module()))
        .filter(
            other -> !TwinProducers.onDifferentClusters(other.producer(), identified.producer()))
        .filter(other -> areOfDifferentJobs(other, identified))
        .findFirst();
  }

  private static boolean areOfDifferentJobs(Identified left, Identified right) {
    return left.module().equals(right.module())
        ? Stream.of(left, right)
                .flatMap(each -> each.producer().programs().stream())
                .distinct()
                .count()
            > 1
        : isAnotherService(left.module(), right.module());
  }

  /** A service may use a shared class without its producer, unless a framework creates that. */
  private boolean bothCreate(Identified left, Identified right) {
    return !left.producer().creation().equals(right.producer().creation())
        || (left.producer().framework().managesClients()
            && !(left.producer().copies() instanceof Copies.Unclear)
            && isDeployed(left.module())
            && isDeployed(right.module()));
  }

  /** Modules of one name are versions of one service. */
  private static boolean isAnotherService(ApplicationModule left, ApplicationModule right) {
    return !left.equals(right) && Collections.disjoint(left.names(), right.names());
  }

  /** Returns whether a deployment file runs the module. */
  boolean isDeployed(ApplicationModule module) {
    return !deploymentsOf(module).isEmpty();
  }

  /** Returns whether a file shows that production has no instances beyond those that it counts. */
  boolean isCountedExactly(ApplicationModule module) {
    return deploymentsOf(module).stream().anyMatch(Deployment::exact);
  }

  private List<Deployment> deploymentsOf(ApplicationModule module) {
    return deployments.getOrDefault(Optional.of(module), List.of());
  }

  /** Returns the deployment that gives each new instance of the module another name, if all do. */
  Optional<Deployment> renamingDeployment(Identified identified) {
    List<Deployment> running = deploymentsOf(identified.module());
    return running.stream().anyMatch(each -> each.names() == Deployment.Names.KEPT)
        ? Optional.empty()
        : running.stream().filter(each -> each.names() == Deployment.Names.NEW).findFirst();
  }

  /** Returns the deployment that runs several instances of the module of this identity. */
  Optional<Deployment> scaledDeployment(Identified identified) {
    if (identified.isOfJob() || identified.isReplacedInProduction()) {
      return Optional.empty();
    }
    return deploymentsOf(identified.module()).stream()
        .filter(each -> each.instances() > 1)
        .findFirst();
  }

  /** Returns the deployment that runs several instances of {@code module}. */
  static Optional<Deployment> scaledDeployment(
      ApplicationModule module, KafkaApplication application) {
    return application.deployments().stream()
        .filter(deployment -> deployment.instances() > 1)
        .filter(deployment -> deployment.module().filter(module::equals).isPresent())
        .findFirst();
  }
}
