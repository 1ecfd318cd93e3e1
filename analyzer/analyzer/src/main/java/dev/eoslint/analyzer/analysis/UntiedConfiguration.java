package dev.eoslint.analyzer.analysis;

import dev.eoslint.analyzer.config.AttachedFile;
import dev.eoslint.analyzer.config.ConfigEntry;
import dev.eoslint.analyzer.config.ConfigFile;
import dev.eoslint.analyzer.config.EmbeddedFile;
import dev.eoslint.analyzer.config.Stages;
import dev.eoslint.analyzer.config.ValueStyle;
import dev.eoslint.analyzer.config.microprofile.MicroProfileConfig;
import dev.eoslint.analyzer.config.spring.ProfileActivation;
import dev.eoslint.analyzer.config.spring.SpringEnvironment;
import dev.eoslint.analyzer.coverage.Endpoint;
import dev.eoslint.analyzer.infra.deployment.Deployments;
import dev.eoslint.analyzer.infra.deployment.StatedFile;
import dev.eoslint.analyzer.infra.workload.Unrendered;
import dev.eoslint.analyzer.knowledge.names.LibraryName;
import dev.eoslint.analyzer.knowledge.names.Words;
import dev.eoslint.analyzer.model.ApplicationModule;
import dev.eoslint.analyzer.model.AssumedSettings;
import dev.eoslint.analyzer.model.Candidate.Doubt;
import dev.eoslint.analyzer.model.Client;
import dev.eoslint.analyzer.model.Consumer;
import dev.eoslint.analyzer.model.CoverageGap;
import dev.eoslint.analyzer.model.Environments;
import dev.eoslint.analyzer.model.IgnoredSetting;
import dev.eoslint.analyzer.model.KafkaApplication;
import dev.eoslint.analyzer.model.MainSetting;
import dev.eoslint.analyzer.model.Producer;
import dev.eoslint.analyzer.model.Provenance;
import dev.eoslint.analyzer.model.SettingResolver;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.source.FileKind;
import dev.eoslint.analyzer.source.SourceFile;
import dev.eoslint.analyzer.source.SourceText;
import dev.eoslint.analyzer.source.SourceTree;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the files of any kind that may set one of the three settings, and reach no application. The
 * reader of Dockerfiles has its own gaps.
 */
final class UntiedConfiguration {
  private static final Pattern OWN_SETTINGS = Pattern.compile("\\.?eoslint[.-].*");

  private final Workspace workspace;
  private final Deployments deployments;
  private final KafkaApplication application;
  private final Map<String, Set<MainSetting>> tied = new HashMap<>();
  private final FileAudience audience;
  private final Set<ApplicationModule> consuming;
  private final OutsideValues values;
  private final Set<String> withKeys = new HashSet<>();
  private final Map<SourceFile, List<UnattachedSetting>> open = new LinkedHashMap<>();
  private final List<UnattachedSetting> servers;
  private final List<UnattachedSetting> presumed;

  UntiedConfiguration(
      Workspace workspace,
      Deployments deployments,
      KafkaApplication application,
      SourceTree sources,
      List<Endpoint> endpoints) {
    this.workspace = workspace;
    this.deployments = deployments;
    this.application = application;
    this.audience =
        new FileAudience(
            workspace,
            deployments,
            Stream.concat(
                    application.clients().stream().map(Client::module),
                    endpoints.stream().map(each -> workspace.modules().owning(each.site().file())))
                .collect(Collectors.toSet()));
    this.consuming =
        Stream.concat(
                application.consumers().stream().map(Consumer::module),
                endpoints.stream()
                    .filter(each -> each.role() != Endpoint.Role.SEND)
                    .map(each -> workspace.modules().owning(each.site().file())))
            .collect(Collectors.toSet());
    this.values =
        new OutsideValues(
            workspace.configuration(),
            new FeedingNames(application, workspace.configuration()).all());
    this.presumed = new PresumedFiles(workspace, deployments, application).settings();
    findTied();
    values.candidatesIn(sources, this::isCandidate).stream()
        .filter(audience::mayBeForProduction)
        .forEach(this::search);
    this.servers =
        new UnseenServers(workspace, deployments, application, endpoints)
            .except(
                open.values().stream()
                    .flatMap(List::stream)
                    .filter(each -> each.setting() == MainSetting.TRANSACTIONAL_ID)
                    .flatMap(each -> each.modules().stream())
                    .collect(Collectors.toSet()));
  }

