package dev.eoslint.analyzer.dialect.spring.bean;

import dev.eoslint.analyzer.dialect.inject.AnnotationValue;
import dev.eoslint.analyzer.dialect.spi.ModuleContext;
import dev.eoslint.analyzer.dialect.spring.bean.BeanConditions.Match;
import dev.eoslint.analyzer.environment.JarClasses;
import dev.eoslint.analyzer.ir.Annotation;
import dev.eoslint.analyzer.ir.TypeDeclaration;
import dev.eoslint.analyzer.knowledge.names.LibraryName;
import dev.eoslint.analyzer.library.LikelyArtifacts;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.source.Deferred;
import dev.eoslint.analyzer.source.SourceFile;
import dev.eoslint.analyzer.symbols.JavaProject;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Leaves out the beans of shared libraries and other services that an application does not
 * register.
 *
 * <p>Scans and imports are followed from the application's own classes and from the lists of
 * auto-configurations. Filters apply only to the scan of a single application. Where one
 * registration cannot be read, every bean of a module counts. A bean in a jar counts only if it is
 * seen to be registered, and if its conditions can hold.
 *
 * <p>Source: {@code ConfigurationClassParser} of the Spring Framework.
 */
public final class ComponentScan implements JarClasses {

  private static final String APPLICATION = "SpringBootApplication";
  private static final List<String> WORDS =
      List.of(
          APPLICATION,
          "ComponentScan",
          "ComponentScans",
          "Import",
          "ImportAutoConfiguration",
          "ImportResource",
          "EnableAutoConfiguration");

  /** Code that registers beans by itself. */
  private static final List<String> REGISTRARS =
      List.of(
          "ImportSelector",
          "DeferredImportSelector",
          "ImportBeanDefinitionRegistrar",
          "BeanDefinitionRegistry",
          "ClassPathBeanDefinitionScanner",
          "registerBean");

  private final ModuleContext module;
  private final Optional<TypeSymbol> application;
  private final boolean withoutLauncher;
  private final BeanConditions conditions;
  private final AutoConfigurations autoConfigurations;
  private final Deferred<Boolean> known = new Deferred<>(this::follow);

  /** The registered packages and classes, each with a final dot, and whether that is certain. */
  private final Map<String, Match> prefixes = new HashMap<>();

  private final Set<TypeSymbol> visited = new HashSet<>();
  private final Set<String> imported = new HashSet<>();

  private final ExcludeFilters excluded = new ExcludeFilters();

  private boolean includesMore;
  private boolean readable = true;
  private boolean seesApplication;

  /** What holds for the registrations of the class that is being visited. */
  private Match registering = Match.YES;

  /** Follows the registrations of all the module's own classes. */
  public ComponentScan(ModuleContext module) {
    this(module, Optional.empty());
  }

  /** Follows only the registrations that begin at {@code application}, if it is given. */
  ComponentScan(ModuleContext module, Optional<TypeSymbol> application) {
    this(module, application, /* withoutLauncher= */ false);
  }

  private ComponentScan(
      ModuleContext module, Optional<TypeSymbol> application, boolean withoutLauncher) {
    this.withoutLauncher = withoutLauncher;
    this.application = application;
    this.module = module;
    this.conditions = new BeanConditions(module);
    this.autoConfigurations = new AutoConfigurations(module);
  }

  /** Follows one class of a context, without the others that its launcher names. */
  static ComponentScan ofSource(ModuleContext module, TypeSymbol source) {
    return new ComponentScan(module, Optional.of(source), /* withoutLauncher= */ true);
  }

  boolean mayInclude(TypeSymbol type) {
    // A composed annotation is no bean, and counts wherever it is used.
    if (type.declaration().kind() == TypeDeclaration.Kind.ANNOTATION) {
      return true;
    }
    return isInLibrary(type)
        ? match(type) != Match.NO
        : isOwn(type.file().path()) || !known.get() || isRegisteredOrExtended(type);
  }

  /** Returns whether all registrations could be read. */
  boolean isKnown() {
    return known.get() && !includesMore;
  }

  /** Returns whether {@code type} is in a scanned package, or is named by a registration. */
  boolean covers(TypeSymbol type) {
    known.get();
    return registration(type) != Match.NO;
  }

  /**
   * Returns whether {@code type} becomes a bean: it is named, or is a component that is scanned.
   */
  boolean registers(TypeSymbol type) {
    return covers(type)
        && (prefixes.containsKey(type.qualifiedName() + ".")
            || (type.isConcreteClass() && Components.mayInclude(type))
            || type.outer().filter(this::registers).isPresent());
  }

  /** Returns whether a filter keeps {@code type} out of the scan, and no import brings it back. */
  boolean excludes(TypeSymbol type) {
    return application.isPresent()
        && !isStart(type)
        && !imported.contains(type.qualifiedName())
        && excluded.match(type);
  }

  private boolean isStart(TypeSymbol type) {
    return application.map(type::equals).orElseGet(() -> isOwn(type.file().path()));
  }

