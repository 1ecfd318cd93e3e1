package dev.eoslint.analyzer.dialect.spring.bean;

import dev.eoslint.analyzer.dialect.spi.ModuleContext;
import dev.eoslint.analyzer.dialect.spi.ModulePart;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.source.FileKind;
import dev.eoslint.analyzer.source.SourceFile;
import dev.eoslint.analyzer.symbols.JavaProject;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Divides the code of a module among its Spring contexts, if their {@code @PropertySource} files
 * differ: siblings, or applications that are started separately. Each has an environment of its
 * own, and a child also gets its parent's.
 *
 * <p>Source: {@code AbstractApplicationContext.setParent} of the Spring Framework.
 */
public final class SeparateContexts {
  /** Each part costs an analysis of the code that all share. */
  private static final int MOST_PARTS = 12;

  private final ModuleContext module;
  private final JavaProject project;
  private final Map<TypeSymbol, ComponentScan> scans = new HashMap<>();
  private final Map<SourceFile, List<SourceFile>> users = new HashMap<>();

  private SeparateContexts(ModuleContext module) {
    this.module = module;
    this.project = module.project();
  }

  /**
   * Returns the parts that use Kafka. The list is empty if the module is one whole, or if a
   * registration cannot be read.
   *
   * @param module is asked only if the words in {@code project} allow for several parts
   */
  public static List<ModulePart> partsOf(JavaProject project, Supplier<ModuleContext> module) {
    boolean possible =
        !withPropertySources(project).isEmpty()
            && (project.mentions("SpringApplicationBuilder")
                || sourcesWith(List.of("SpringBootApplication", "EnableAutoConfiguration"), project)
                        .size()
                    > 1);
    return possible ? new SeparateContexts(module.get()).divide() : List.of();
  }

  private static List<SourceFile> withPropertySources(JavaProject project) {
    return sourcesWith(List.of("PropertySource"), project);
  }

  private static List<SourceFile> sourcesWith(List<String> words, JavaProject project) {
    return words.stream()
        .flatMap(word -> project.filesContaining(word).stream())
        .filter(file -> !file.isInLibrary() && !file.test())
        .distinct()
        .toList();
  }

  private List<ModulePart> divide() {
    List<Launches.Launch> contexts = contexts();
    if (contexts.size() < 2 || !rootsOf(contexts).stream().allMatch(this::isReadable)) {
      return List.of();
    }
    Collection<List<Launches.Launch>> alike =
        contexts.stream()
            .collect(
                Collectors.groupingBy(
                    each -> reached(each.roots(), withPropertySources(project)),
                    LinkedHashMap::new,
                    Collectors.toList()))
            .values();
    if (alike.size() < 2 || alike.size() > MOST_PARTS) {
      return List.of();
    }
    List<SourceFile> code =
        project.sources().files(FileKind.JAVA).stream()
            .filter(file -> !file.isInLibrary())
            .toList();
    Set<SourceFile> ofAny = reached(rootsOf(contexts), code);
    List<ModulePart> parts = new ArrayList<>();
    for (List<Launches.Launch> group : alike) {
      Set<SourceFile> own = reached(rootsOf(group), code);
      if (own.stream().anyMatch(SourceFile::matters)) {
        parts.add(
            new ModulePart(
                ofAny.stream()
                    .filter(file -> !own.contains(file))
                    .collect(Collectors.toUnmodifiableSet()),
                group.stream().map(Launches.Launch::program).distinct().toList()));
      }
    }
    return List.copyOf(parts);
  }

  private static Set<TypeSymbol> rootsOf(List<Launches.Launch> contexts) {
    return contexts.stream()
        .flatMap(each -> each.roots().stream())
        .collect(Collectors.toCollection(LinkedHashSet::new));
  }

  private List<Launches.Launch> contexts() {
    List<Optional<List<Launches.Launch>>> launches =
        sourcesWith(Launches.LAUNCHERS, project).stream()
            .filter(file -> module.modules().owning(file.path()).equals(module.unit().main()))
            .flatMap(file -> project.typesIn(file).stream())
            .flatMap(TypeSymbol::declaredMethods)
            .map(Launches::in)
            .toList();
    return launches.stream().allMatch(Optional::isPresent)
        ? launches.stream().flatMap(Optional::stream).flatMap(List::stream).toList()
        : List.of();
  }

  private boolean isReadable(TypeSymbol root) {
    return !BootApplications.mayScanMore(root) && scanOf(root).isKnown();
  }

  private ComponentScan scanOf(TypeSymbol root) {
    return scans.computeIfAbsent(root, first -> ComponentScan.ofSource(module, root));
  }

  /** Returns those of {@code files} that are scanned or imported, and what these use of them. */
  private Set<SourceFile> reached(Set<TypeSymbol> roots, List<SourceFile> files) {
    Set<SourceFile> reached =
        files.stream()
            .filter(file -> project.typesIn(file).stream().anyMatch(type -> isCovered(type, roots)))
            .collect(Collectors.toCollection(HashSet::new));
    List<SourceFile> used;
    do {
      used =
          files.stream()
              .filter(file -> !reached.contains(file))
              .filter(file ->
                  users.computeIfAbsent(file, this::usersOf).stream().anyMatch(reached::contains))
              .toList();
    } while (reached.addAll(used));
    return reached;
  }

  private boolean isCovered(TypeSymbol type, Set<TypeSymbol> roots) {
    return Stream.concat(Stream.of(type), project.subtypesOf(type))
        .anyMatch(each -> roots.stream().anyMatch(root -> scanOf(root).covers(each)));
  }

  /** To read a constant of a sibling's bean, or to launch it, does not make it one's own bean. */
  private List<SourceFile> usersOf(SourceFile file) {
    List<SourceFile> found = new ArrayList<>();
    for (TypeSymbol type : project.typesIn(file)) {
      boolean bean =
          type.declaration().annotation("ConfigurationProperties").isEmpty()
              && scans.values().stream().anyMatch(scan -> scan.registers(type));
      project.filesReferringTo(type, user -> !user.isInLibrary()).stream()
          .filter(user -> !bean || creates(user, type))
          .forEach(found::add);
    }
    return found;
  }

  private boolean creates(SourceFile user, TypeSymbol type) {
    return project.typesIn(user).stream()
        .anyMatch(scope ->
            scope
                .find(Expression.Creation.class)
                .anyMatch(creation -> scope.resolve(creation.type()).is(type.qualifiedName())));
  }
}
