package dev.eoslint.analyzer.dialect.settings;

import dev.eoslint.analyzer.dialect.spi.Dialect;
import dev.eoslint.analyzer.dialect.spi.DialectSession;
import dev.eoslint.analyzer.dialect.spi.ModuleContext;
import dev.eoslint.analyzer.dialect.spi.Triggers;
import dev.eoslint.analyzer.engine.interpreter.Interpreter;
import dev.eoslint.analyzer.engine.spi.LibrarySemantics;
import dev.eoslint.analyzer.facts.ClientFact;
import dev.eoslint.analyzer.facts.FactCollector;
import dev.eoslint.analyzer.kafka.ClientRole;
import dev.eoslint.analyzer.project.AnalysisUnit;
import dev.eoslint.analyzer.source.SourceFile;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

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
    private final List<UnusedSettings> maps = new ArrayList<>();

    Session(ModuleContext module) {
      this.module = module;
      this.loops = new LoopTransactions(module.facts());
    }

    @Override
    public List<LibrarySemantics> semantics() {
      return List.of(loops);
    }

    @Override
    public void runUnreached(
        Interpreter interpreter, Predicate<SourceFile> own, Predicate<MethodSymbol> claimed) {
      if (!isLibrary()) {
        maps.addAll(new SettingsMaps(module, interpreter).in(own));
      }
    }

    @Override
    public void conclude() {
      loops.assumePipelines();
      FactCollector facts = module.facts();
      ClientUse use = ClientUse.of(facts);
      List<UnusedSettings> unused = new ArrayList<>(maps);
      SettingsFiles files = new SettingsFiles(module.keys());
      module
          .configurations()
          .standaloneFiles()
          .forEach(
              (file, content) -> {
                unused.addAll(files.read(file, content));
                EmbeddedFiles.gaps(content).forEach(facts::addGap);
              });
      unused.removeIf(
          settings -> !settings.isClientFile() && (isLibrary() || use.takesFrom(settings)));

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
      if (!isLibrary()) {
        new Pairing(facts, module.modules(), use).pair(consumers);
      }
    }

    /** The applications of a shared library decide what its settings are used for. */
    private boolean isLibrary() {
      return module.unit().kind() == AnalysisUnit.Kind.SHARED_LIBRARY;
    }
  }
}