  @Override
  public Optional<Boolean> isRegistered(TypeSymbol inLibrary) {
    Match match = match(inLibrary);
    return match == Match.MAYBE ? Optional.empty() : Optional.of(match == Match.YES);
  }

  @Override
  public boolean meetsConditions(TypeSymbol type) {
    return conditions.of(type) == Match.YES;
  }

  /** Returns whether a bean method of a library is registered, and its conditions hold. */
  Match match(MethodSymbol bean) {
    return match(bean.owner()).and(conditions.of(bean));
  }

  private Match match(TypeSymbol inLibrary) {
    known.get();
    Match registered =
        isUsedAnnotation(inLibrary, new HashSet<>()) ? Match.YES : registration(inLibrary);
    // Without a class that starts the application, nothing tells which packages are scanned.
    if (registered == Match.NO
        && (isExtended(inLibrary)
            || isMadeByBeanMethod(inLibrary)
            || (!seesApplication && !isAutoConfigured(inLibrary)))) {
      registered = Match.YES;
    }
    return registered == Match.NO ? Match.NO : registered.and(conditions.of(inLibrary));
  }

  /** Returns the imported and auto-configured classes that a class path would let eoslint read. */
  Stream<String> unreadImports() {
    known.get();
    return Stream.concat(autoConfigurations.listed().stream(), prefixes.keySet().stream())
        .map(name -> name.replaceFirst("\\.$", ""))
        .filter(
            name -> LibraryName.CLASS_IN_PACKAGE.matches(name) && LikelyArtifacts.wouldBeRead(name))
        .filter(name -> module.project().type(name).isEmpty())
        .sorted();
  }

  boolean isAutoConfigured(TypeSymbol type) {
    return autoConfigurations.listed().contains(type.qualifiedName());
  }

  private static boolean isInLibrary(TypeSymbol type) {
    return Site.libraryOf(type.file().path()).isPresent();
  }

  /** A module that only this application uses is there for it, unlike a jar. */
  private boolean isOwn(String file) {
    return Site.libraryOf(file).isEmpty()
        && module.unit().members().contains(module.modules().owning(file));
  }

  private boolean isRegisteredOrExtended(TypeSymbol type) {
    return registration(type) != Match.NO || isExtended(type);
  }

  /** The bean methods of a base class count with the class that extends it. */
  private boolean isExtended(TypeSymbol type) {
    return module
        .project()
        .subtypesOf(type)
        .anyMatch(below -> isStart(below) || registration(below) != Match.NO);
  }

  private boolean isMadeByBeanMethod(TypeSymbol type) {
    JavaProject project = module.project();
    return project
        .filesReferringTo(type, project.sources().perhapsContaining(List.of("Bean")))
        .stream()
        .flatMap(file -> project.typesIn(file).stream())
        .filter(maker ->
            isOwn(maker.file().path()) || registration(maker).and(conditions.of(maker)) != Match.NO)
        .anyMatch(maker ->
            maker.declaration().methods().stream()
                .anyMatch(method ->
                    method.hasAnnotation("Bean")
                        && maker.resolve(method.returnType()).is(type.qualifiedName())
                        && conditions.of(new MethodSymbol(maker, method)) != Match.NO));
  }

  /** A scan passes over the classes that are listed as auto-configurations. */
  private Match registration(TypeSymbol type) {
    if (excludes(type)) {
      return Match.NO;
    }
    if (isInLibrary(type) && isAutoConfigured(type)) {
      return autoConfigurations.applies(type.qualifiedName());
    }
    String name = type.qualifiedName() + ".";
    return type.outer()
        .filter(outer -> isInLibrary(outer) && isAutoConfigured(outer))
        .map(this::registration)
        .orElseGet(() ->
            prefixes.entrySet().stream()
                .filter(prefix -> name.startsWith(prefix.getKey()))
                .map(Map.Entry::getValue)
                .max(Comparator.naturalOrder())
                .orElse(Match.NO));
  }

  /** Collects the registrations, and returns whether they are all known. */
  private boolean follow() {
    JavaProject project = module.project();
    seesApplication =
        withoutLauncher
            || project.filesContaining(APPLICATION).stream().anyMatch(file -> isOwn(file.path()));
    List<SourceFile> registrars =
        REGISTRARS.stream()
            .flatMap(word -> project.filesContaining(word).stream())
            .distinct()
            .toList();
    readable = seesApplication && registrars.stream().allMatch(SourceFile::isInLibrary);
    if (!readable && !module.classPath().isKnown()) {
      return false;
    }
    autoConfigurations.listed().forEach(this::register);
    Launches.LAUNCHERS.stream()
        .flatMap(word -> project.filesContaining(word).stream())
        .filter(file -> !withoutLauncher && isOwn(file.path()))
        .filter(file ->
            application.stream()
                .allMatch(type -> project.filesReferringTo(type, file::equals).contains(file)))
        .forEach(this::registerClassesIn);
    application.map(TypeSymbol::qualifiedName).ifPresent(this::register);
    // The application comes first, since it may exclude what libraries would register.
    List<TypeSymbol> candidates =
        Stream.concat(
                WORDS.stream().flatMap(word -> project.filesContaining(word).stream()),
                registrars.stream())
            .distinct()
            .sorted(Comparator.comparing(SourceFile::isInLibrary))
            .flatMap(file -> project.typesIn(file).stream())
            .toList();
    // Its filters apply before any other class is visited.
    application.ifPresent(type -> visit(type, Optional.empty()));
    int before;
    do {
      before = visited.size();
      for (TypeSymbol type : candidates) {
        if (!visited.contains(type)
            && (isStart(type)
                || isRegisteredOrExtended(type)
                || isUsedAnnotation(type, new HashSet<>()))) {
          visit(
              type,
              registrars.stream()
                  .filter(file -> file.path().equals(type.file().path()))
                  .findFirst());
        }
      }
    } while (visited.size() > before);
    return readable && !prefixes.isEmpty();
  }

