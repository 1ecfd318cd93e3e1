package dev.eoslint.analyzer.analysis;

import dev.eoslint.analyzer.frontend.java.JavaFrontend;
import dev.eoslint.analyzer.knowledge.names.Folders;
import dev.eoslint.analyzer.library.ClassPath;
import dev.eoslint.analyzer.library.Jar;
import dev.eoslint.analyzer.library.Jars;
import dev.eoslint.analyzer.library.Library;
import dev.eoslint.analyzer.library.Organizations;
import dev.eoslint.analyzer.model.ApplicationModule;
import dev.eoslint.analyzer.model.CoverageGap;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.source.FileKind;
import dev.eoslint.analyzer.source.LibraryFile;
import dev.eoslint.analyzer.source.SourceFile;
import dev.eoslint.analyzer.source.SourceTree;
import dev.eoslint.analyzer.source.path.FileNames;
import dev.eoslint.analyzer.symbols.Frontend;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Chooses the jars that one application reads: those that speak of Kafka, those of its own
 * organization that it uses, and those that turn out to get its records.
 */
final class LibrarySelection {
  /** A library this small holds names or data, and costs little. */
  private static final int SMALL = 200;

  private static final int LARGEST_SDK = 2_000;

  private static final Pattern REMOTE_CLIENTS =
      Pattern.compile(
          "(java\\.net\\.http|okhttp3|retrofit2|feign|io\\.grpc|org\\.apache\\.(http|hc)|(jakarta|javax)\\.ws\\.rs\\.client|org\\.springframework\\.(web\\.client|web\\.reactive|jdbc))(\\..*)?");

  private final ApplicationModule module;
  private final ClassPath classPath;
  private final Jars jars;
  private final SourceTree sources;
  private final Set<Jar> chosen = new HashSet<>();
  private final Map<Jar, Boolean> engines = new HashMap<>();
  private final Set<String> entries = new HashSet<>();
  private final Set<String> names = new HashSet<>();

  /**
   * Takes the sources of the modules that the application is built from, and the classes that are
   * not to be read.
   */
  LibrarySelection(
      ApplicationModule module,
      ClassPath classPath,
      Jars jars,
      SourceTree sources,
      Set<String> declared) {
    declared.forEach(type -> entries.add(type.replace('.', '/') + ".java"));
    this.module = module;
    this.classPath = classPath;
    this.jars = jars;
    this.sources = sources;
  }

  ClassPath classPath() {
    return classPath;
  }

  /** Returns the part of a tree that holds the sources and the jars of this application. */
  SourceTree viewOf(SourceTree tree) {
    return tree.restrictedTo(
        Stream.concat(
                sources.files().stream(),
                tree.files().stream()
                    .filter(
                        file -> file.jar().map(Folders::parent).equals(Optional.of(module.root()))))
            .toList());
  }

  /** Returns the files to start with, by their paths in the tree. */
  Map<String, LibraryFile> initial() {
    Set<Jar> wanted = new HashSet<>(classPath.jars().stream().filter(jars::mentionsKafka).toList());
    JavaFrontend frontend = new JavaFrontend(sources);
    Set<String> scanned = new HashSet<>();
    for (SourceFile file : sources.files(FileKind.JAVA)) {
      Frontend.Declarations declared = frontend.declarations(file);
      scanned.add(declared.packageName() + ".");
      declared.imports().stream()
          .map(each -> ClassPath.packageOf(each.name()))
          .distinct()
          .forEach(used ->
              classPath
                  .withPackage(used)
                  .filter(jar ->
                      Organizations.areSame(used, declared.packageName())
                          || (file.matters() && jar.size() <= SMALL && !isPartOfEngine(jar)))
                  .forEach(wanted::add));
    }
    // A component scan also finds the classes that jars have in the application's packages.
    classPath.jars().stream()
        .filter(jar ->
            jar.packages().anyMatch(name -> scanned.stream().anyMatch((name + ".")::startsWith)))
        .forEach(wanted::add);
    return add(withRelatives(wanted));
  }

  /** Returns the further files that the classes called {@code types} come with. */
  Map<String, LibraryFile> declaring(Set<String> types) {
    return add(
        withRelatives(
            types.stream()
                .flatMap(type -> classPath.withPackage(ClassPath.packageOf(type)))
                .distinct()
                .filter(jar -> jar.size() <= SMALL || (jar.size() <= LARGEST_SDK && isSdk(jar)))
                .filter(jar -> !isPartOfEngine(jar))
                .collect(Collectors.toSet())));
  }