  List<CoverageGap> gapsIn(List<SourceFile> reported) {
    Stream<CoverageGap> ofFiles =
        Stream.concat(
                reported.stream().filter(open::containsKey),
                open.keySet().stream().filter(file -> file.kind() == FileKind.OTHER_TEXT))
            .flatMap(file ->
                open.getOrDefault(file, List.of()).stream()
                    .limit(1)
                    .flatMap(first -> gapsOf(file, first)));
    Stream<UnattachedSetting> ofOverlays =
        unrendered()
            .filter(each ->
                deployments.gaps().stream()
                    .noneMatch(gap -> gap.site().file().equals(each.site().file())));
    return Stream.concat(
            ofFiles,
            Stream.of(ofOverlays, servers.stream(), presumed.stream())
                .flatMap(Function.identity())
                .map(each ->
                    new CoverageGap(
                        each.site(), CoverageGap.Kind.UNKNOWN_SETTING, each.reason(), each.step()))
                .distinct())
        .toList();
  }

  List<UnattachedSetting> settings() {
    return Stream.of(
            unrendered(),
            open.values().stream().flatMap(List::stream),
            servers.stream(),
            presumed.stream())
        .flatMap(Function.identity())
        .toList();
  }

  /** Returns whether a client gets one of the settings from a file. */
  boolean reachesClient(String path) {
    return tied.containsKey(path);
  }

  /** Returns whether a file names any of the settings, and no client gets one of them. */
  boolean isWithoutEffect(String path) {
    return !reachesClient(path) && withKeys.contains(path);
  }

  private Stream<UnattachedSetting> unrendered() {
    return application.producers().stream()
        .filter(producer -> !producer.identities().isEmpty())
        .map(Producer::module)
        .distinct()
        .flatMap(module ->
            deployments
                .environmentsOf(module)
                .flatMap(each -> each.unrendered().stream())
                .flatMap(part ->
                    Stream.of(MainSetting.values())
                        .map(setting -> unattached(setting, part, module))));
  }

  private static UnattachedSetting unattached(
      MainSetting setting, Unrendered part, ApplicationModule module) {
    return new UnattachedSetting(
        setting,
        part.site(),
        Set.of(module),
        true,
        part.cycle()
            ? "This entry closes a cycle of kustomizations, which Kustomize refuses to build."
            : "This part of the deployment was not rendered, and may change the Kafka settings.",
        part.cycle()
            ? "Remove this entry, or the one that leads back to this file."
            : "Name the output of 'kustomize build', 'helm template' or 'docker compose config' under 'configuration' in the settings.");
  }

