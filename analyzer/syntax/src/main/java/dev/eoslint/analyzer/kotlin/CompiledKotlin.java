package dev.eoslint.analyzer.kotlin;

import dev.eoslint.analyzer.knowledge.names.Folders;
import dev.eoslint.analyzer.kotlin.ClassFolders.ClassFile;
import dev.eoslint.analyzer.library.kotlin.Translation;
import dev.eoslint.analyzer.model.ClassPathAdvice;
import dev.eoslint.analyzer.model.CoverageGap;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.project.Project;
import dev.eoslint.analyzer.source.FileKind;
import dev.eoslint.analyzer.source.LibraryFile;
import dev.eoslint.analyzer.source.SourceFile;
import dev.eoslint.analyzer.source.SourceTree;
import dev.eoslint.analyzer.source.TriggerWords;
import dev.eoslint.analyzer.source.path.Disk;
import dev.eoslint.analyzer.source.path.FileNames;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The Kotlin files of a tree with their classes. The analysis gets each class as the Java file
 * {@code Relay.kt!/com/acme/Relay.java}, and its results are then moved to the Kotlin file.
 */
public final class CompiledKotlin {
  static final String INSIDE = "!/";

  /** What to do about classes that are missing or old. */
  public static final String COMPILE =
      "Run 'mvn compile' or 'gradle classes' first, or name the folder of the classes with --classes.";

  private final SourceTree sources;
  private final ClassLocations locations;
  private final KotlinCache cache;
  private final Map<String, KotlinClass> byJavaPath = new TreeMap<>();
  private final Set<String> read = new TreeSet<>();

  /** The files whose classes are missing or old although their module has some, by module. */
  private final Map<String, List<String>> outdated = new TreeMap<>();

  private CompiledKotlin(SourceTree sources, ClassLocations locations, KotlinCache cache) {
    this.sources = sources;
    this.locations = locations;
    this.cache = cache;
  }

  /**
   * Finds the classes of the main Kotlin sources. A tree that does not mention Kafka needs none.
   */
  public static CompiledKotlin find(Project project, ClassLocations locations, KotlinCache cache) {
    SourceTree sources = project.sources();
    CompiledKotlin kotlin = new CompiledKotlin(sources, locations, cache);
    Map<String, List<SourceFile>> byModule = filesByModule(project);
    cache.startRun();
    if (!byModule.isEmpty() && sources.files().stream().anyMatch(SourceFile::matters)) {
      Map<String, ClassFolders> folders = new TreeMap<>();
      byModule
          .keySet()
          .forEach(module ->
              folders.put(module, new ClassFolders(locations.foldersOf(kotlin.folderOf(module)))));
      byModule.forEach((module, files) -> kotlin.readModule(module, files, folders));
    }
    return kotlin;
  }

  /** Returns the class files that a run over a project may read, in order. */
  public static List<Path> classFiles(Project project, ClassLocations locations) {
    List<Path> all = new ArrayList<>();
    filesByModule(project)
        .forEach((module, files) -> {
          ClassFolders folders =
              new ClassFolders(
                  locations.foldersOf(FileNames.resolve(project.sources().root(), module)));
          files.stream()
              .map(file -> project.sources().derived(file, KotlinText.OF_FILE).packageFolder())
              .distinct()
              .flatMap(name -> folders.inPackage(name).stream())
              .flatMap(Collection::stream)
              .flatMap(List::stream)
              .forEach(file -> all.add(file.location()));
        });
    return all;
  }

  private static Map<String, List<SourceFile>> filesByModule(Project project) {
    Set<String> modules = project.buildFiles().moduleFolders();
    return project.sources().files(FileKind.OTHER_JVM_SOURCE).stream()
        .filter(file -> KotlinText.isKotlin(file.path()) && !file.test())
        .collect(
            Collectors.groupingBy(
                file ->
                    Folders.upwardsFrom(file.folder()).stream()
                        .filter(modules::contains)
                        .findFirst()
                        .orElse(""),
                TreeMap::new,
                Collectors.toList()));
  }

