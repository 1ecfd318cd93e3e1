package dev.eoslint.analyzer.analysis;

import dev.eoslint.analyzer.config.ConfigFile;
import dev.eoslint.analyzer.config.ConfigurationFiles;
import dev.eoslint.analyzer.dialect.effect.catalogue.DeclaredClient;
import dev.eoslint.analyzer.dialect.spi.KnownLibraries;
import dev.eoslint.analyzer.dialect.spi.Triggers;
import dev.eoslint.analyzer.environment.Configurations;
import dev.eoslint.analyzer.frontend.java.JavaFrontend;
import dev.eoslint.analyzer.frontend.java.parse.JavaFileParser;
import dev.eoslint.analyzer.infra.broker.BrokerReader;
import dev.eoslint.analyzer.infra.broker.BrokerSettings;
import dev.eoslint.analyzer.infra.deployment.DeploymentReader;
import dev.eoslint.analyzer.infra.deployment.Deployments;
import dev.eoslint.analyzer.kafka.KafkaVersion;
import dev.eoslint.analyzer.link.Linker;
import dev.eoslint.analyzer.model.CoverageGap;
import dev.eoslint.analyzer.model.KafkaApplication;
import dev.eoslint.analyzer.model.KafkaVersions;
import dev.eoslint.analyzer.project.BuildFiles;
import dev.eoslint.analyzer.project.ModuleFiles;
import dev.eoslint.analyzer.project.ModuleVersions;
import dev.eoslint.analyzer.project.Modules;
import dev.eoslint.analyzer.project.Project;
import dev.eoslint.analyzer.source.FileKind;
import dev.eoslint.analyzer.source.Notice;
import dev.eoslint.analyzer.source.SourceFile;
import dev.eoslint.analyzer.source.SourceTree;
import dev.eoslint.analyzer.source.TriggerWords;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Reads the Kafka application out of a tree. Needs a deep stack for deeply nested code. */
public final class ApplicationReader {
  private ApplicationReader() {}

  /** Returns the words that make a file worth understanding. */
  public static TriggerWords triggerWords() {
    Triggers triggers = Dialects.triggers(Dialects.BUILT_IN);
    return TriggerWords.of(triggers.source(), triggers.configuration());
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

    return read(libraries, new Project(sources, BuildFiles.read(sources)), kafkaVersion, clients);
  }

  /** Reads the application in a project whose build files have been read. */
  public static ReadApplication read(
      KnownLibraries libraries,
      Project project,
      Optional<KafkaVersion> kafkaVersion,
      List<DeclaredClient> clients) {
    SourceTree sources = project.sources();
    BuildFiles buildFiles = project.buildFiles();
    ConfigurationFiles files = new ConfigurationFiles(sources, buildFiles::filterOf);
    JavaFrontend frontend = new JavaFrontend(sources);
    Modules modules = ImportedModules.addTo(Modules.of(buildFiles, files), sources, frontend);
    Deployments deployments = DeploymentReader.read(files, modules);
    KafkaVersions versions =
        ModuleVersions.read(buildFiles, modules)
            .versions(kafkaVersion, libraries.keys().newestRelease());

    Workspace workspace =
        new Workspace(
            modules,
            new ModuleFiles(sources, modules),
            files,
            frontend,
            deployments.environment(),
            versions,
            libraries.with(clients),
            Dialects.BUILT_IN);
    List<UnitFacts> units = new Scheduler(workspace).analyse();

    Map<SourceFile, ConfigFile> aboutKafka = new LinkedHashMap<>();
    List<SourceFile> configuration =
        sources.files().stream().filter(Configurations::isRelevant).toList();
    configuration.stream()
        .filter(SourceFile::matters)
        .forEach(file -> files.read(file).ifPresent(content -> aboutKafka.put(file, content)));
    KafkaApplication application =
        Linker.link(
            units.stream().map(UnitFacts::model).toList(),
            libraries.keys(),
            versions,
            deployments.all(),
            BrokerReader.read(files, deployments.containers(), modules),
            BrokerSettings.in(aboutKafka));

    Set<Notice> notices = new TreeSet<>(sources.notices());
    notices.addAll(frontend.notices());
    aboutKafka.values().forEach(content -> notices.addAll(content.notices()));
    units.forEach(unit -> notices.addAll(unit.faults()));
    Set<CoverageGap> gaps = new TreeSet<>(buildFiles.gaps());
    units.forEach(unit -> gaps.addAll(unit.gaps()));
    return new ReadApplication(
        application,
        List.copyOf(notices),
        List.copyOf(gaps),
        frontend.parsedFiles().size() + configuration.size(),
        !sources.mattering(FileKind.JAVA).isEmpty() || !aboutKafka.isEmpty());
  }
}
