package dev.eoslint.analyzer.environment;

import dev.eoslint.analyzer.config.AttachedFile;
import dev.eoslint.analyzer.config.ConfigDocument;
import dev.eoslint.analyzer.config.ConfigEntry;
import dev.eoslint.analyzer.config.ConfigFile;
import dev.eoslint.analyzer.config.ConfigurationFiles;
import dev.eoslint.analyzer.config.VariableReads;
import dev.eoslint.analyzer.config.microprofile.MicroProfileConfig;
import dev.eoslint.analyzer.config.placeholder.InstanceUniqueNames;
import dev.eoslint.analyzer.config.spring.AddedProfiles;
import dev.eoslint.analyzer.config.spring.NamedProfiles;
import dev.eoslint.analyzer.config.spring.ProfileActivation;
import dev.eoslint.analyzer.config.spring.SpringEnvironment;
import dev.eoslint.analyzer.engine.jdk.EnvironmentModel;
import dev.eoslint.analyzer.engine.jdk.ResourceFiles;
import dev.eoslint.analyzer.engine.state.ConfigMap;
import dev.eoslint.analyzer.infra.deployment.AskedEnvironment;
import dev.eoslint.analyzer.knowledge.names.Folders;
import dev.eoslint.analyzer.knowledge.names.Words;
import dev.eoslint.analyzer.model.ApplicationModule;
import dev.eoslint.analyzer.model.Environments;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.Value;
import dev.eoslint.analyzer.project.AnalysisUnit;
import dev.eoslint.analyzer.project.ModuleFiles;
import dev.eoslint.analyzer.project.Modules;
import dev.eoslint.analyzer.source.Deferred;
import dev.eoslint.analyzer.source.FileKind;
import dev.eoslint.analyzer.source.SourceFile;
import dev.eoslint.analyzer.source.SourceText;
import dev.eoslint.analyzer.symbols.JavaProject;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The configuration that the code of one {@link AnalysisUnit} finds at run time. */
public final class Configurations implements ResourceFiles, EnvironmentModel {
  private static final Pattern FACTORY = Pattern.compile("(Producer|Consumer|Container)Factory");

  private static final Set<FileKind> STRUCTURED = Set.of(FileKind.YAML, FileKind.JSON);

  private final AnalysisUnit unit;
  private final Modules modules;
  private final ModuleFiles moduleFiles;
  private final ConfigurationFiles reader;
  private final AskedEnvironment deployments;
  private final List<String> activeProfiles;
  private final Set<String> claimed;
  private final JavaProject project;
  private final JarClasses jarClasses;
  private final Deferred<PropertySources> propertySources =
      new Deferred<>(this::readPropertySources);
  private final Deferred<SpringEnvironment> springEnvironment =
      new Deferred<>(this::readSpringEnvironment);
  private final Deferred<MicroProfileConfig> microProfileConfig =
      new Deferred<>(this::readMicroProfileConfig);
  private final Deferred<HoconFiles> hoconFiles = new Deferred<>(this::findHoconFiles);
  private final Deferred<Set<String>> propertyNames = new Deferred<>(this::readPropertyNames);
  private final VariableSearch variables = new VariableSearch(this);
  private final LoadedProperties loaded;

  /**
   * Creates the view of one unit.
   *
   * @param claimed paths of files that other units are known to load
   */
  public Configurations(
      AnalysisUnit unit,
      Modules modules,
      ModuleFiles moduleFiles,
      ConfigurationFiles reader,
      AskedEnvironment deployments,
      List<String> activeProfiles,
      Set<String> claimed,
      JavaProject project,
      JarClasses jarClasses) {
    this.project = project;
    this.jarClasses = jarClasses;
    this.unit = unit;
    this.modules = modules;
    this.moduleFiles = moduleFiles;
    this.reader = reader;
    this.deployments = deployments;
    this.activeProfiles = activeProfiles;
    this.claimed = claimed;
    this.loaded =
        new LoadedProperties(
            new NamedProperties(
                unit, modules, moduleFiles, Set.of(FileKind.PROPERTIES, FileKind.HOCON)),
            attached(),
            reader);
  }

  /** Returns a view that also has the property sources of these classes. */
  public Configurations with(JarClasses classes) {
    return new Configurations(
        unit, modules, moduleFiles, reader, deployments, activeProfiles, claimed, project, classes);
  }

  /**
   * Returns whether a file is read without code asking for it. A placeholder can lead to an
   * application file that says nothing about Kafka.
   */
  public static boolean isRelevant(SourceFile file) {
    return (file.kind() == FileKind.PROPERTIES || file.kind() == FileKind.YAML)
        && (file.matters()
            || MicroProfileConfig.reads(file.path())
            || SpringEnvironment.reads(file.path()));
  }

