package dev.eoslint.analyzer.infra.deployment;

import dev.eoslint.analyzer.config.ConfigurationFiles;
import dev.eoslint.analyzer.config.spring.SpringEnvironment;
import dev.eoslint.analyzer.infra.image.Dockerfile;
import dev.eoslint.analyzer.infra.image.Launch;
import dev.eoslint.analyzer.infra.image.UnreadSettings;
import dev.eoslint.analyzer.infra.workload.ImageName;
import dev.eoslint.analyzer.infra.workload.InfrastructureImages;
import dev.eoslint.analyzer.infra.workload.Workload;
import dev.eoslint.analyzer.knowledge.names.Folders;
import dev.eoslint.analyzer.model.ApplicationModule;
import dev.eoslint.analyzer.model.CoverageGap;
import dev.eoslint.analyzer.model.Environments;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.Value;
import dev.eoslint.analyzer.project.Modules;
import dev.eoslint.analyzer.source.Deferred;
import dev.eoslint.analyzer.source.FileKind;
import dev.eoslint.analyzer.source.SourceFile;
import dev.eoslint.analyzer.source.SourceText;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The Dockerfiles of a tree, by the application that they package. */
final class ModuleImages {
  private static final Pattern RUNS_JAVA =
      Pattern.compile(
          "(?i)java|jdk|jre|temurin|corretto|maven|gradle|tomcat|spring|quarkus|\\.[jw]ar\\b");

  /** These count as infrastructure in a manifest, but an application can be built on them. */
  private static final Pattern PLAIN_BASE =
      Pattern.compile("(?:.*/)?(?:alpine|busybox|minideb)(?:[:@].*)?");

  /** A comment, or a name that is not merely read as <code>${NAME}</code>. */
  private static final Pattern SET_NAME =
      Pattern.compile("(?m)^\\h*+#.*+|(?<![\\w.$-])(?<!\\$[{(])(?:-D|--)?+([A-Za-z_][\\w.-]*+)");

  private static final Pattern EVALUATES_OPTIONS =
      Pattern.compile("\\b(?:eval|sh -c)\\s.{0,400}?(?:OPT|\\$[@*])");

  private final ConfigurationFiles files;
  private final Modules modules;
  private final Set<String> manifests;
  private final Map<ApplicationModule, List<Dockerfile>> dockerfiles = new LinkedHashMap<>();
  private final Deferred<Map<ApplicationModule, List<SourceFile>>> launchers =
      new Deferred<>(this::findLaunchers);
  private final Map<SourceFile, Set<String>> names = new HashMap<>();

  ModuleImages(ConfigurationFiles files, Modules modules, Collection<Workload> running) {
    this.files = files;
    this.modules = modules;
    this.manifests =
        running.stream()
            .flatMap(workload ->
                Stream.concat(Stream.of(workload.declaration()), workload.settingSites()))
            .map(Site::file)
            .collect(Collectors.toSet());
    Deferred<ModuleNames> moduleNames = new Deferred<>(() -> new ModuleNames(modules));
    for (SourceFile file : files.ofKind(FileKind.SHELL)) {
      if (FileKind.isDockerfile(file.path()) && !isForDevelopment(file)) {
        packagedBy(file, moduleNames).ifPresent(module -> add(file, module));
      }
    }
  }

  /** Returns the working folder on which all images of a module agree. */
  Optional<String> workingFolder(ApplicationModule module) {
    List<Optional<String>> all =
        dockerfiles.getOrDefault(module, List.of()).stream()
            .map(file -> file.image().workingFolder())
            .distinct()
            .toList();
    return all.size() == 1 ? all.get(0) : Optional.empty();
  }

  /**
   * Returns what each image of a module gives to its program where deployments set {@code
   * deployed}.
   */
  List<Map<String, Value>> launches(
      ApplicationModule module, Target target, Map<String, Value> deployed) {
    return dockerfiles.getOrDefault(module, List.of()).stream()
        .map(file ->
            Launch.variables(
                file.image(),
                target.workloads(),
                target.inProduction(),
                deployed,
                name -> filesSetting(name, module).anyMatch(path -> !manifests.contains(path)),
                file.image().starts("eval")
                    || startScripts(file)
                        .anyMatch(script -> script.withoutComments().mentions(EVALUATES_OPTIONS))))
        .toList();
  }

