package dev.eoslint.analyzer.analysis;

import dev.eoslint.analyzer.config.ConfigEntry;
import dev.eoslint.analyzer.config.ConfigFile;
import dev.eoslint.analyzer.config.EmbeddedFile;
import dev.eoslint.analyzer.config.Stages;
import dev.eoslint.analyzer.config.microprofile.MicroProfileConfig;
import dev.eoslint.analyzer.config.spring.ProfileActivation;
import dev.eoslint.analyzer.config.spring.SpringEnvironment;
import dev.eoslint.analyzer.infra.deployment.Deployments;
import dev.eoslint.analyzer.infra.deployment.Environment;
import dev.eoslint.analyzer.knowledge.names.LibraryName;
import dev.eoslint.analyzer.model.ApplicationModule;
import dev.eoslint.analyzer.model.AssumedSettings;
import dev.eoslint.analyzer.model.Client;
import dev.eoslint.analyzer.model.CoverageGap;
import dev.eoslint.analyzer.model.Environments;
import dev.eoslint.analyzer.model.IgnoredSetting;
import dev.eoslint.analyzer.model.KafkaApplication;
import dev.eoslint.analyzer.model.MainSetting;
import dev.eoslint.analyzer.model.Producer;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.project.Modules;
import dev.eoslint.analyzer.source.FileKind;
import dev.eoslint.analyzer.source.SourceFile;
import dev.eoslint.analyzer.source.SourceText;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Finds the files and scripts that name one of the three settings, and reach no application. The
 * reader of Dockerfiles has its own gaps.
 */
final class UntiedConfiguration {
  private static final Set<FileKind> KINDS =
      Set.of(
          FileKind.PROPERTIES,
          FileKind.YAML,
          FileKind.JSON,
          FileKind.HOCON,
          FileKind.DOTENV,
          FileKind.SHELL);

  private static final Pattern OWN_SETTINGS = Pattern.compile("\\.?eoslint\\.ya?ml");

  private final Workspace workspace;
  private final Deployments deployments;
  private final KafkaApplication application;
  private final Map<String, Set<MainSetting>> tied = new HashMap<>();
  private final Map<SourceFile, List<Site>> mentions = new LinkedHashMap<>();

  UntiedConfiguration(
      Workspace workspace,
      Deployments deployments,
      KafkaApplication application,
      List<SourceFile> files) {
    this.workspace = workspace;
    this.deployments = deployments;
    this.application = application;
    findTied();
    files.stream().filter(this::isCandidate).forEach(file -> mentions.put(file, mentionsIn(file)));
    mentions.values().removeIf(List::isEmpty);
  }

  List<CoverageGap> gapsIn(List<SourceFile> reported) {
    Stream<CoverageGap> ofFiles =
        reported.stream()
            .filter(mentions::containsKey)
            .flatMap(this::placesOfGaps)
            .map(
                site ->
                    new CoverageGap(
                        site,
                        CoverageGap.Kind.UNKNOWN_SETTING,
                        "The Kafka settings in this file were not checked: no client is seen to get them.",
                        "If production uses them, name the file, or its part as FILE#KEY, under 'configuration' in the settings."));
    Stream<CoverageGap> ofOverlays =
        unrendered()
            .map(UnattachedSetting::site)
            .filter(
                site ->
                    deployments.gaps().stream()
                        .noneMatch(gap -> gap.site().file().equals(site.file())))
            .distinct()
            .map(
                site ->
                    new CoverageGap(
                        site,
                        CoverageGap.Kind.UNKNOWN_SETTING,
                        "This part of the deployment was not rendered, and may change the Kafka settings.",
                        "Name the output of 'kustomize build' or 'helm template' under 'configuration' in the settings."));
    return Stream.concat(ofFiles, ofOverlays).toList();
  }

  List<UnattachedSetting> settings() {
    List<UnattachedSetting> all = new ArrayList<>(unrendered().toList());
    mentions.forEach(
        (file, sites) -> {
          Set<ApplicationModule> meant = meantBy(file);
          SourceText text = workspace.configuration().text(file).withoutComments();
          sites.forEach(
              site ->
                  MainSetting.namedIn(text.line(site.startLine()))
                      .forEach(setting -> all.add(new UnattachedSetting(setting, site, meant))));
        });
    return all;
  }

  /** Returns whether a client gets one of the settings from a file. */
  boolean reachesClient(String path) {
    return tied.containsKey(path);
  }

  /** Returns whether a file names any of the settings, and no client gets one of them. */
  boolean isWithoutEffect(String path) {
    return !reachesClient(path)
        && mentions.keySet().stream().anyMatch(file -> file.path().equals(path));
  }

  private Stream<UnattachedSetting> unrendered() {
    return application.producers().stream()
        .filter(producer -> !producer.identities().isEmpty())
        .map(Producer::module)
        .distinct()
        .flatMap(
            module ->
                environmentsOf(module)
                    .flatMap(each -> each.unrendered().stream())
                    .flatMap(
                        site ->
                            Stream.of(MainSetting.values())
                                .map(
                                    setting ->
                                        new UnattachedSetting(setting, site, Set.of(module)))));
  }

  private Stream<Environment> environmentsOf(ApplicationModule module) {
    return deployments.environments().getOrDefault(module, List.of()).stream();
  }