  /** Returns what Spring Boot makes of the unit's files and variables. */
  public SpringEnvironment springEnvironment() {
    return springEnvironment.get();
  }

  private SpringEnvironment readSpringEnvironment() {
    boolean library = unit.kind() == AnalysisUnit.Kind.SHARED_LIBRARY;
    List<SourceFile> files =
        library
            ? List.of()
            : ClassPathResources.visible(
                unit,
                moduleFiles,
                file ->
                    isRelevant(file)
                        && (!SpringEnvironment.reads(file.path()) || countsWhereItLies(file)));
    List<ConfigFile> contents =
        Stream.concat(files.stream(), envFiles())
            .flatMap(file -> reader.read(file).stream())
            .toList();
    Optional<AddedProfiles> added = new ProfileCalls(project).added();
    SpringEnvironment environment =
        environmentOf(contents, reads -> reads)
            .withActiveProfiles(
                added.isPresent() ? activeProfilesIn(contents) : NamedProfiles.of(activeProfiles))
            .with(added.orElse(AddedProfiles.NONE))
            .withDefaults(propertySources.get().documents());
    if (library || hasUnreadFactories()) {
      return environment.incomplete();
    }
    return project.mentions("SpringBootApplication", "EnableAutoConfiguration")
        ? environment.asLaunched()
        : environment;
  }

  private SpringEnvironment environmentOf(
      List<ConfigFile> files, UnaryOperator<VariableReads> view) {
    return deployments.read(
        unit.main(),
        (given, reads) ->
            SpringEnvironment.of(
                files, attached(), new StartupProperties(project).over(given), view.apply(reads)));
  }

  /**
   * Returns the profiles of the deployment. In a pod, Spring Cloud Kubernetes activates one of its
   * own before Spring Boot reads the others.
   */
  private NamedProfiles activeProfilesIn(List<ConfigFile> files) {
    ProfileActivation activation = deployments.activation(unit.main());
    if (!activeProfiles.isEmpty() || activation == ProfileActivation.OPEN) {
      return NamedProfiles.of(activeProfiles);
    }
    SpringEnvironment environment = environmentOf(files, VariableReads::forMeaning);
    NamedProfiles profiles = activation.profilesIn(environment.properties(Optional.empty()));
    if (profiles.areKnown()
        && modules.dependenciesOf(unit.main()).artifacts().stream()
            .anyMatch(each -> each.contains(":spring-cloud-starter-kubernetes"))
        && !deployments.runsInCompose(unit.main())) {
      return profiles.over("kubernetes");
    }
    return profiles;
  }

  private List<AttachedFile> attached() {
    return isSharedLibrary() ? List.of() : deployments.attachedTo(unit.main());
  }

  /** Returns the attached files that no code is seen to load. */
  public List<AttachedFile> unloadedAttachments() {
    Set<ConfigFile> seen = new HashSet<>();
    return attached().stream()
        .filter(file -> seen.add(file.content()) && file.sources().noneMatch(loaded::contains))
        .toList();
  }

  /**
   * An attached file counts for its application, and an aggregator's resources are on no class
   * path.
   */
  private boolean countsWhereItLies(SourceFile file) {
    ApplicationModule owner = modules.owning(file.path());
    return !deployments.isAttachedAnywhere(file.path())
        && (!file.path().startsWith(Folders.child(owner.root(), "src/main/resources/"))
            || modules.isPackaged(owner));
  }

  /** Returns the files that {@code spring.config.import} can name as {@code file:.env}. */
  private Stream<SourceFile> envFiles() {
    return moduleFiles
        .of(
            Stream.concat(Stream.of(unit.main()), modules.enclosing(unit.main()).stream())
                .distinct()
                .toList())
        .filter(file -> file.kind() == FileKind.DOTENV && !file.test());
  }

  /** Returns the files that Typesafe Config can load for this unit. */
  public HoconFiles hoconFiles() {
    return hoconFiles.get();
  }

  private HoconFiles findHoconFiles() {
    return new HoconFiles(
        unit, modules, moduleFiles, reader, this, () -> deployments.allVariables(unit.main()));
  }

  /** Returns whether code adds sources to Spring's environment that are not read. */
  public boolean hasUnreadPropertySources() {
    return !propertySources.get().complete();
  }

  private PropertySources readPropertySources() {
    if (unit.kind() == AnalysisUnit.Kind.SHARED_LIBRARY) {
      return PropertySources.NONE;
    }
    List<ApplicationModule> deployed = modules.deployedWith(unit.main());
    return PropertySources.of(
        project,
        jarClasses,
        file -> deployed.contains(modules.owning(file.path())),
        name -> ClassPathResources.named(name, unit, moduleFiles).flatMap(reader::read));
  }

