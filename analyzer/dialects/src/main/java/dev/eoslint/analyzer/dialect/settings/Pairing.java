package dev.eoslint.analyzer.dialect.settings;

import dev.eoslint.analyzer.dialect.spi.ModuleContext;
import dev.eoslint.analyzer.facts.ClientFact;
import dev.eoslint.analyzer.facts.ConsumerFactoryFact;
import dev.eoslint.analyzer.facts.FactCollector;
import dev.eoslint.analyzer.facts.PipelineFact;
import dev.eoslint.analyzer.knowledge.names.Folders;
import dev.eoslint.analyzer.model.AssumedPipeline;
import dev.eoslint.analyzer.model.AssumedSettings;
import dev.eoslint.analyzer.model.ClientConfig;
import dev.eoslint.analyzer.model.Environments;
import dev.eoslint.analyzer.model.Servers;
import dev.eoslint.analyzer.model.Setting;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.project.Modules;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides what the unused settings of a consumer belong to. Where code consumes, it shows which
 * consumer is transactional, and the settings can only fill in for it. Otherwise they form a
 * pipeline with the transactional id beside them.
 */
final class Pairing {
  private final FactCollector facts;
  private final Modules modules;
  private final ModuleContext module;
  private final SpentSettings spent;
  private final ClientUse use;
  private final Set<Site> filled = new HashSet<>();

  Pairing(ModuleContext module, ClientUse use) {
    this.facts = module.facts();
    this.modules = module.modules();
    this.module = module;
    this.spent = new SpentSettings(module.project(), facts);
    this.use = use;
  }

  /** Returns where the consumers are created that have got settings. */
  Set<Site> filled() {
    return Set.copyOf(filled);
  }

  /**
   * Pairs the consumers that files and maps describe, and those that code prepares and never uses.
   */
  void pair(List<ClientFact> described) {
    if (!use.users().isEmpty()) {
      fillIn(described);
      fillInFromOtherRoutes();
      return;
    }
    List<ClientFact> factories =
        facts.seen(ConsumerFactoryFact.class).stream().map(ConsumerFactoryFact::consumer).toList();
    Map<Site, ClientFact> candidates = new TreeMap<>();
    use.idle().forEach(consumer -> candidates.putIfAbsent(consumer.creation(), consumer));
    // Code that sends and creates no consumer is a producer, whatever settings were copied into it.
    if (!use.sends()) {
      Stream.concat(described.stream(), factories.stream())
          .forEach(consumer -> candidates.putIfAbsent(consumer.creation(), consumer));
    }
    List<ClientFact> consumers = List.copyOf(candidates.values());
    List<ClientFact> producers = facts.producers();
    for (ClientFact consumer : consumers) {
      boolean mayBeUnused =
          factories.contains(consumer) && module.isInLibraryModule(consumer.creation());
      idOf(consumer)
          .or(() -> producerBeside(consumer, consumers, producers).flatMap(Pairing::idOf))
          .ifPresent(id -> {
            facts.addConsumer(consumer);
            facts.see(
                AssumedPipeline.class,
                model -> new AssumedPipeline(model.consumer(consumer), id, mayBeUnused));
          });
    }
  }

  /**
   * Gives the settings to the only consumer that lacks its own, or else to the transactional ones.
   * A file for development does not say what production gets.
   */
  void fillIn(List<ClientFact> all) {
    List<ClientFact> deployed =
        all.stream()
            .filter(each ->
                each.creation().isInCode()
                    || !Environments.isDevelopmentFile(each.creation().file()))
            .toList();
    List<Site> open = use.openUsers();
    for (Site user : open) {
      List<ClientFact> described =
          deployed.stream().filter(each -> !isForAnother(each, user)).toList();
      if (isTransactional(user)) {
        fillIn(user, preferring(this::isBesideId, preferring(Pairing::hasGroup, described)));
      } else if (open.size() == 1) {
        fillIn(user, described);
      }
    }
  }

  private boolean isForAnother(ClientFact described, Site user) {
    List<ClientConfig> lost = use.users().getOrDefault(user, List.of());
    return described.configs().stream()
        .flatMap(config -> config.settings().stream())
        .anyMatch(setting -> spent.isForAnother(setting.site(), user, lost));
  }