  /**
   * A jar that needs large relatives is one part of an engine, such as an RDF toolkit, even if it
   * can fetch a document by HTTP. Following records into it would use up the pipeline's budget.
   */
  private boolean isPartOfEngine(Jar jar) {
    return engines.computeIfAbsent(
        jar, first -> sizeOf(withRelatives(Set.of(jar), LARGEST_SDK)) > LARGEST_SDK);
  }

  /**
   * Following records into a large library that only computes, such as a template engine, takes
   * long and leads to no verdict.
   */
  private boolean isSdk(Jar jar) {
    return !chosen.contains(jar)
        && jars.read(jar, classPath)
            .filter(library ->
                library.usedPackages().stream().anyMatch(REMOTE_CLIENTS.asMatchPredicate()))
            .isPresent();
  }

  /** A library brings along those of its own organization that it uses. */
  private Set<Jar> withRelatives(Set<Jar> wanted) {
    return withRelatives(wanted, Integer.MAX_VALUE);
  }

  /** Opens no further jar once those that are found have more than {@code enough} classes. */
  private Set<Jar> withRelatives(Set<Jar> wanted, int enough) {
    Set<Jar> found = new HashSet<>();
    Deque<Jar> open = new ArrayDeque<>(classPath.jars().stream().filter(wanted::contains).toList());
    while (!open.isEmpty()) {
      Jar jar = open.pop();
      if (found.add(jar) && sizeOf(found) <= enough) {
        Set<String> own = jar.packages().map(Organizations::of).collect(Collectors.toSet());
        read(jar).stream()
            .flatMap(library -> library.usedPackages().stream())
            .filter(used -> own.contains(Organizations.of(used)))
            .flatMap(classPath::withPackage)
            .forEach(open::add);
      }
    }
    return found;
  }

  private static int sizeOf(Set<Jar> found) {
    return found.stream().mapToInt(Jar::size).sum();
  }

  private Map<String, LibraryFile> add(Set<Jar> wanted) {
    Map<String, LibraryFile> files = new TreeMap<>();
    for (Jar jar : classPath.jars()) {
      if (wanted.contains(jar) && chosen.add(jar)) {
        read(jar).ifPresent(library -> mount(jar, library, files));
      }
    }
    return files;
  }

  private Optional<Library> read(Jar jar) {
    return jars.read(jar, classPath).filter(library -> !isBuiltHere(library));
  }

  /** A class path from a build tool can hold the jars of the modules that are in the tree. */
  private boolean isBuiltHere(Library library) {
    return 2 * library.files().keySet().stream().filter(this::hasSource).count()
        > library.files().keySet().stream().filter(FileKind.JAVA::isOf).count();
  }

  private boolean hasSource(String entry) {
    String name = Folders.name(entry);
    return FileKind.JAVA.isOf(name)
        && sources.javaFilesNamed(name.substring(0, name.lastIndexOf('.'))).stream()
            .anyMatch(file -> ("/" + file.path()).endsWith("/" + entry));
  }

  /** The first class or resource of a name hides the others; frameworks merge those of META-INF. */
  private void mount(Jar jar, Library library, Map<String, LibraryFile> files) {
    if (library.files().isEmpty()) {
      return;
    }
    String folder = pathOf(uniqueName(jar)) + "!/";
    library
        .files()
        .forEach((entry, file) -> {
          if (!hasSource(entry) && (entries.add(entry) || entry.startsWith("META-INF/"))) {
            files.put(folder + entry, file);
          }
        });
  }

  private String uniqueName(Jar jar) {
    String base = FileNames.name(jar.location()).replaceFirst("(?i)\\.jar$", "");
    String name = base;
    for (int count = 2; !names.add(name); count++) {
      name = base + "~" + count;
    }
    return name + ".jar";
  }

  private String pathOf(String name) {
    return Folders.child(module.root(), name);
  }

  /** Returns a gap for each file of the class path that could not be read. */
  Stream<CoverageGap> gaps() {
    return classPath.listed().stream()
        .flatMap(file ->
            jars
                .problemOf(file)
                .map(problem ->
                    new CoverageGap(
                        Site.startOf(pathOf(FileNames.name(file))),
                        CoverageGap.Kind.UNREADABLE_FILE,
                        "The library '%s' %s, so it was not read."
                            .formatted(FileNames.name(file), problem.getMessage()),
                        problem.remedy()))
                .stream());
  }
}
