package dev.eoslint.analyzer.dialect.spring.bean;

import dev.eoslint.analyzer.dialect.inject.AnnotationValue;
import dev.eoslint.analyzer.dialect.spi.ModuleContext;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.project.AnalysisUnit;
import dev.eoslint.analyzer.source.Deferred;
import dev.eoslint.analyzer.source.FileKind;
import dev.eoslint.analyzer.source.SourceFile;
import dev.eoslint.analyzer.symbols.JavaProject;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The Boot applications of a module, and which of them registers a class.
 *
 * <p>A module without such an application, or with a registration that cannot be read, has none
 * here. All its classes then count everywhere.
 */
public final class BootApplications {
  private static final String ANNOTATION = "SpringBootApplication";
  private static final List<String> KNOWN_ANNOTATIONS =
      List.of("org.springframework.", "lombok.", "java.");

  private final ModuleContext module;
  private final Deferred<List<TypeSymbol>> classes = new Deferred<>(this::findClasses);
  private final Deferred<Map<TypeSymbol, ComponentScan>> scans = new Deferred<>(this::follow);
  private final Deferred<Boolean> closed = new Deferred<>(this::seesAllCallers);
  private final Map<TypeSymbol, Set<TypeSymbol>> registering = new HashMap<>();

  BootApplications(ModuleContext module) {
    this.module = module;
  }

  private List<TypeSymbol> findClasses() {
    return module.project().filesContaining(ANNOTATION).stream()
        .filter(file -> !file.test() && isInMainModule(file.path()))
        .flatMap(file -> module.project().typesIn(file).stream())
        .filter(type -> type.declaration().annotation(ANNOTATION).isPresent())
        .toList();
  }

  private Map<TypeSymbol, ComponentScan> follow() {
    Map<TypeSymbol, ComponentScan> all = new LinkedHashMap<>();
    classes.get().forEach(type -> all.put(type, new ComponentScan(module, Optional.of(type))));
    return isClosed()
            && classes.get().stream().noneMatch(BootApplications::mayScanMore)
            && all.values().stream().allMatch(ComponentScan::isKnown)
        ? all
        : Map.of();
  }

  /** An annotation such as a company's {@code @EnablePlatform} may scan any package. */
  static boolean mayScanMore(TypeSymbol application) {
    return !application.isConcreteClass()
        || application.declaration().annotations().stream()
            .filter(annotation -> annotation.simpleName().startsWith("Enable"))
            .flatMap(annotation -> application.resolveName(annotation.name()).stream())
            .anyMatch(type ->
                type.symbol().isEmpty()
                    && KNOWN_ANNOTATIONS.stream().noneMatch(type.name()::startsWith));
  }

  boolean exist() {
    return module.unit().kind() == AnalysisUnit.Kind.APPLICATION && !classes.get().isEmpty();
  }

  /** Returns whether the module is a Boot application whose code nothing unread can call. */
  boolean isClosed() {
    return closed.get();
  }

  private boolean seesAllCallers() {
    return exist()
        && module.project().sources().files(FileKind.OTHER_JVM_SOURCE).isEmpty()
        && module.project().filesContaining("ImportResource").stream()
            .allMatch(SourceFile::isInLibrary);
  }

  boolean isInMainModule(String file) {
    return Site.libraryOf(file).isEmpty()
        && module.modules().owning(file).equals(module.unit().main());
  }

  /** Returns the classes that start the applications. */
  public Set<TypeSymbol> all() {
    return scans.get().keySet();
  }

  /** Returns the applications that may register {@code type} or a subclass. */
  Set<TypeSymbol> registering(TypeSymbol type) {
    return registering.computeIfAbsent(type, this::findRegistering);
  }

  private Set<TypeSymbol> findRegistering(TypeSymbol type) {
    // ComponentScan has already left out the classes of jars that are not registered.
    if (all().isEmpty() || Site.libraryOf(type.file().path()).isPresent()) {
      return all();
    }
    List<TypeSymbol> family =
        Stream.concat(Stream.of(type), module.project().subtypesOf(type)).toList();
    Set<TypeSymbol> found = those(scan -> family.stream().anyMatch(scan::registers));
    return found.isEmpty() && family.stream().anyMatch(this::mayBeRegisteredByHand) ? all() : found;
  }

  /** Code can give a class to a context of its own, and {@code spring.main.sources} can name it. */
  private boolean mayBeRegisteredByHand(TypeSymbol type) {
    JavaProject project = module.project();
    return those(scan -> scan.excludes(type)).isEmpty()
        && (project.mentions('"' + type.qualifiedName() + '"')
            || project.filesReferringTo(type, file -> true).stream()
                .filter(file ->
                    !file.path().equals(type.file().path())
                        || project.contentOf(file).contains("Application"))
                .anyMatch(
                    file -> project.contentOf(file).contains(type.declaration().name() + ".class"))
            || namesSources());
  }

  private boolean namesSources() {
    return module.configurations().springEnvironment().views().stream()
        .flatMap(view -> view.all().stream())
        .anyMatch(property -> property.key().startsWith("spring.main.sources"));
  }

  /** Returns whether it is known that no application registers {@code type}. */
  boolean leaveOut(TypeSymbol type) {
    return !all().isEmpty() && registering(type).isEmpty();
  }

  /**
   * Returns the applications in which the code of {@code type} runs; empty if that is not known. A
   * class that is no component is taken to serve the applications that scan its package.
   */
  public Set<TypeSymbol> running(TypeSymbol type) {
    Set<TypeSymbol> found = registering(type);
    return found.isEmpty() ? those(scan -> scan.covers(type)) : found;
  }

  /**
   * Returns false for a profile that only other applications than those of {@code type} activate.
   */
  public boolean mayRun(TypeSymbol type, Optional<String> profile) {
    return profile.filter(name -> profilesOfOthers(type).contains(name)).isEmpty();
  }

  private Set<String> profilesOfOthers(TypeSymbol type) {
    Set<TypeSymbol> own = running(type);
    List<String> ofOwn = own.stream().flatMap(BootApplications::profilesOf).toList();
    return all().stream()
        .filter(other -> !own.isEmpty() && !own.contains(other))
        .flatMap(BootApplications::profilesOf)
        .filter(profile -> !ofOwn.contains(profile))
        .collect(Collectors.toSet());
  }

  private static Stream<String> profilesOf(TypeSymbol application) {
    return application
        .find(Expression.Call.class)
        .filter(
            call -> call.name().equals("setAdditionalProfiles") || call.name().equals("profiles"))
        .flatMap(call -> call.arguments().stream())
        .flatMap(argument -> new AnnotationValue(argument, application).text().stream());
  }

  private Set<TypeSymbol> those(Predicate<ComponentScan> test) {
    return scans.get().entrySet().stream()
        .filter(entry -> test.test(entry.getValue()))
        .map(Map.Entry::getKey)
        .collect(Collectors.toCollection(LinkedHashSet::new));
  }
}
