package dev.eoslint.analyzer.dialect.settings;

import dev.eoslint.analyzer.dialect.spi.Dialect;
import dev.eoslint.analyzer.dialect.spi.DialectSession;
import dev.eoslint.analyzer.dialect.spi.ModuleContext;
import dev.eoslint.analyzer.dialect.spi.Triggers;
import dev.eoslint.analyzer.engine.interpreter.Interpreter;
import dev.eoslint.analyzer.engine.spi.LibrarySemantics;
import dev.eoslint.analyzer.environment.CandidateFiles;
import dev.eoslint.analyzer.facts.ClientFact;
import dev.eoslint.analyzer.facts.FactCollector;
import dev.eoslint.analyzer.kafka.ClientRole;
import dev.eoslint.analyzer.model.ClientConfig;
import dev.eoslint.analyzer.model.ConstantId;
import dev.eoslint.analyzer.model.Framework;
import dev.eoslint.analyzer.model.Setting;
import dev.eoslint.analyzer.project.AnalysisUnit;
import dev.eoslint.analyzer.source.SourceFile;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Reads the files and maps that no client is seen to get, and assumes the pipelines that the code
 * leaves open. It comes after all dialects that find clients.
 */
public final class SettingsDialect implements Dialect {

  @Override
  public Triggers triggers() {
    return Triggers.listed("settings");
  }

  @Override
  public DialectSession open(ModuleContext module) {
    return new Session(module);
  }

  private static final class Session implements DialectSession {
    private final ModuleContext module;
    private final LoopTransactions loops;
    private final Layers layers;
    private final ReplacedIds replacedIds = new ReplacedIds();
    private final List<UnusedSettings> maps = new ArrayList<>();
    private Restatements restatements = new Restatements(Set.of());

    Session(ModuleContext module) {
      this.module = module;
      this.layers = new Layers(module.keys());
      this.loops = new LoopTransactions(module.facts());
    }

    @Override
    public List<LibrarySemantics> semantics() {
      return List.of(loops, layers, replacedIds);
    }

    @Override
    public void runUnreached(
        Interpreter interpreter, Predicate<SourceFile> own, Predicate<MethodSymbol> claimed) {
      restatements = new Restatements(Set.copyOf(interpreter.enteredMethods()));
      if (!isLibrary()) {
        maps.addAll(new SettingsMaps(module, interpreter).in(own));
      }
    }

    @Override
    public void finish() {
      for (CandidateFiles files : module.configurations().candidateFiles()) {
        module.facts().sightings().forEach(client -> separate(client, files));
      }
    }

    private static void separate(ClientFact client, CandidateFiles files) {
      List<ClientConfig> joined = client.configs();
      client.configure(joined.stream().flatMap(config -> files.separate(config).stream()).toList());
      if (client.configs().size() > joined.size()
          && !client.identities().isEmpty()
          && client.framework() == Framework.KAFKA_CLIENTS) {
        client.replaceIdentities(List.of());
        client.settings(UnusedSettings.TRANSACTIONAL_ID).distinct().forEach(client::addIdentity);
      }
    }

    @Override
    public void conclude() {
      loops.assumePipelines();
      FactCollector facts = module.facts();
      Definitions definitions = new Definitions(module);
      facts.sightings().forEach(new LostValues(definitions)::assumeIn);
      definitions
          .constantIdsInCode()
          .filter(id -> !replacedIds.include(id))
          .map(ConstantId::new)
          .forEach(facts::see);
      ClientUse use = ClientUse.of(facts);
      List<UnusedSettings> unused =
          new ArrayList<>(withoutReplacedDefaults(layers.combine(maps, use.origins())));
      SettingsFiles files = new SettingsFiles(module.keys());
      module
          .configurations()
          .standaloneFiles()
          .forEach((file, content) -> unused.addAll(files.read(file.name(), content)));
      module
          .configurations()
          .unloadedAttachments()
          .forEach(file -> unused.addAll(files.read(file.name(), file.content())));
      unused.removeIf(
          settings -> !settings.isClientFile() && (isLibrary() || use.takesFrom(settings)));

      List<UnusedSettings> ofLibraries = ofLibraries(files, use);
      ofLibraries.stream()
          .filter(settings -> !unused.contains(settings))
          .toList()
          .forEach(unused::add);
      List<ClientFact> consumers = new ArrayList<>();
      for (UnusedSettings settings : unused) {
        ClientFact client = settings.client();
        if (settings.config().role() == ClientRole.CONSUMER) {
          consumers.add(client);
          if (settings.isClientFile()) {
            facts.addConsumer(client);
          }
        } else if (settings.isClientFile() || use.lacksTransactionalId()) {
          facts.addProducer(client);
        }
      }
      Pairing pairing = new Pairing(module, use);
      if (!isLibrary()) {
        pairing.pair(consumers);
        new MergedSettings(restatements, settingsOfClients(), unused).assumeIn(facts);
        new KeySearch(module, use, restatements, definitions).assumeBeside(pairing.filled());
      } else if (!ofLibraries.isEmpty()) {
        pairing.fillIn(consumers);
      }
    }

    /**
     * A library that names a transactional file of its own does not leave it all to its callers.
     */
    private List<UnusedSettings> ofLibraries(SettingsFiles files, ClientUse use) {
      if (use.producers().isEmpty()
          || !use.lacksTransactionalId()
          || module.facts().scopes().isEmpty()) {
        return List.of();
      }
      return module.configurations().namedSharedFiles().entrySet().stream()
          .map(file -> files.read(file.getKey().name(), file.getValue()))
          .filter(all ->
              all.stream()
                  .anyMatch(
                      settings -> settings.config().mentions(UnusedSettings.TRANSACTIONAL_ID)))
          .flatMap(List::stream)
          .toList();
    }

    private List<Setting> settingsOfClients() {
      return module.facts().sightings().stream()
          .flatMap(client -> client.configs().stream())
          .flatMap(config -> config.settings().stream())
          .toList();
    }

    /** Makes the defaults unknown that code may replace: those of clients, and of unused maps. */
    private List<UnusedSettings> withoutReplacedDefaults(List<UnusedSettings> unused) {
      List<ClientFact> clients = module.facts().sightings();
      List<Setting> ofClients = settingsOfClients();
      clients.forEach(client -> restatements.applyTo(client, ofClients));
      List<Setting> known =
          Stream.concat(
                  ofClients.stream().filter(setting -> !setting.conditional()),
                  unused.stream().flatMap(map -> map.config().settings().stream()))
              .toList();
      return unused.stream()
          .map(map ->
              new UnusedSettings(
                  map.site(),
                  restatements.applyTo(map.config(), known, key -> layers.isHandedOn(map)),
                  map.isClientFile()))
          .toList();
    }

    /** The applications of a shared library decide what its settings are used for. */
    private boolean isLibrary() {
      return module.unit().kind() == AnalysisUnit.Kind.SHARED_LIBRARY;
    }
  }
}