  /** Returns what MicroProfile Config makes of the unit's files and variables. */
  public MicroProfileConfig microProfileConfig() {
    return microProfileConfig.get();
  }

  private MicroProfileConfig readMicroProfileConfig() {
    List<ConfigFile> contents =
        Stream.concat(
                ClassPathResources.merged(
                        unit,
                        moduleFiles,
                        file ->
                            isRelevant(file)
                                && MicroProfileConfig.reads(file.path())
                                && countsWhereItLies(file))
                    .stream()
                    .flatMap(file -> reader.read(file).stream()),
                attached().stream()
                    .filter(file -> MicroProfileConfig.reads(file.name()))
                    .map(file -> file.content().renamed("config/" + file.name())))
            .toList();
    return deployments.read(
        unit.main(),
        (given, reads) -> MicroProfileConfig.of(contents, given, activeProfiles, reads));
  }

  /** A bean in a language that is not analysed can set any key. */
  private boolean hasUnreadFactories() {
    return moduleFiles
        .of(unit.classPath())
        .filter(file -> file.kind() == FileKind.OTHER_JVM_SOURCE && file.matters() && !file.test())
        .anyMatch(file -> reader.text(file).mentions(FACTORY));
  }

  /** Returns the unit's files about Kafka that no code was seen to load. */
  public Map<SourceFile, ConfigFile> standaloneFiles() {
    Map<SourceFile, ConfigFile> standalone = new LinkedHashMap<>();
    moduleFiles
        .of(unit.members())
        .filter(file ->
            file.matters() && isRelevant(file) && !file.isInLibrary() && countsWhereItLies(file))
        .filter(file -> !loaded.contains(file.path()) && !claimed.contains(file.path()))
        .forEach(file -> reader.read(file).ifPresent(content -> standalone.put(file, content)));
    return standalone;
  }

  /** Returns the files about Kafka in shared modules that code names, but was not seen to load. */
  public Map<SourceFile, ConfigFile> namedSharedFiles() {
    Map<SourceFile, ConfigFile> named = new LinkedHashMap<>();
    moduleFiles
        .of(
            unit.classPath().stream()
                .filter(each ->
                    isSharedLibrary()
                        || !(unit.members().contains(each) || modules.isService(each)))
                .toList())
        .filter(file ->
            file.matters()
                && isRelevant(file)
                && !file.isInLibrary()
                && !loaded.contains(file.path())
                && project.mentions(file.name() + '"'))
        .forEach(file -> reader.read(file).ifPresent(content -> named.put(file, content)));
    return named;
  }

  /** Returns the unit's own files, other than Java sources, that hold one of {@code words}. */
  public Map<SourceFile, SourceText> ownFilesWith(List<String> words) {
    return filesWith(words, unit.members());
  }

  /**
   * Returns such files of the unit's class path and of the projects around it, where the
   * configuration of a cluster often lies.
   */
  public Map<SourceFile, SourceText> surroundingFilesWith(List<String> words) {
    return filesWith(
        words,
        Stream.concat(unit.classPath().stream(), modules.enclosing(unit.main()).stream()).toList());
  }

  private Map<SourceFile, SourceText> filesWith(List<String> words, List<ApplicationModule> scope) {
    Map<SourceFile, SourceText> found = new LinkedHashMap<>();
    moduleFiles
        .of(scope)
        .filter(file -> file.matters() && file.kind() != FileKind.JAVA)
        .filter(file -> file.kind() != FileKind.HOCON && file.kind() != FileKind.DOTENV)
        .filter(file -> !file.test() && !file.isInLibrary())
        .forEach(file -> found.put(file, reader.text(file)));
    found.values().removeIf(text -> words.stream().noneMatch(text::mentions));
    return found;
  }

  /** Returns whether the applications that run this code, and their settings, are unknown. */
  boolean isSharedLibrary() {
    return unit.kind() == AnalysisUnit.Kind.SHARED_LIBRARY;
  }

  /**
   * Returns the texts that may spell {@code name}, of all files that can configure, deploy or
   * launch the unit in production.
   */
  Stream<SourceText> settingTexts(String name) {
    return settingFiles().filter(reader.perhapsSpelling(List.of(name))).map(reader::text);
  }

  /**
   * Returns the documents of those files that are properties, YAML or JSON and may have the key
   * {@code name}. Its parts can be nested.
   */
  Stream<ConfigDocument> settingDocuments(String name) {
    String last = Words.afterLastDot(name);
    List<String> words = Words.of(name);
    List<Pattern> inKey = Spellings.inNestedKey(words);
    return settingFiles()
        .filter(file -> file.kind() == FileKind.PROPERTIES || STRUCTURED.contains(file.kind()))
        .filter(reader.perhapsSpelling(words))
        .filter(file ->
            file.kind() == FileKind.PROPERTIES
                || inKey.stream().allMatch(reader.text(file)::mentions))
        .filter(spelling(last))
        .flatMap(file -> reader.read(file).stream())
        .flatMap(file -> file.documents().stream());
  }

