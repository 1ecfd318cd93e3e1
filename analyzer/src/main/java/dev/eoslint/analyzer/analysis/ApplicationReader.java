package dev.eoslint.analyzer.analysis;

import dev.eoslint.analyzer.config.ConfigurationFiles;
import dev.eoslint.analyzer.dialect.effect.catalogue.DeclaredClient;
import dev.eoslint.analyzer.dialect.spi.DialectSession;
import dev.eoslint.analyzer.dialect.spi.KnownLibraries;
import dev.eoslint.analyzer.dialect.spi.ModuleContext;
import dev.eoslint.analyzer.dialect.spi.Triggers;
import dev.eoslint.analyzer.engine.entry.EntryPoints;
import dev.eoslint.analyzer.engine.entry.RelevanceFilter;
import dev.eoslint.analyzer.engine.interpreter.Interpreter;
import dev.eoslint.analyzer.engine.jdk.JdkSemantics;
import dev.eoslint.analyzer.engine.spi.CompositeFramework;
import dev.eoslint.analyzer.engine.spi.LibrarySemantics;
import dev.eoslint.analyzer.environment.Configurations;
import dev.eoslint.analyzer.facts.FactCollector;
import dev.eoslint.analyzer.frontend.java.parse.JavaFileParser;
import dev.eoslint.analyzer.infra.broker.BrokerReader;
import dev.eoslint.analyzer.infra.broker.BrokerSettings;
import dev.eoslint.analyzer.infra.broker.BrokerSide;
import dev.eoslint.analyzer.infra.deployment.DeploymentReader;
import dev.eoslint.analyzer.infra.deployment.Deployments;
import dev.eoslint.analyzer.kafka.ConfigKeys;
import dev.eoslint.analyzer.kafka.KafkaVersion;
import dev.eoslint.analyzer.link.ModelAssembly;
import dev.eoslint.analyzer.model.KafkaApplication;
import dev.eoslint.analyzer.project.BuildFiles;
import dev.eoslint.analyzer.project.ModuleVersions;
import dev.eoslint.analyzer.project.Modules;
import dev.eoslint.analyzer.source.Notice;
import dev.eoslint.analyzer.source.SourceTree;
import dev.eoslint.analyzer.source.TriggerWords;
import dev.eoslint.analyzer.symbols.JavaProject;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Reads the Kafka application out of a tree. Needs a deep stack for deeply nested code. */
public final class ApplicationReader {

  private static final Triggers TRIGGERS = Dialects.triggers(Dialects.BUILT_IN);

  private final KnownLibraries libraries;
  private final SourceTree sources;
  private final Modules modules;
  private final Deployments deployments;
  private final BrokerSide brokers;
  private final ModuleVersions versions;
  private final Configurations configurations;
  private final FactCollector facts = new FactCollector();

  private ApplicationReader(KnownLibraries libraries, SourceTree sources) {
    this.libraries = libraries;
    this.sources = sources;
    BuildFiles buildFiles = BuildFiles.read(sources);
    ConfigurationFiles files = new ConfigurationFiles(sources);
    this.modules = Modules.of(buildFiles, files);
    this.deployments = DeploymentReader.read(files, modules);
    this.brokers = BrokerReader.read(files, deployments.containers(), modules);
    this.versions = ModuleVersions.read(buildFiles, files, modules);
    this.configurations = Configurations.read(sources, files, modules, deployments.environment());
  }

  /** Returns the words that make a file worth understanding. */
  public static TriggerWords triggerWords() {
    return TriggerWords.of(TRIGGERS.source(), TRIGGERS.configuration());
  }

  /** Loads what reads Java, so that the first application is read sooner. */
  public static void prepare() {
    JavaFileParser.prepare();
  }

  /**
   * Reads the application in {@code sources}.
   *
   * @param libraries what is known of libraries
   * @param kafkaVersion the version of the Kafka clients to assume; when it is absent, the lowest
   *     that build files show, or else the newest known one
   * @param clients what the settings say of classes with effects outside of Kafka
   */
  public static ReadApplication read(
      KnownLibraries libraries,
      SourceTree sources,
      Optional<KafkaVersion> kafkaVersion,
      List<DeclaredClient> clients) {
    try (JavaFileParser parser = new JavaFileParser()) {
      return new ApplicationReader(libraries, sources).read(parser, kafkaVersion, clients);
    }
  }

  private ReadApplication read(
      JavaFileParser parser, Optional<KafkaVersion> kafkaVersion, List<DeclaredClient> clients) {
    List<LibrarySemantics> semantics = new ArrayList<>();
    JavaProject project =
        new JavaProject(
            sources, parser, name -> semantics.stream().anyMatch(each -> each.knowsType(name)));
    ModuleContext module =
        new ModuleContext(project, configurations, modules, libraries.with(clients), facts);
    List<DialectSession> sessions =
        Dialects.BUILT_IN.stream().map(dialect -> dialect.open(module)).toList();
    sessions.forEach(session -> semantics.addAll(session.semantics()));
    semantics.add(new JdkSemantics(configurations, configurations));
    EntryPoints roots =
        EntryPoints.of(project, new RelevanceFilter(TRIGGERS.clients(), TRIGGERS.hints()));
    Interpreter interpreter =
        new Interpreter(
            roots,
            semantics,
            new CompositeFramework(
                sessions.stream().flatMap(session -> session.frameworks().stream()).toList()));
    execute(roots, sessions, interpreter);
    sessions.forEach(DialectSession::finish);
    ConfigKeys keys = libraries.keys();
    KafkaApplication application =
        new ModelAssembly(facts, modules)
            .assemble(
                keys,
                versions.versions(kafkaVersion, keys.newestRelease()),
                deployments.all(),
                brokers,
                BrokerSettings.in(configurations.files()));
    return new ReadApplication(
        application,
        notices(project, interpreter),
        facts.gaps(),
        project.parsedFiles() + configurations.files().size(),
        usesKafka(project));
  }

  private void execute(EntryPoints roots, List<DialectSession> sessions, Interpreter interpreter) {
    for (MethodSymbol main : roots.mains()) {
      facts.startExecution(Optional.of(main.owner().qualifiedName()));
      interpreter.runRoot(main, List.of());
    }
    sessions.forEach(session -> session.runEntryPoints(interpreter));
    roots.runRemaining(
        interpreter,
        method -> {
          facts.startExecution(Optional.empty());
          interpreter.runRoot(method, List.of());
        });
  }

  private List<Notice> notices(JavaProject project, Interpreter interpreter) {
    List<Notice> notices = new ArrayList<>(sources.notices());
    notices.addAll(project.notices());
    notices.addAll(configurations.notices());
    notices.addAll(interpreter.faults());
    notices.addAll(LargeRoots.notices(interpreter.exhaustedRoots()));
    LargeRoots.ofDetours(interpreter.longDetours()).ifPresent(notices::add);
    return notices.stream().distinct().sorted().toList();
  }

  private boolean usesKafka(JavaProject project) {
    return !project.mattering().isEmpty()
        || configurations.files().keySet().stream().anyMatch(file -> file.matters());
  }
}
