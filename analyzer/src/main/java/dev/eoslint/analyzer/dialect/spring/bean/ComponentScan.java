package dev.eoslint.analyzer.dialect.spring.bean;

import dev.eoslint.analyzer.dialect.inject.AnnotationValue;
import dev.eoslint.analyzer.dialect.spi.ModuleContext;
import dev.eoslint.analyzer.ir.Annotation;
import dev.eoslint.analyzer.ir.TypeDeclaration;
import dev.eoslint.analyzer.source.Deferred;
import dev.eoslint.analyzer.source.FileKind;
import dev.eoslint.analyzer.source.SourceFile;
import dev.eoslint.analyzer.symbols.JavaProject;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Leaves out the beans of shared libraries and other services that an application does not
 * register.
 *
 * <p>Scans and imports are followed from the application's own classes and from the lists of
 * auto-configurations. Filters and conditions are not applied, and where one registration cannot be
 * read, every bean counts.
 *
 * <p>Source: {@code ConfigurationClassParser} of the Spring Framework.
 */
final class ComponentScan {

  private static final String APPLICATION = "SpringBootApplication";
  private static final List<String> WORDS =
      List.of(
          APPLICATION,
          "ComponentScan",
          "ComponentScans",
          "Import",
          "ImportAutoConfiguration",
          "ImportResource");

  /** Code that registers beans by itself. */
  private static final List<String> REGISTRARS =
      List.of(
          "ImportSelector",
          "DeferredImportSelector",
          "ImportBeanDefinitionRegistrar",
          "BeanDefinitionRegistry",
          "ClassPathBeanDefinitionScanner",
          "registerBean");

  private static final Pattern QUALIFIED_NAME = Pattern.compile("\\w++(?:\\.\\w++)++");
  private static final Pattern CLASS_LITERAL = Pattern.compile("\\b(\\w++)\\.class\\b");

  private final ModuleContext module;
  private final Deferred<Boolean> known = new Deferred<>(this::follow);

  /** The registered packages and classes, each with a final dot. */
  private final Set<String> prefixes = new HashSet<>();

  private final Set<TypeSymbol> visited = new HashSet<>();
  private boolean readable = true;

  ComponentScan(ModuleContext module) {
    this.module = module;
  }

  boolean mayInclude(TypeSymbol type) {
    return isOwn(type.file().path()) || !known.get() || isRegistered(type);
  }

  /** A library that only this application uses is there for it. */
  private boolean isOwn(String file) {
    return module.unit().members().contains(module.modules().owning(file));
  }

  /** The bean methods of a base class count with the class that extends it. */
  private boolean isRegistered(TypeSymbol type) {
    return isNamed(type)
        || module
            .project()
            .subtypesOf(type)
            .anyMatch(below -> isOwn(below.file().path()) || isNamed(below));
  }

  private boolean isNamed(TypeSymbol type) {
    return prefixes.stream().anyMatch((type.qualifiedName() + ".")::startsWith);
  }

  /** Collects the registrations, and returns whether they are all known. */
  private boolean follow() {
    JavaProject project = module.project();
    if (project.filesContaining(APPLICATION).stream().noneMatch(file -> isOwn(file.path()))
        || REGISTRARS.stream().anyMatch(word -> !project.filesContaining(word).isEmpty())) {
      return false;
    }
    project.sources().files(FileKind.PROPERTIES).stream()
        .filter(file -> FileKind.registersBeans(file.name()))
        .flatMap(file -> QUALIFIED_NAME.matcher(project.sources().text(file).content()).results())
        .forEach(name -> register(name.group()));
    Stream.of("SpringApplication", "SpringApplicationBuilder")
        .flatMap(word -> project.filesContaining(word).stream())
        .filter(file -> isOwn(file.path()))
        .forEach(this::registerSourcesIn);
    List<TypeSymbol> registering =
        WORDS.stream()
            .flatMap(word -> project.filesContaining(word).stream())
            .distinct()
            .flatMap(file -> project.typesIn(file).stream())
            .toList();
    int before;
    do {
      before = visited.size();
      registering.stream()
          .filter(type -> !visited.contains(type))
          .filter(type -> isOwn(type.file().path()) || isRegistered(type) || isUsedAnnotation(type))
          .forEach(this::visit);
    } while (visited.size() > before);
    return readable && !prefixes.isEmpty();
  }

  /** A launcher can be given more classes than the one with the annotation. */
  private void registerSourcesIn(SourceFile launcher) {
    JavaProject project = module.project();
    for (TypeSymbol scope : project.typesIn(launcher)) {
      CLASS_LITERAL
          .matcher(project.sources().text(launcher).content())
          .results()
          .flatMap(literal -> scope.resolveName(literal.group(1)).stream())
          .forEach(type -> register(type.name()));
    }
  }

  /** An annotation such as {@code @EnableAudit} imports for the classes that carry it. */
  private boolean isUsedAnnotation(TypeSymbol type) {
    JavaProject project = module.project();
    return type.declaration().kind() == TypeDeclaration.Kind.ANNOTATION
        && project.filesReferringTo(type, file -> true).stream()
            .anyMatch(file -> !file.path().equals(type.file().path()));
  }

  private void visit(TypeSymbol type) {
    visited.add(type);
    for (Annotation annotation : type.declaration().annotations()) {
      switch (annotation.simpleName()) {
        case APPLICATION -> scan(annotation, type, "scanBasePackages", "scanBasePackageClasses");
        case "ComponentScan" ->
            scan(annotation, type, "value", "basePackages", "basePackageClasses");
        case "ComponentScans" ->
            values(annotation, type, "value")
                .flatMap(value -> value.annotation().stream())
                .forEach(each -> scan(each, type, "value", "basePackages", "basePackageClasses"));
        case "Import", "ImportAutoConfiguration" ->
            values(annotation, type, "value", "classes")
                .flatMap(value -> value.className().stream())
                .forEach(this::register);
        case "ImportResource" -> readable = false;
        default -> {
          // Other annotations register nothing, or are visited as types of their own.
        }
      }
    }
  }

  private void register(String className) {
    prefixes.add(className + ".");
  }

  private void scan(Annotation annotation, TypeSymbol type, String... members) {
    List<AnnotationValue> bases = values(annotation, type, members).toList();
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
    prefixes.add(name.isEmpty() ? "" : (name + ".").replaceFirst("[*?$].*", ""));
  }

  private static Stream<AnnotationValue> values(
      Annotation annotation, TypeSymbol type, String... members) {
    return Stream.of(members)
        .flatMap(member -> AnnotationValue.of(annotation, member, type).stream())
        .flatMap(value -> value.elements().stream());
  }
}
