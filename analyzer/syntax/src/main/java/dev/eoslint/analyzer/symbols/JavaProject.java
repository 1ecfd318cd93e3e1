package dev.eoslint.analyzer.symbols;

import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.JavaFile;
import dev.eoslint.analyzer.ir.TreeWalk;
import dev.eoslint.analyzer.ir.TypeDeclaration;
import dev.eoslint.analyzer.knowledge.names.Folders;
import dev.eoslint.analyzer.knowledge.names.Words;
import dev.eoslint.analyzer.source.Derivation;
import dev.eoslint.analyzer.source.FileKind;
import dev.eoslint.analyzer.source.SourceFile;
import dev.eoslint.analyzer.source.SourceText;
import dev.eoslint.analyzer.source.SourceTree;
import dev.eoslint.analyzer.source.Workers;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The Java sources on one class path, and the symbols that they declare.
 *
 * <p>Not safe for use from several threads.
 */
public final class JavaProject {

  private static final int FILES_PER_THREAD = 4;

  private final SourceTree sources;
  private final SourceTree classPath;
  private final Frontend frontend;
  private final Predicate<String> knownLibraryType;
  private final OutlinedTypes outlined;
  private final TypeNames names = new TypeNames(this);

  private final IdentityHashMap<TypeDeclaration, TypeSymbol> symbols = new IdentityHashMap<>();
  private final Map<Reference, Optional<TypeSymbol>> typesByName = new HashMap<>();

  private final Map<Reference, Optional<TypeSymbol>> secondaryTypes = new HashMap<>();
  private final Map<String, Boolean> usedPackages = new HashMap<>();
  private final Resolver resolver = new Resolver();
  private final Hierarchy hierarchy = new Hierarchy(this);
  private final AnonymousClasses anonymous = new AnonymousClasses(this);

  /**
   * Creates a project over {@code sources}.
   *
   * @param knownLibraryType tells whether a qualified name is a library type that analysis knows;
   *     on-demand imports are resolved with it
   */
  public JavaProject(SourceTree sources, Frontend frontend, Predicate<String> knownLibraryType) {
    this(sources, Set.of(), frontend, knownLibraryType, Outlines.NONE);
  }

  /**
   * Creates a project in which no search finds the {@code unlisted} files. A name still leads to
   * their types and constants.
   */
  public JavaProject(
      SourceTree classPath,
      Set<SourceFile> unlisted,
      Frontend frontend,
      Predicate<String> knownLibraryType,
      Outlines outlines) {
    this.outlined = new OutlinedTypes(this, outlines);
    this.classPath = classPath;
    this.sources =
        unlisted.isEmpty()
            ? classPath
            : classPath.restrictedTo(
                classPath.files().stream().filter(file -> !unlisted.contains(file)).toList());
    this.frontend = frontend;
    this.knownLibraryType = knownLibraryType;
  }

  /** Returns the files that the project is read from. */
  public SourceTree sources() {
    return sources;
  }

  /** Returns the text of a file, with spaces in place of its comments. */
  public String contentOf(SourceFile file) {
    return sources.text(file).withoutComments().content();
  }

  /** Returns the parsed form of {@code file}. */
  public JavaFile parsed(SourceFile file) {
    return frontend.parse(file);
  }

  /** Parses files in parallel that are about to be needed one after the other. */
  public void parseAhead(List<SourceFile> expected) {
    sources.announce(expected);
    Workers.map(expected, FILES_PER_THREAD, frontend::parse);
  }

  /** Returns all types that {@code file} declares, each followed by its member types. */
  public List<TypeSymbol> typesIn(SourceFile file) {
    JavaFile parsed = parsed(file);
    List<TypeSymbol> found = new ArrayList<>();
    parsed.types().forEach(type -> collect(topLevel(parsed, type), found));
    return found;
  }

  private void collect(TypeSymbol type, List<TypeSymbol> found) {
    found.add(type);
    type.declaration().memberTypes().forEach(member -> collect(member(type, member), found));
  }

  /** Returns the type that a canonical name means in a file: of the project, or of a library. */
  JavaType named(String qualifiedName, JavaFile in) {
    return JavaType.named(qualifiedName, () -> type(qualifiedName, in), outlined);
  }

  boolean isOutline(JavaFile file) {
    return outlined.has(file);
  }

  /** Returns a type that is not among the sources. */
  JavaType outside(String qualifiedName) {
    return JavaType.named(qualifiedName, Optional::empty, outlined);
  }