  private Path folderOf(String module) {
    return FileNames.resolve(sources.root(), module).normalize();
  }

  private void readModule(String module, List<SourceFile> files, Map<String, ClassFolders> all) {
    ClassFolders folders = Objects.requireNonNull(all.get(module));
    if (folders.folders().isEmpty()) {
      return;
    }
    List<Path> context =
        Stream.concat(Stream.of(folders), all.values().stream())
            .flatMap(each -> each.folders().stream())
            .distinct()
            .toList();
    List<String> unread = new ArrayList<>();
    boolean built = false;
    for (SourceFile file : files) {
      KotlinText text = sources.derived(file, KotlinText.OF_FILE);
      Optional<Build> build = latestBuild(file, folders.inPackage(text.packageFolder()), context);
      built |= build.isPresent();

      if (build
          .filter(it -> locations.isCurrent(folderOf(module), file, text.text(), it.files()))
          .isPresent()) {
        read.add(file.path());
        build
            .get()
            .classes()
            .forEach(type -> byJavaPath.put(file.path() + INSIDE + type.name() + ".java", type));
      } else if (!text.declarations().isEmpty()) {
        unread.add(file.path());
      }
    }
    if (built && !unread.isEmpty()) {
      outdated.put(module, unread);
    }
  }

  /** The classes of one source file in one folder, and their class files. */
  private record Build(List<KotlinClass> classes, List<Path> files) {

    boolean endedBefore(Path file) {
      return files.stream().allMatch(own -> Disk.isOlder(own, file, Duration.ZERO));
    }
  }

  /** A project that is built with two tools has two folders. */
  private Optional<Build> latestBuild(
      SourceFile source, List<Collection<List<ClassFile>>> folders, List<Path> context) {
    List<Build> builds = new ArrayList<>();
    for (Collection<List<ClassFile>> folder : folders) {
      Map<KotlinClass, Path> classes = new LinkedHashMap<>();
      folder.forEach(files ->
          cache
              .get(files, context)
              .filter(type -> type.sourceFile().equals(Folders.name(source.path())))
              .ifPresent(type -> classes.put(type, files.get(0).location())));
      if (!classes.isEmpty()) {
        List<Path> written = List.copyOf(classes.values());
        // Maven keeps the class of a declaration that has been removed from the file.
        Set<String> declared =
            sources.derived(source, KotlinText.OF_FILE).declarations().stream()
                .map(KotlinText.Declaration::name)
                .collect(Collectors.toSet());
        classes
            .entrySet()
            .removeIf(each ->
                !declared.contains(Folders.name(each.getKey().name()))
                    && written.stream()
                        .anyMatch(
                            other -> Disk.isOlder(each.getValue(), other, Duration.ofSeconds(2))));
        builds.add(new Build(List.copyOf(classes.keySet()), written));
      }
    }
    return builds.stream()
        .reduce((one, other) -> other.files().stream().anyMatch(one::endedBefore) ? other : one);
  }

  /** Returns the tree in which the classes that were found take the place of their Kotlin files. */
  public SourceTree asJava(TriggerWords triggerWords) {
    Map<String, LibraryFile> files = new TreeMap<>();
    byJavaPath.forEach((path, type) -> files.put(path, type.java()));
    return files.isEmpty()
        ? sources
        : sources.without(file -> read.contains(file.path())).withLibraries(files, triggerWords);
  }

  /** Returns whether no class was found, so that results need not be moved. */
  public boolean isEmpty() {
    return read.isEmpty();
  }

  /** Returns the path of the Kotlin file that a Java file stands for, or else its own. */
  public String sourceOf(String path) {
    return byJavaPath.containsKey(path) ? path.substring(0, path.lastIndexOf(INSIDE)) : path;
  }

  /** Returns the Kotlin files whose classes were found. */
  public Set<String> readFiles() {
    return Collections.unmodifiableSet(read);
  }