  /** Returns the modules whose containers get a file, or else those of the project around it. */
  private Set<ApplicationModule> meantBy(SourceFile file) {
    Modules modules = workspace.modules();
    Set<ApplicationModule> receivers =
        modules.all().stream()
            .filter(
                module ->
                    environmentsOf(module)
                        .flatMap(Environment::sources)
                        .anyMatch(file.path()::equals))
            .collect(Collectors.toSet());
    return receivers.isEmpty()
        ? modules.all().stream()
            .filter(modules.owning(file.path())::includes)
            .collect(Collectors.toSet())
        : receivers;
  }

  private void findTied() {
    deployments.gaps().forEach(gap -> tie(Stream.of(gap.site()), List.of(MainSetting.values())));
    Stream.<Client>concat(
            application.clients().stream(),
            application.consuming().assumedSettings().stream().map(AssumedSettings::source))
        .flatMap(client -> client.configs().stream())
        .flatMap(
            config ->
                Stream.concat(
                    config.settings().stream(),
                    config.ignored().stream().map(IgnoredSetting::setting)))
        .filter(setting -> LibraryName.GUARANTEE_KEY.matches(setting.key()))
        .forEach(
            setting ->
                tie(
                    Stream.concat(Stream.of(setting.site()), setting.value().origins().stream()),
                    MainSetting.namedIn(setting.key()).toList()));
    application.producers().stream()
        .flatMap(producer -> producer.identities().stream())
        .forEach(id -> tie(id.value().origins().stream(), List.of(MainSetting.TRANSACTIONAL_ID)));
  }

  /**
   * Each of a chart's values takes its own way to the pod, while another file is loaded as a whole.
   */
  private void tie(Stream<Site> sites, List<MainSetting> settings) {
    sites
        .map(Site::file)
        .forEach(
            file ->
                tied.computeIfAbsent(file, first -> EnumSet.noneOf(MainSetting.class))
                    .addAll(isValuesFile(file) ? settings : List.of(MainSetting.values())));
  }

  private static boolean isValuesFile(String path) {
    return FileKind.YAML.isOf(path) && Stages.wordsOf(path).contains("values");
  }

  private boolean isCandidate(SourceFile file) {
    return (file.matters() || isValuesFile(file.path()))
        && !file.test()
        && KINDS.contains(file.kind())
        && !FileKind.isDockerfile(file.path())
        && !OWN_SETTINGS.matcher(file.name()).matches()
        && !Environments.isDevelopment(file.name())
        && (!isPackaged(file) || isOfUndeployedProfile(file));
  }

  /** In a tree without pipelines, a file is judged by itself, unless it is embedded in another. */
  private Stream<Site> placesOfGaps(SourceFile file) {
    Optional<Site> first = mentions.getOrDefault(file, List.of()).stream().findFirst();
    List<Site> embedded =
        first.flatMap(any -> workspace.configuration().read(file)).stream()
            .flatMap(ConfigFile::entries)
            .filter(
                entry ->
                    EmbeddedFile.isNamed(entry.key())
                        && LibraryName.GUARANTEE_KEY.matches(entry.value()))
            .map(ConfigEntry::keySite)
            .toList();
    return embedded.isEmpty() && !application.flows().isEmpty()
        ? first.stream()
        : embedded.stream();
  }

  private boolean isPackaged(SourceFile file) {
    return (SpringEnvironment.reads(file.path()) || MicroProfileConfig.reads(file.path()))
        && !deployments.deploymentOnly().contains(file.path())
        && workspace.modules().withSources().contains(workspace.modules().owning(file.path()));
  }

  /**
   * The repository may lack the deployment of production, so its profile is not dropped in silence.
   */
  private boolean isOfUndeployedProfile(SourceFile file) {
    ApplicationModule owner = workspace.modules().owning(file.path());
    return file.name().contains("-")
        && workspace.activeProfiles().isEmpty()
        && environmentsOf(owner)
            .allMatch(
                each ->
                    each.activation() != ProfileActivation.OPEN
                        && !Stages.isProduction(each.name()))
        && application.clients().stream()
            .filter(client -> client.module().equals(owner))
            .flatMap(client -> client.configs().stream())
            .allMatch(config -> config.profile().isEmpty());
  }

  private List<Site> mentionsIn(SourceFile file) {
    SourceText text = workspace.configuration().text(file).withoutComments();
    return IntStream.rangeClosed(1, text.lineCount())
        .filter(
            number ->
                !MainSetting.namedIn(text.line(number))
                        .allMatch(tied.getOrDefault(file.path(), Set.of())::contains)
                    && !isSuperseded(text, number)
                    && !passesValueOn(text, number))
        .mapToObj(number -> new Site(text.path(), number, 1, number, 1))
        .toList();
  }

  /** In a list of variables, the value follows on the line after the name. */
  private boolean isSuperseded(SourceText text, int line) {
    int ofValue = text.line(line).stripLeading().startsWith("- name:") ? line + 1 : line;
    return deployments.superseded().stream()
        .anyMatch(site -> site.startLine() == ofValue && site.file().equals(text.path()));
  }

  /** The setting then stands in the values file, which is tied or a gap by itself. */
  private boolean passesValueOn(SourceText text, int line) {
    int templates = text.path().lastIndexOf("templates/");
    return templates >= 0
        && text.line(line).contains(".Values.")
        && tied.keySet().stream()
            .anyMatch(file -> file.startsWith(text.path().substring(0, templates)));
  }
}