  /** Returns the project type with this canonical name; of several, the first in path order. */
  public Optional<TypeSymbol> type(String qualifiedName) {
    return type(new Reference(qualifiedName, ""));
  }

  /** Returns the expressions of some files. */
  Stream<TypedExpression> codeIn(List<SourceFile> files) {
    return files.stream()
        .flatMap(file -> typesIn(file).stream())
        .filter(type -> type.outer().isEmpty())
        .flatMap(type ->
            TreeWalk.find(Expression.class, type.declaration())
                .map(code -> new TypedExpression(code, type)));
  }

  /**
   * Returns the project type that a canonical name means in a file. Where several modules declare
   * it, that is the one with most folders in common.
   */
  public Optional<TypeSymbol> type(String qualifiedName, JavaFile in) {
    return type(new Reference(qualifiedName, in.path())).or(() -> declaredIn(in, qualifiedName));
  }

  /** Returns a top-level type of a file, which need not have the file's name. */
  private Optional<TypeSymbol> declaredIn(JavaFile file, String qualifiedName) {
    return file.types().stream()
        .filter(type -> qualifiedName.endsWith(type.name()))
        .map(type -> topLevel(file, type))
        .filter(type -> type.qualifiedName().equals(qualifiedName))
        .findFirst();
  }

  private Optional<TypeSymbol> type(Reference reference) {
    Optional<TypeSymbol> known = typesByName.get(reference);
    if (known == null) {
      known = find(reference);
      typesByName.put(reference, known);
    }
    return known;
  }

  /** A canonical name, and the path of the file that uses it. */
  private record Reference(String name, String path) {

    List<SourceFile> nearestFirst(List<SourceFile> files) {
      return files.size() < 2
          ? files
          : files.stream().sorted(Comparator.comparingInt(this::nearness).reversed()).toList();
    }

    private int nearness(SourceFile file) {
      int parting = Arrays.mismatch(path.split("/"), file.path().split("/"));
      return parting < 0 ? Integer.MAX_VALUE : parting;
    }
  }

  private Optional<TypeSymbol> find(Reference reference) {
    String qualifiedName = reference.name();
    int dot = qualifiedName.lastIndexOf('.');
    String simpleName = qualifiedName.substring(dot + 1);
    String packageName = dot < 0 ? "" : qualifiedName.substring(0, dot);
    for (SourceFile file : reference.nearestFirst(classPath.javaFilesNamed(simpleName))) {
      if (packageOf(file).equals(packageName)) {
        JavaFile parsed = parsed(file);
        for (TypeDeclaration type : parsed.types()) {
          if (type.name().equals(simpleName)) {
            return Optional.of(topLevel(parsed, type));
          }
        }
      }
    }
    boolean couldBeMember = dot > 0 && startsUpperCase(Words.afterLastDot(packageName));
    return couldBeMember
        ? type(new Reference(packageName, reference.path()))
            .flatMap(outer -> outer.memberType(simpleName))
        : Optional.empty();
  }

  /**
   * Returns the project types that extend or implement {@code type}, directly or not: the nearest
   * first, and those in path order. They are parsed as they are taken.
   */
  public Stream<TypeSymbol> subtypesOf(TypeSymbol type) {
    return hierarchy.subtypesOf(type, file -> true);
  }

  /** Returns the anonymous classes that extend or implement {@code type}, outside of tests. */
  public Stream<TypeSymbol> anonymousSubtypesOf(TypeSymbol type) {
    return anonymous.extending(type);
  }

  /** Returns those of {@link #subtypesOf} whose files hold one of the words, and perhaps more. */
  public Stream<TypeSymbol> subtypesMentioning(TypeSymbol type, String... words) {
    return hierarchy.subtypesOf(type, sources.perhapsContaining(List.of(words)));
  }

  /**
   * Returns a top-level type of the package of {@code user} that shares the file of another type.
   */
  Optional<TypeSymbol> inFileOfOtherName(String simpleName, JavaFile user) {
    if (!startsUpperCase(simpleName) || simpleName.length() == 1) {
      return Optional.empty();
    }
    String folder = Folders.beforeName(user.path());
    return secondaryTypes.computeIfAbsent(
        new Reference(simpleName, folder),
        unknown ->
            sources.javaFilesPerhapsContaining(simpleName).stream()
                .filter(file ->
                    Folders.beforeName(file.path()).equals(folder)
                        && packageOf(file).equals(user.packageName()))
                .filter(file ->
                    frontend.declarations(file).types().stream()
                        .anyMatch(header -> header.name().equals(simpleName)))
                .flatMap(file -> typesIn(file).stream())
                .filter(
                    type -> type.outer().isEmpty() && type.declaration().name().equals(simpleName))
                .findFirst());
  }