  /** Returns a test for files that have {@code name} in some spelling, outside of comments. */
  private Predicate<SourceFile> spelling(String name) {
    Pattern spellings = Pattern.compile(Spellings.of(name));
    return reader.perhapsSpelling(List.of(name)).and(file -> reader.text(file).mentions(spellings));
  }

  /** Returns whether a file sets a variable of this name, but only for other environments. */
  boolean setsOnlyElsewhere(String file, Pattern name) {
    return deployments.setsOnlyElsewhere(unit.main(), file, name);
  }

  private Stream<SourceFile> settingFiles() {
    return moduleFiles
        .of(unit.visibleIn(modules))
        .filter(file -> !deployments.isAttachedOnlyElsewhere(unit.main(), file.path()))
        .filter(file ->
            file.kind() != FileKind.JAVA
                && file.kind() != FileKind.SQL
                && file.kind() != FileKind.LUA)
        .filter(file -> file.kind() != FileKind.OTHER_JVM_SOURCE && !file.test())
        .filter(file -> file.kind() != FileKind.MESSAGE_SCHEMA)
        .filter(file ->
            !(SpringEnvironment.reads(file.path()) && Environments.isDevelopment(file.name())));
  }

  /** Returns the paths of the property files that the unit's code loads. */
  public Set<String> loadedByCode() {
    return loaded.paths();
  }

  /** Leaves out files that are bound to classes, whose library may replace placeholders. */
  public boolean isLoadedAsProperties(String path) {
    return loaded.isLoadedAsProperties(path);
  }

  @Override
  public Optional<ConfigMap> properties(String name, String fromFile) {
    return loaded.load(name, fromFile);
  }

  /** Returns the sets of files among which the unit's code chooses. */
  public List<CandidateFiles> candidateFiles() {
    return loaded.candidates();
  }

  /** Says that code binds one of these files. */
  public void addCandidates(CandidateFiles files) {
    loaded.add(files);
  }

  /** Returns the YAML and JSON files that code in {@code fromFile} can mean by {@code name}. */
  public List<ConfigFile> structuredFiles(String name, String fromFile) {
    return new NamedProperties(unit, modules, moduleFiles, STRUCTURED)
        .meantBy(name, fromFile).stream().flatMap(file -> reader.read(file).stream()).toList();
  }

  /**
   * Returns the YAML and JSON files for production that have one of {@code names} in some spelling.
   */
  public List<ConfigFile> structuredFilesWith(List<String> names) {
    return settingFiles()
        .filter(file -> !isSharedLibrary() && STRUCTURED.contains(file.kind()))
        .filter(file -> !Environments.isDevelopment(file.name()))
        .filter(names.stream().map(this::spelling).reduce(file -> false, Predicate::or))
        .flatMap(file -> reader.read(file).stream())
        .toList();
  }

  @Override
  public Value variable(String name, Site site) {
    return external(name, /* ofEnvironment= */ true, site);
  }

  @Override
  public Value systemProperty(String name, Site site) {
    return external(name, /* ofEnvironment= */ false, site);
  }

  @Override
  public Optional<Value> definedProperty(String name, Site site) {
    return Optional.of(name)
        .filter(propertyNames.get()::contains)
        .flatMap(variables::onlyDefinition)
        .map(any -> new Value.External(name, Optional.empty(), List.of(site)));
  }

  private Set<String> readPropertyNames() {
    return settingFiles()
        .filter(file -> file.kind() == FileKind.PROPERTIES)
        .flatMap(file -> reader.read(file).stream())
        .flatMap(file -> file.documents().stream())
        .flatMap(document -> document.entries().stream())
        .map(ConfigEntry::key)
        .collect(Collectors.toSet());
  }

  /** What deployment files set comes first, unless they leave open what a telling name tells. */
  private Value external(String name, boolean ofEnvironment, Site site) {
    Value conventional =
        InstanceUniqueNames.isInstanceUnique(name)
            ? InstanceUniqueNames.valueOf(
                name,
                (ofEnvironment ? "environment variable " : "system property ") + name,
                ofEnvironment,
                site)
            : new Value.External(name, Optional.empty(), List.of(site));
    return deployments
        .variable(unit.main(), name)
        .or(() ->
            deployments
                .variable(modules.owning(site.file()), name)
                .filter(value -> unit.members().contains(modules.owning(site.file()))))
        .filter(
            deployed -> !(deployed instanceof Value.External set && set.defaultValue().isEmpty()))
        .map(deployed -> deployed.seenAt(site))
        .orElse(conventional);
  }
}
