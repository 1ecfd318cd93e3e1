package dev.eoslint.analyzer.analysis;

import dev.eoslint.analyzer.config.ConfigFile;
import dev.eoslint.analyzer.config.ConfigurationFiles;
import dev.eoslint.analyzer.coverage.Brokers;
import dev.eoslint.analyzer.dialect.effect.catalogue.Catalogue;
import dev.eoslint.analyzer.dialect.effect.catalogue.DeclaredClient;
import dev.eoslint.analyzer.dialect.spi.Dialect;
import dev.eoslint.analyzer.dialect.spi.Triggers;
import dev.eoslint.analyzer.environment.Configurations;
import dev.eoslint.analyzer.frontend.java.JavaFrontend;
import dev.eoslint.analyzer.frontend.java.parse.JavaFileParser;
import dev.eoslint.analyzer.infra.broker.BrokerReader;
import dev.eoslint.analyzer.infra.broker.BrokerSettings;
import dev.eoslint.analyzer.infra.broker.BrokerSide;
import dev.eoslint.analyzer.infra.deployment.DeploymentEnvironment;
import dev.eoslint.analyzer.infra.deployment.DeploymentReader;
import dev.eoslint.analyzer.infra.deployment.Deployments;
import dev.eoslint.analyzer.infra.deployment.StatedDeployments;
import dev.eoslint.analyzer.link.Linker;
import dev.eoslint.analyzer.model.CoverageGap;
import dev.eoslint.analyzer.model.KafkaApplication;
import dev.eoslint.analyzer.model.KafkaVersions;
import dev.eoslint.analyzer.model.RuntimeFacts;
import dev.eoslint.analyzer.model.Setting;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.project.BuildFiles;
import dev.eoslint.analyzer.project.ModuleFiles;
import dev.eoslint.analyzer.project.ModuleVersions;
import dev.eoslint.analyzer.project.Modules;
import dev.eoslint.analyzer.project.NewerRelease;
import dev.eoslint.analyzer.project.Project;
import dev.eoslint.analyzer.project.VersionGaps;
import dev.eoslint.analyzer.receiver.RepositoryReceivers;
import dev.eoslint.analyzer.source.Deferred;
import dev.eoslint.analyzer.source.FileKind;
import dev.eoslint.analyzer.source.Notice;
import dev.eoslint.analyzer.source.SourceFile;
import dev.eoslint.analyzer.source.SourceTree;
import dev.eoslint.analyzer.source.TriggerWords;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Reads the Kafka application out of a tree. Needs a deep stack for deeply nested code. */
public final class ApplicationReader {
  private ApplicationReader() {}

  /** Returns the words that make a file worth understanding. */
  public static TriggerWords triggerWords() {
    Triggers triggers = Dialects.triggers(Dialects.builtIn(Catalogue::load));
    return TriggerWords.of(triggers.source(), triggers.configuration());
  }

  /** Loads what reads Java, so that the first application is read sooner. */
  public static void prepare() {
    JavaFileParser.prepare();
  }

  /**
   * Reads as much of the application in a project as the findings in {@code reported} depend on.
   */
  public static ReadApplication read(
      KnownLibraries libraries,
      Project project,
      List<SourceFile> reported,
      ReadOptions options,
      List<DeclaredClient> clients) {
    return read(
        Dialects.builtIn(new Deferred<>(() -> libraries.effects().with(clients))),
        libraries,
        project,
        reported,
        options);
  }