  private Stream<SourceText> startScripts(Dockerfile dockerfile) {
    return files.ofKind(FileKind.SHELL).stream()
        .filter(script -> dockerfile.image().starts(script.name()))
        .map(files::text);
  }

  /** Returns whether a script, which is not followed, may tell Spring Boot where its files are. */
  boolean mayNameLocations(ApplicationModule module) {
    return Stream.of(
            "spring.config.location",
            "spring.config.additional-location",
            "SPRING_CONFIG_LOCATION",
            "SPRING_CONFIG_ADDITIONAL_LOCATION")
        .flatMap(name -> filesSetting(name, module))
        .anyMatch(FileKind.SHELL::isOf);
  }

  Stream<CoverageGap> gaps() {
    return dockerfiles.values().stream()
        .flatMap(List::stream)
        .flatMap(file -> Stream.concat(file.gaps().stream(), gapsInStartScripts(file)))
        .distinct();
  }

  private Stream<CoverageGap> gapsInStartScripts(Dockerfile dockerfile) {
    return startScripts(dockerfile)
        .flatMap(script ->
            IntStream.rangeClosed(1, script.lineCount())
                .mapToObj(line ->
                    UnreadSettings.in(
                        script.withoutComments().line(line),
                        new Site(script.path(), line, 1, line, 1)))
                .flatMap(Optional::stream));
  }

  private static boolean isForDevelopment(SourceFile file) {
    return file.path().contains(".devcontainer/") || Environments.isDevelopment(variantOf(file));
  }

  /** Returns {@code orders} for {@code Dockerfile.orders}. */
  private static String variantOf(SourceFile file) {
    return file.name().replaceAll("(?i)\\.?(?:docker|container)file[._-]?", "");
  }

  private Optional<ApplicationModule> packagedBy(
      SourceFile file, Supplier<ModuleNames> moduleNames) {
    ApplicationModule owner = modules.owning(file.path());
    List<ApplicationModule> applications = modules.applicationsIn(owner.root());
    if (applications.size() <= 1) {
      return Optional.of(applications.isEmpty() ? owner : applications.get(0));
    }
    return Stream.of(variantOf(file), Folders.name(file.folder()))
        .filter(name -> !name.isEmpty())
        .flatMap(name -> moduleNames.get().only(List.of(name), file.path()).stream())
        .findFirst();
  }

  /** A project also keeps the Dockerfiles of its broker, database and web pages. */
  private void add(SourceFile file, ApplicationModule module) {
    SourceText text = files.text(file);
    Dockerfile read =
        Dockerfile.read(text, name -> filesSetting(name, module).findAny().isPresent());
    if (!isServer(read.image().base(), file)
        && (text.mentions(RUNS_JAVA)
            || (file.folder().equals(module.root()) && variantOf(file).isEmpty()))) {
      dockerfiles.computeIfAbsent(module, any -> new ArrayList<>()).add(read);
    }
  }

  private static boolean isServer(String base, SourceFile file) {
    return !PLAIN_BASE.matcher(base).matches()
        && !RUNS_JAVA.matcher(base).find()
        && ImageName.of(Value.known(base, Site.startOf(file.path())))
            .filter(InfrastructureImages::contains)
            .isPresent();
  }

  /**
   * The text is searched, so that {@code docker run -e} and a chart's values count although they
   * are not understood.
   */
  private Stream<String> filesSetting(String name, ApplicationModule module) {
    return Stream.concat(Stream.of(module), modules.enclosing(module).stream())
        .flatMap(each -> launchers.get().getOrDefault(each, List.of()).stream())
        .filter(file -> names.computeIfAbsent(file, this::namesSetIn).contains(name))
        .map(SourceFile::path);
  }

  private Map<ApplicationModule, List<SourceFile>> findLaunchers() {
    return Stream.of(FileKind.SHELL, FileKind.YAML, FileKind.DOTENV, FileKind.JSON)
        .flatMap(kind -> files.ofKind(kind).stream())
        .filter(file -> file.kind() != FileKind.JSON || file.matters())
        .filter(
            file -> !FileKind.isDockerfile(file.path()) && !SpringEnvironment.reads(file.path()))
        .collect(Collectors.groupingBy(file -> modules.owning(file.path())));
  }

  private Set<String> namesSetIn(SourceFile file) {
    return SET_NAME
        .matcher(files.text(file).withoutComments().content())
        .results()
        .map(found -> found.group(1))
        .filter(Objects::nonNull)
        .collect(Collectors.toSet());
  }
}