  /** Returns whether a file in the package of a top-level type has its name. */
  boolean hasFileOf(String packageName, String simpleName) {
    return classPath.javaFilesNamed(simpleName).stream()
        .anyMatch(file -> packageOf(file).equals(packageName));
  }

  private String packageOf(SourceFile file) {
    return file.packageInLibrary().orElseGet(() -> frontend.declarations(file).packageName());
  }

  /** Returns the front end, for questions that need no tree. */
  public Frontend frontend() {
    return frontend;
  }

  /** Returns the Java files whose text holds {@code word} and that can matter or not. */
  public List<SourceFile> filesContaining(String word) {
    return sources.javaFilesContaining(word);
  }

  /** Returns the types in the Java files whose text holds {@code word}. */
  public Stream<TypeSymbol> typesMentioning(String word) {
    return filesContaining(word).stream().flatMap(file -> typesIn(file).stream());
  }

  /** Returns the same without those of libraries. */
  public Stream<TypeSymbol> ownTypesMentioning(String word) {
    return filesContaining(word).stream()
        .filter(file -> !file.isInLibrary())
        .flatMap(file -> typesIn(file).stream());
  }

  /** Returns whether any file contains one of {@code words}. */
  public boolean mentions(String... words) {
    return Stream.of(words).anyMatch(word -> !filesContaining(word).isEmpty());
  }

  /**
   * Returns whether code names a package, or Kafka code uses one of its types without an import.
   */
  public boolean usesPackage(String name) {
    return usedPackages.computeIfAbsent(
        name,
        unknown ->
            mentions(name)
                || mattering().stream()
                    .flatMap(file -> frontend.declarations(file).imports().stream())
                    .anyMatch(each -> each.name().startsWith(name + ".")));
  }

  /** Returns the Java files that can matter and whose text holds one of {@code words}. */
  public List<SourceFile> matteringContaining(List<String> words) {
    return sources.matteringJavaFilesContaining(words);
  }

  /** Returns the Java files that can matter. */
  public List<SourceFile> mattering() {
    return sources.mattering(FileKind.JAVA);
  }

  Resolver resolver() {
    return resolver;
  }

  TypeNames names() {
    return names;
  }

  boolean isKnownLibraryType(String qualifiedName) {
    return knownLibraryType.test(qualifiedName);
  }

  /** Returns the symbol of a top-level type, also for a tree that this project has not parsed. */
  public TypeSymbol topLevel(JavaFile file, TypeDeclaration type) {
    return symbols.computeIfAbsent(
        type, declared -> new TypeSymbol(this, file, Optional.empty(), declared));
  }

  TypeSymbol member(TypeSymbol outer, TypeDeclaration type) {
    return local(outer.file(), outer, type);
  }

  TypeSymbol local(JavaFile file, TypeSymbol outer, TypeDeclaration type) {
    return symbols.computeIfAbsent(
        type, declared -> new TypeSymbol(this, file, Optional.of(outer), declared));
  }

  private static boolean startsUpperCase(String name) {
    return !name.isEmpty() && Character.isUpperCase(name.charAt(0));
  }

  /** Returns the files that may refer to {@code type}, in path order. */
  public List<SourceFile> filesReferringTo(TypeSymbol type, Predicate<SourceFile> among) {
    Optional<TypeSymbol> outer = type.outer();
    return outer.isPresent()
        ? filesReferringTo(outer.get(), among)
        : sources.javaFilesPerhapsContaining(type.declaration().name()).stream()
            .filter(among)
            .filter(file -> refersTo(file, type))
            .toList();
  }

  /** A package declaration, an import and a qualified name all spell out the package. */
  private boolean refersTo(SourceFile file, TypeSymbol topLevel) {
    String name = topLevel.file().packageName();
    return (!file.isInLibrary()
            || name.isEmpty()
            || sources.perhapsContaining(List.of(name)).test(file))
        && sources.derived(file, new Spells(name))
        && frontend.usesOneOf(file, Set.of(topLevel.declaration().name()));
  }

  private record Spells(String name) implements Derivation.Summary<Boolean> {

    @Override
    public Boolean from(SourceFile file, SourceText text) {
      return text.mentions(name);
    }
  }

  /** Returns whether one of the given files declares a direct subtype of a project type. */
  public boolean isExtendedIn(JavaType type, Predicate<SourceFile> among) {
    return !sources.javaFilesNamed(type.simpleName()).isEmpty() && hierarchy.hasChild(type, among);
  }
}