  private void findTied() {
    deployments.gaps().forEach(gap -> tie(Stream.of(gap.site()), List.of(MainSetting.values())));
    Stream.<Client>concat(
            application.clients().stream(),
            application.consuming().assumedSettings().stream().map(AssumedSettings::source))
        .flatMap(client -> client.configs().stream())
        .flatMap(config ->
            Stream.concat(
                config.settings().stream(), config.ignored().stream().map(IgnoredSetting::setting)))
        .filter(setting -> LibraryName.GUARANTEE_KEY.matches(setting.key()))
        .forEach(setting ->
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
        .forEach(file ->
            tied.computeIfAbsent(file, first -> EnumSet.noneOf(MainSetting.class))
                .addAll(isValuesFile(file) ? settings : List.of(MainSetting.values())));
  }

  private static boolean isValuesFile(String path) {
    return FileKind.YAML.isOf(path) && Stages.wordsOf(path).contains("values");
  }

  private boolean isCandidate(SourceFile file) {
    return (file.matters() || isValuesFile(file.path()) || !audience.withClients().isEmpty())
        && !FileKind.isDockerfile(file.path())
        && !OWN_SETTINGS.matcher(file.name()).matches()
        && (!isPackaged(file) || isOfUndeployedProfile(file));
  }

  /** In a tree without pipelines, a file is judged by itself, unless it is embedded in another. */
  private Stream<CoverageGap> gapsOf(SourceFile file, UnattachedSetting first) {
    List<Site> embedded =
        workspace.configuration().read(file).stream()
            .flatMap(ConfigFile::entries)
            .filter(entry ->
                EmbeddedFile.isNamed(entry.key())
                    && LibraryName.GUARANTEE_KEY.matches(entry.value()))
            .map(ConfigEntry::keySite)
            .toList();
    return (embedded.isEmpty() && !application.flows().isEmpty()
            ? Stream.of(first.site())
            : embedded.stream())
        .map(site ->
            new CoverageGap(
                site,
                CoverageGap.Kind.UNKNOWN_SETTING,
                "The Kafka settings in this file were not checked: eoslint could not tell which client uses them.",
                first.step()));
  }

  private boolean isPackaged(SourceFile file) {
    return (SpringEnvironment.reads(file.path()) || MicroProfileConfig.reads(file.path()))
        && !deployments.deploymentOnly().contains(file.path())
        && workspace.modules().withSources().contains(workspace.modules().owning(file.path()))
        && !audience.isConfigServer(workspace.modules().owning(file.path()));
  }

  /**
   * The repository may lack the deployment of production, so its profile is not dropped in silence.
   */
  private boolean isOfUndeployedProfile(SourceFile file) {
    ApplicationModule owner = workspace.modules().owning(file.path());
    return file.name().contains("-")
        && workspace.activeProfiles().isEmpty()
        && deployments
            .environmentsOf(owner)
            .allMatch(each ->
                each.activation() != ProfileActivation.OPEN
                    && !Environments.isProduction(each.name()))
        && application.clients().stream()
            .filter(client -> client.module().equals(owner))
            .flatMap(client -> client.configs().stream())
            .allMatch(config -> config.profile().isEmpty());
  }

  private void search(SourceFile file) {
    Set<MainSetting> reaching = tied.getOrDefault(file.path(), Set.of());
    List<OutsideValue> found =
        values.in(file).stream()
            .filter(each -> !reaching.contains(each.setting()))
            .filter(
                each -> !(each.assignment().name().startsWith("spring.kafka.") && isServed(file)))
            .toList();
    if (found.isEmpty()) {
      return;
    }
    IntPredicate idle = idleLines(file);
    Function<OutsideValue, Set<ApplicationModule>> audienceOf = audience.of(file);
    OutsideSteps steps = new OutsideSteps(file, workspace.configuration());
    Map<FeedingName, Boolean> read = new HashMap<>();
    Set<UnattachedSetting> places = new LinkedHashSet<>();
    for (OutsideValue value : found) {
      if (idle.test(value.assignment().site().startLine())
          || value
              .name()
              .filter(name -> read.computeIfAbsent(name, any -> isRead(file, name)))
              .isPresent()) {
        continue;
      }
      if (value.name().isEmpty()) {
        withKeys.add(file.path());
      }
      Set<ApplicationModule> meant = audienceOf.apply(value);
      if (!(meant.isEmpty() && value.name().isPresent())
          && !changesNothing(value, meant)
          && !isRestated(value, meant)) {
        places.add(unattached(value, meant, steps.of(value)));
      }
    }
    if (!places.isEmpty()) {
      open.put(file, List.copyOf(places));
    }
  }

  /** Returns whether Boot gets a file from a server, so that what does not arrive is overridden. */
  private boolean isServed(SourceFile file) {
    return deployments.stated().stream().noneMatch(it -> it.entry().file().equals(file.path()))
        && deployments.environments().values().stream()
            .flatMap(List::stream)
            .flatMap(each -> each.attached().stream())
            .filter(AttachedFile::isFetched)
            .anyMatch(each -> each.sources().anyMatch(file.path()::equals));
  }

  /**
   * Returns a test for the lines of a file that set nothing, which reads each of them only once.
   */
  private IntPredicate idleLines(SourceFile file) {
    SourceText text = workspace.configuration().text(file).withoutComments();
    Set<Integer> superseded =
        deployments.superseded().stream()
            .filter(site -> site.file().equals(file.path()))
            .map(Site::startLine)
            .collect(Collectors.toSet());
    Map<Integer, Boolean> idle = new HashMap<>(nullLines(file));
    idle.values().removeIf(isNull -> !isNull);
    return line ->
        idle.computeIfAbsent(
            line, any -> superseded.contains(lineOfValue(text, line)) || passesValueOn(text, line));
  }

  /**
   * Returns the place. Without a transaction, only an id and a level that reads aborted records can
   * do harm.
   */
  private UnattachedSetting unattached(
      OutsideValue value, Set<ApplicationModule> meant, String step) {
    MainSetting setting = value.setting();
    boolean harmsAny =
        switch (setting) {
          case TRANSACTIONAL_ID -> !Collections.disjoint(meant, audience.withClients());
          case ISOLATION_LEVEL -> !value.isSafe() && consumersOf(meant).findAny().isPresent();
          case AUTO_COMMIT -> false;
        };
    return new UnattachedSetting(
        setting,
        value.assignment().site(),
        meant,
        !harmsAny,
        value
            .name()
            .map(name ->
                "This sets %s, which %s is made from, and eoslint cannot tell whether the application runs with it."
                    .formatted(name.name(), setting.key()))
            .orElseGet(() ->
                "This line names %s, and eoslint cannot tell whether a Kafka client gets its value."
                    .formatted(setting.key())),
        step);
  }

  /** Returns whether the analysis has taken this variable from the file. */
  private boolean isRead(SourceFile file, FeedingName name) {
    return isPackaged(file)
        || deployments
            .environmentsOf(name.module())
            .flatMap(each -> each.variables().entrySet().stream())
            .filter(each -> Words.joined(each.getKey()).equals(Words.joined(name.name())))
            .flatMap(each -> each.getValue().origins().stream())
            .anyMatch(site -> site.file().equals(file.path()));
  }

  /**
   * Returns whether a value is safe, and the clients that may get it have a safe one without it, or
   * whether it sets auto-commit where nothing consumes.
   */
  private boolean changesNothing(OutsideValue value, Set<ApplicationModule> meant) {
    MainSetting setting = value.setting();
    if (setting == MainSetting.AUTO_COMMIT
        && !meant.isEmpty()
        && Collections.disjoint(meant, consuming)) {
      return true;
    } else if (!value.isSafe()) {
      return false;
    }
    List<Boolean> safe =
        setting == MainSetting.TRANSACTIONAL_ID
            ? application.producers().stream()
                .filter(each -> meant.contains(each.module()))
                .flatMap(each -> each.identities().stream())
                .map(id ->
                    Provenance.differs(id.value())
                        || (value.name().isPresent() && id.value().textByDefault().isEmpty()))
                .toList()
            : consumersOf(meant)
                .flatMap(consumer ->
                    new SettingResolver(application).candidates(consumer, setting.key()).stream())
                .filter(each -> !each.has(Doubt.DEPLOYED_PROFILE))
                .map(each ->
                    !each.has(Doubt.EXAMPLE)
                        && each.value()
                            .filter(own -> OutsideValue.isSafe(setting, own))
                            .isPresent())
                .toList();
    return !safe.isEmpty() && !safe.contains(false);
  }

  private Stream<Consumer> consumersOf(Set<ApplicationModule> modules) {
    return application.consumers().stream().filter(each -> modules.contains(each.module()));
  }

  /**
   * Returns whether a file that the user has named gives the clients the same value, or replaces
   * that of another such file.
   */
  private boolean isRestated(OutsideValue value, Set<ApplicationModule> meant) {
    Site site = value.assignment().site();
    boolean named =
        deployments.stated().stream()
            .flatMap(file -> file.attached().stream())
            .flatMap(file -> file.content().entries())
            .map(ConfigEntry::keySite)
            .anyMatch(key -> key.file().equals(site.file()) && key.startLine() == site.startLine());
    return deployments.stated().stream()
        .filter(file ->
            reachesClient(file.entry().file()) && meant.stream().anyMatch(file.entry()::covers))
        .flatMap(StatedFile::assignments)
        .flatMap(values::of)
        .anyMatch(
            other -> value.isRestatedBy(other) || (named && other.setting() == value.setting()));
  }

  /** Returns the line of a variable's value, which in a list is the one after its name. */
  private static int lineOfValue(SourceText text, int line) {
    return text.line(line).stripLeading().startsWith("- name:") ? line + 1 : line;
  }

  /** Returns for each line of a chart's values whether it is a null, which sets nothing. */
  private Map<Integer, Boolean> nullLines(SourceFile file) {
    return !isValuesFile(file.path())
        ? Map.of()
        : workspace.configuration().read(file).stream()
            .flatMap(ConfigFile::entries)
            .collect(
                Collectors.toMap(
                    entry -> entry.keySite().startLine(),
                    entry -> entry.style() == ValueStyle.NULL,
                    Boolean::logicalAnd));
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