  /** Returns the Kotlin files whose classes are missing or old, in modules that have been built. */
  public Set<String> outdatedFiles() {
    return outdated.values().stream().flatMap(List::stream).collect(Collectors.toSet());
  }

  /**
   * Returns a gap for what could not be read.
   *
   * @param needed the Java files that the analysis has asked for
   */
  public List<CoverageGap> gaps(Set<String> needed) {
    List<CoverageGap> gaps = new ArrayList<>();
    for (List<String> files : outdated.values()) {
      String subject =
          files.size() == 1
              ? "This file has"
              : "This file and %d more of its module have".formatted(files.size() - 1);
      gaps.add(
          new CoverageGap(
              Site.startOf(files.get(0)),
              CoverageGap.Kind.UNSUPPORTED_LANGUAGE,
              subject
                  + " changed since the last build, and Kotlin is checked from its compiled classes.",
              COMPILE,
              List.of(),
              true,
              ClassPathAdvice.NONE,
              /* headline= */ false));
    }
    byJavaPath.forEach((path, type) -> {
      if (needed.contains(path)) {
        Translation java = type.translation();
        if (java.java().isEmpty()) {
          gaps.add(unreadable(Site.startOf(sourceOf(path)), "a class in this file"));
        }
        java.unreadLines()
            .forEach(line ->
                gaps.add(unreadable(new Site(sourceOf(path), line, 1, line, 1), "this function")));
        if (sources.file(sourceOf(path)).filter(SourceFile::matters).isPresent()) {
          java.flowLines()
              .forEach(line -> gaps.add(flowAt(new Site(sourceOf(path), line, 1, line, 1))));
        }
      }
    });
    return gaps;
  }

  private static CoverageGap flowAt(Site site) {
    return new CoverageGap(
        site,
        CoverageGap.Kind.UNSUPPORTED_LANGUAGE,
        "What this Flow emits is not followed to its collector, which can run on another thread.",
        "Check that offsets are committed only after the collector has finished, with no buffer() or flowOn() in between.");
  }

  /** Returns the gap for code that was not understood, with what that code is. */
  public static CoverageGap unreadable(Site site, String code) {
    return new CoverageGap(
        site,
        CoverageGap.Kind.UNSUPPORTED_LANGUAGE,
        "The compiled code of %s could not be read, so it was not checked.".formatted(code),
        "Review it yourself, or split it into smaller functions.");
  }

  /**
   * Returns a copy of a part of the model in which places and names are those of the Kotlin files.
   */
  public <T> T inKotlin(T model) {
    if (isEmpty()) {
      return model;
    }
    Map<String, Positions> positions = new HashMap<>();
    Map<String, SourceFile> byPackagePath = new HashMap<>();
    byJavaPath.forEach((path, type) ->
        byPackagePath.put(
            Folders.beforeName(type.name()) + type.sourceFile(),
            sources.file(sourceOf(path)).orElseThrow()));
    Function<SourceFile, KotlinText> outline = file -> sources.derived(file, KotlinText.OF_FILE);
    Function<String, Positions> positionsIn =
        path ->
            new Positions(
                Objects.requireNonNull(byJavaPath.get(path)).translation(),
                outline.apply(sources.file(sourceOf(path)).orElseThrow()),
                file -> Optional.ofNullable(byPackagePath.get(file)).map(outline));
    UnaryOperator<Site> sites =
        site ->
            byJavaPath.containsKey(site.file())
                ? positions.computeIfAbsent(site.file(), positionsIn).of(site)
                : site;
    return new ModelCopy(
            sites,
            new KotlinNames(byJavaPath.keySet())::of,
            (site, text) ->
                byJavaPath.containsKey(site.file())
                    ? positions
                        .computeIfAbsent(site.file(), positionsIn)
                        .withKotlinCalls(site, text)
                    : text)
        .of(model);
  }
}