  static ReadApplication read(
      List<Dialect> dialects,
      KnownLibraries libraries,
      Project project,
      List<SourceFile> reported,
      ReadOptions options) {
    KotlinReading kotlin = new KotlinReading(project, options, ApplicationReader::triggerWords);
    SourceTree sources = kotlin.sources();
    BuildFiles buildFiles = project.buildFiles();
    ConfigurationFiles files = new ConfigurationFiles(sources, buildFiles::filterOf);
    Modules graph =
        ImportedModules.addTo(Modules.of(buildFiles, files), sources, new JavaFrontend(sources));
    ModuleFiles moduleFiles = new ModuleFiles(sources, graph);
    Set<Notice> notices = new TreeSet<>();
    Modules modules =
        graph.withServices(
            module -> launches(moduleFiles.treeOf(List.of(module)), dialects, notices));
    RuntimeFacts runtime = options.runtime();
    Deployments deployments =
        options
            .cache()
            .deployments
            .get(
                sources,
                List.of(modules, runtime.configuration()),
                tree ->
                    DeploymentReader.read(
                        files.readingFrom(tree), modules, runtime.configuration()));
    StatedDeployments stated = new StatedDeployments(runtime.instances(), modules);
    List<DeploymentEnvironment> wanted = deployments.combinations();
    KafkaVersions versions =
        ModuleVersions.read(buildFiles, modules)
            .versions(options.kafkaVersion(), libraries.keys().newestRelease());

    Workspace workspace =
        new Workspace(
            modules,
            moduleFiles,
            files,
            wanted.get(0),
            runtime.activeProfiles().stream().map(RuntimeFacts.Profile::name).toList(),
            versions,
            libraries,
            dialects,
            options.progress(),
            Map.of(),
            options.classPaths().builtIn(),
            options.demand(),
            new RepositoryReceivers(sources, modules, moduleFiles, files, JavaFrontend::new));
    AnalyzedUnits analyzed =
        AnalyzedUnits.of(
            workspace,
            wanted.subList(1, wanted.size()),
            sources,
            kotlin.inPlaceOf(reported),
            options);
    List<DeploymentEnvironment> combinations = analyzed.combinations();
    List<UnitFacts> units =
        analyzed.units().stream().flatMap(each -> each.values().stream()).toList();

    Map<SourceFile, ConfigFile> aboutKafka = new LinkedHashMap<>();
    sources.files().stream()
        .filter(Configurations::isRelevant)
        .filter(SourceFile::matters)
        .forEach(file -> files.read(file).ifPresent(content -> aboutKafka.put(file, content)));
    BrokerSide brokers = BrokerReader.read(files, deployments.containers(), modules);
    List<Setting> brokerSettings = BrokerSettings.in(aboutKafka);
    UnitModels models =
        new UnitModels(
            modules,
            IntStream.range(0, combinations.size())
                .mapToObj(index ->
                    new UnitModels.Combination(
                        combinations.get(index).names(),
                        stated.addTo(deployments.in(combinations.get(index))),
                        analyzed.modelsIn(index)))
                .toList(),
            (parts, deployed) ->
                Linker.link(
                    parts,
                    libraries.keys(),
                    versions,
                    deployed,
                    brokers,
                    brokerSettings,
                    runtime.transactionalTopics()),
            module -> launches(moduleFiles.treeOf(List.of(module)), dialects, notices));
    KafkaApplication application = models.linked(models.all());
    UntiedConfiguration untied =
        new UntiedConfiguration(
            workspace,
            deployments,
            application,
            sources,
            units.stream().flatMap(unit -> unit.endpoints().stream()).distinct().toList());

    notices.addAll(sources.notices());
    notices.addAll(stated.notes());
    notices.addAll(deployments.errors());
    notices.addAll(
        new IneffectiveFiles(workspace, deployments, application, untied).errors(models.all()));
    aboutKafka
        .values()
        .forEach(content -> notices.addAll(deployments.withoutGaps(content.notices())));
    units.forEach(unit -> notices.addAll(unit.notices()));
    Set<CoverageGap> gaps = new TreeSet<>(buildFiles.gaps());
    gaps.addAll(VersionGaps.of(sources, modules, versions));
    gaps.addAll(deployments.gaps());
    gaps.addAll(analyzed.gaps());
    gaps.addAll(untied.gapsIn(reported));
    units.forEach(unit -> gaps.addAll(unit.gaps()));
    Set<String> parsed =
        units.stream().flatMap(unit -> unit.parsed().stream()).collect(Collectors.toSet());
    Set<String> parsedSources = parsed.stream().map(kotlin::sourceOf).collect(Collectors.toSet());

    return kotlin.finish(
        parsed,
        reported,
        new ReadApplication(
            application,
            models,
            List.copyOf(notices),
            List.copyOf(gaps),
            Brokers.ofKafka(
                analyzed.units().get(0).values().stream()
                    .flatMap(unit -> unit.endpoints().stream())
                    .toList(),
                sources,
                aboutKafka),
            (int)
                reported.stream()
                    .filter(file ->
                        parsedSources.contains(file.path()) || Configurations.isRelevant(file))
                    .count(),
            !sources.mattering(FileKind.JAVA).isEmpty()
                || !aboutKafka.isEmpty()
                || !application.flows().isEmpty(),
            analyzed.withLibraries(),
            new UnreadLibraries(sources, modules, options.classPaths()),
            Set.of(),
            Set.of(),
            NewerRelease.in(modules, versions),
            untied.settings()));
  }

  /** A module on which a dialect fails stays a library, whose code its users still analyze. */
  private static boolean launches(SourceTree module, List<Dialect> dialects, Set<Notice> faults) {
    try {
      return dialects.stream().anyMatch(dialect -> dialect.launches(module));
    } catch (RuntimeException | StackOverflowError | AssertionError | LinkageError fault) {
      String place = module.files().stream().findFirst().map(SourceFile::path).orElse(".");
      faults.add(
          Notice.ofFault(
              Site.startOf(place),
              "Whether the module of this file starts an application was not checked",
              fault));
      return false;
    }
  }
}
