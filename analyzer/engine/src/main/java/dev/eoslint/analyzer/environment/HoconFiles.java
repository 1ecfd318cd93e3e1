package dev.eoslint.analyzer.environment;

import dev.eoslint.analyzer.config.ConfigurationFiles;
import dev.eoslint.analyzer.config.hocon.HoconReader;
import dev.eoslint.analyzer.config.hocon.HoconReader.Place;
import dev.eoslint.analyzer.config.hocon.HoconSettings;
import dev.eoslint.analyzer.engine.jdk.EnvironmentModel;
import dev.eoslint.analyzer.knowledge.names.Folders;
import dev.eoslint.analyzer.model.ApplicationModule;
import dev.eoslint.analyzer.model.Value;
import dev.eoslint.analyzer.project.AnalysisUnit;
import dev.eoslint.analyzer.project.ModuleFiles;
import dev.eoslint.analyzer.project.Modules;
import dev.eoslint.analyzer.source.Notice;
import dev.eoslint.analyzer.source.SourceFile;
import dev.eoslint.analyzer.source.SourceText;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The files of the repository that {@code ConfigFactory} loads for one unit.
 *
 * <p>Source: "Standard behavior" in the documentation of Typesafe Config.
 */
public final class HoconFiles {
  private static final List<String> OTHER_APPLICATION =
      List.of("config.file", "config.resource", "config.url");

  private final AnalysisUnit unit;
  private final Modules modules;
  private final ModuleFiles moduleFiles;
  private final ConfigurationFiles reader;
  private final EnvironmentModel environment;
  private final Supplier<Map<String, Value>> deployed;
  private final Map<List<SourceFile>, HoconSettings> read = new HashMap<>();
  private final Set<Notice> notices = new TreeSet<>();

  HoconFiles(
      AnalysisUnit unit,
      Modules modules,
      ModuleFiles moduleFiles,
      ConfigurationFiles reader,
      EnvironmentModel environment,
      Supplier<Map<String, Value>> deployed) {
    this.unit = unit;
    this.modules = modules;
    this.moduleFiles = moduleFiles;
    this.reader = reader;
    this.environment = environment;
    this.deployed = deployed;
  }

  /** Returns what {@code ConfigFactory.load(name)} returns. */
  public HoconLayers load(String name) {
    List<SourceFile> own = resources(name);
    boolean replaced =
        own.isEmpty()
            || unit.kind() == AnalysisUnit.Kind.SHARED_LIBRARY
            || OTHER_APPLICATION.stream().anyMatch(deployed.get()::containsKey);
    HoconLayers parsed = HoconLayers.parsed(own);
    return load(replaced ? HoconLayers.of(HoconSettings.UNKNOWN).withFallback(parsed) : parsed);
  }

  /** Returns what {@code ConfigFactory.load(config)} returns. */
  public HoconLayers load(HoconLayers config) {
    return resolve(overrides().withFallback(config).withFallback(reference()));
  }

  /** Returns the {@code reference.conf} files, unresolved. */
  private HoconLayers reference() {
    return HoconLayers.parsed(resources("reference.conf"));
  }

  /** Returns {@code config} with values that later layers no longer change. */
  public HoconLayers resolve(HoconLayers config) {
    return HoconLayers.resolved(config.files(), settingsOf(config));
  }

  public HoconSettings settingsOf(HoconLayers config) {
    return config.merge(this::read);
  }

  /** Returns the system properties that deployment files set. */
  public HoconLayers overrides() {
    Map<List<String>, HoconSettings.Leaf> properties = new LinkedHashMap<>();
    new TreeMap<>(deployed.get())
        .forEach((name, value) -> {
          if (name.contains(".")) {
            properties.put(List.of(name.split("\\.", -1)), new HoconSettings.Leaf(value));
          }
        });
    return HoconLayers.of(new HoconSettings(properties, true));
  }

  /** Returns what a resource or a file holds; unknown settings if it is not in the repository. */
  public HoconLayers parse(String name, Place place) {
    List<SourceFile> files = find(name, place, "");
    return files.isEmpty() ? HoconLayers.of(HoconSettings.UNKNOWN) : HoconLayers.parsed(files);
  }

  /** Returns why files that were asked for could not be read. */
  public List<Notice> notices() {
    return List.copyOf(notices);
  }

  private HoconSettings read(List<SourceFile> files) {
    return read.computeIfAbsent(
        files,
        any ->
            HoconReader.read(
                texts(files),
                (name, place, from) -> texts(find(name, place, from)),
                environment::variable,
                notices::add));
  }

  private List<SourceText> texts(List<SourceFile> files) {
    return files.stream().map(reader::text).toList();
  }

  private List<SourceFile> find(String name, Place place, String from) {
    return switch (place) {
      case CLASS_PATH -> resources(name);
      case WORKING_DIRECTORY -> firstIn(Folders.upwardsFrom(unit.main().root()), name);
      case BESIDE -> {
        List<SourceFile> beside = firstIn(List.of(Folders.parent(from)), name);
        yield beside.isEmpty() ? resources(name) : beside;
      }
    };
  }

  private List<SourceFile> firstIn(List<String> folders, String name) {
    List<ApplicationModule> scope = unit.visibleIn(modules);
    return folders.stream()
        .flatMap(folder -> Folders.resolve(folder, name).stream())
        .map(path -> named(path, scope, file -> Optional.of(file.path())))
        .filter(found -> !found.isEmpty())
        .findFirst()
        .orElse(List.of());
  }

  private List<SourceFile> resources(String name) {
    return named(name.replaceFirst("^/", ""), unit.classPath(), ClassPathResources::resourceName);
  }

  /** A name without an extension stands for the files of all three syntaxes. */
  private List<SourceFile> named(
      String name, List<ApplicationModule> scope, Function<SourceFile, Optional<String>> nameOf) {
    return Stream.of("", ".conf", ".json", ".properties")
        .flatMap(extension ->
            moduleFiles
                .of(scope)
                .filter(file ->
                    !file.test()
                        && nameOf.apply(file).filter((name + extension)::equals).isPresent()))
        .toList();
  }
}