  /** A constructor can be reached with all settings on one route, and its loop only on another. */
  private void fillInFromOtherRoutes() {
    Map<Site, List<ClientFact>> transactional =
        facts.pipelines().stream()
            .filter(PipelineFact::hasTransaction)
            .flatMap(each -> each.consumer().stream())
            .collect(Collectors.groupingBy(ClientFact::creation));
    for (ClientFact source : facts.consumers()) {
      List<ClientFact> readers = transactional.getOrDefault(source.creation(), List.of());
      if (source.isComplete()
          && !source.framework().managesClients()
          && !readers.isEmpty()
          && readers.stream()
              .flatMap(each -> each.configs().stream())
              .allMatch(config -> !config.complete() && config.unseen().isEmpty())) {
        filled.add(source.creation());
        facts.see(
            AssumedSettings.class,
            model -> new AssumedSettings(source.creation(), model.consumer(source)));
      }
    }
  }

  private void fillIn(Site user, List<ClientFact> described) {
    // A consumer that is created but never seen to poll can be the one that a loop is handed.
    boolean isHandedIn =
        facts.consumers().stream().noneMatch(consumer -> consumer.creation().equals(user));
    List<ClientFact> sources = isHandedIn && !use.idle().isEmpty() ? use.idle() : described;
    for (ClientFact source : sources) {
      facts.addConsumer(source);
      filled.add(user);
      facts.see(AssumedSettings.class, model -> new AssumedSettings(user, model.consumer(source)));
    }
  }

  private static List<ClientFact> preferring(Predicate<ClientFact> fits, List<ClientFact> all) {
    List<ClientFact> fitting = all.stream().filter(fits).toList();
    return fitting.isEmpty() ? all : fitting;
  }

  private static boolean hasGroup(ClientFact consumer) {
    return consumer.settings(UnusedSettings.GROUP_ID).findAny().isPresent();
  }

  private boolean isTransactional(Site user) {
    return facts.pipelines().stream()
        .filter(PipelineFact::hasTransaction)
        .anyMatch(
            each -> each.consumer().map(ClientFact::creation).orElse(each.entry()).equals(user));
  }

  /**
   * Of several files with all clients' settings, a transaction can only run with those that have an
   * id.
   */
  private boolean isBesideId(ClientFact consumer) {
    return !consumer.creation().isInCode()
        && beside(consumer, facts.producers(), file -> file).stream()
            .anyMatch(producer -> idOf(producer).isPresent());
  }

  /**
   * Returns the transactional producer of the consumer's file, or else the only producer of its
   * folder or module.
   */
  private Optional<ClientFact> producerBeside(
      ClientFact consumer, List<ClientFact> consumers, List<ClientFact> producers) {
    Optional<ClientFact> partner = Optional.empty();
    if (beside(consumer, consumers, file -> file).size() == 1) {
      partner =
          beside(consumer, producers, file -> file).stream()
              .filter(producer -> idOf(producer).isPresent())
              .findFirst();
    }
    for (Function<String, ?> scope :
        List.<Function<String, ?>>of(Folders::parent, modules::owning)) {
      List<ClientFact> near = beside(consumer, producers, scope);
      if (partner.isEmpty()
          && !use.sends()
          && near.size() == 1
          && beside(consumer, consumers, scope).size() == 1) {
        partner = Optional.of(near.get(0));
      }
    }
    return partner.filter(producer -> !serversOf(producer).differFrom(serversOf(consumer)));
  }

  private static List<ClientFact> beside(
      ClientFact client, List<ClientFact> others, Function<String, ?> scopeOfFile) {
    Object scope = scopeOfFile.apply(client.creation().file());
    return others.stream()
        .filter(other -> scopeOfFile.apply(other.creation().file()).equals(scope))
        .toList();
  }

  private static Optional<Site> idOf(ClientFact client) {
    return client
        .settings(UnusedSettings.TRANSACTIONAL_ID)
        .filter(UnusedSettings::isTransactionalId)
        .map(Setting::site)
        .findFirst();
  }

  private static Servers serversOf(ClientFact client) {
    return client
        .settings("bootstrap.servers")
        .findFirst()
        .flatMap(servers -> servers.value().text())
        .map(Servers::parse)
        .orElse(Servers.UNKNOWN);
  }
}