  /**
   * A launcher can be given more classes than the one with the annotation, and a selector names
   * those that it may import.
   */
  private void registerClassesIn(SourceFile file) {
    JavaProject project = module.project();
    String text = project.contentOf(file);
    for (TypeSymbol scope : project.typesIn(file)) {
      LibraryName.CLASS_LITERAL
          .partsOf(text)
          .flatMap(literal -> scope.resolveName(literal).stream())
          .forEach(type -> register(type.name()));
    }
    if (file.isInLibrary()) {
      LibraryName.QUOTED_CLASS_NAME.partsOf(text).forEach(this::register);
    }
  }

  /**
   * An annotation such as {@code @EnableAudit} imports for the classes that carry it, also through
   * other annotations.
   */
  private boolean isUsedAnnotation(TypeSymbol type, Set<TypeSymbol> seen) {
    JavaProject project = module.project();
    return type.declaration().kind() == TypeDeclaration.Kind.ANNOTATION
        && seen.add(type)
        && project.filesReferringTo(type, file -> true).stream()
            .filter(file -> !file.path().equals(type.file().path()))
            .anyMatch(file ->
                !file.isInLibrary()
                    || project.typesIn(file).stream()
                        .anyMatch(user ->
                            visited.contains(user)
                                || registration(user) != Match.NO
                                || isUsedAnnotation(user, seen)));
  }

  private void visit(TypeSymbol type, Optional<SourceFile> asRegistrar) {
    visited.add(type);
    Match named = registration(type);
    registering =
        isInLibrary(type)
            ? conditions.of(type).and(named == Match.NO ? Match.YES : named)
            : Match.YES;
    if (registering == Match.NO) {
      return;
    }
    if (asRegistrar.isPresent()) {
      registering = Match.MAYBE;
      registerClassesIn(asRegistrar.get());
    }
    for (Annotation annotation : type.declaration().annotations()) {
      switch (annotation.simpleName()) {
        case APPLICATION -> {
          scan(annotation, type, "scanBasePackages", "scanBasePackageClasses");
          autoConfigurations.exclude(annotation, type);
        }
        case "EnableAutoConfiguration" -> autoConfigurations.exclude(annotation, type);
        case "ComponentScan" ->
            scan(annotation, type, "value", "basePackages", "basePackageClasses");
        case "ComponentScans" ->
            AnnotationValue.in(annotation, type, "value")
                .flatMap(value -> value.annotation().stream())
                .forEach(each -> scan(each, type, "value", "basePackages", "basePackageClasses"));
        case "Import", "ImportAutoConfiguration" ->
            AnnotationValue.in(annotation, type, "value", "classes")
                .flatMap(value -> value.className().stream())
                .forEach(name -> {
                  imported.add(name);
                  register(name);
                });
        case "ImportResource" -> readable = false;
        default -> {
          // Other annotations register nothing, or are visited as types of their own.
        }
      }
    }
  }

  private void register(String className) {
    add(className + ".");
  }

  private void add(String prefix) {
    prefixes.merge(prefix, registering, (one, other) -> one.compareTo(other) > 0 ? one : other);
  }

  private void scan(Annotation annotation, TypeSymbol type, String... members) {
    includesMore |= annotation.member("includeFilters").isPresent();
    if (isStart(type)) {
      excluded.add(annotation, type);
    }
    List<AnnotationValue> bases = AnnotationValue.in(annotation, type, members).toList();
    if (bases.isEmpty()) {
      // In an annotation, the package is that of whichever class carries it.
      readable &= type.declaration().kind() != TypeDeclaration.Kind.ANNOTATION;
      addPackage(type.file().packageName());
    }
    for (AnnotationValue base : bases) {
      Optional<String> packages =
          base.className().map(name -> name.replaceFirst("(^|\\.)[A-Z].*", "")).or(base::text);
      readable &= packages.isPresent();
      packages.ifPresent(
          text -> Stream.of(text.strip().split("[,;\\s]+", -1)).forEach(this::addPackage));
    }
  }

  /** A pattern or a placeholder can stand for anything that follows the text before it. */
  private void addPackage(String name) {
    add(name.isEmpty() ? "" : (name + ".").replaceFirst("[*?$].*", ""));
  }
}
