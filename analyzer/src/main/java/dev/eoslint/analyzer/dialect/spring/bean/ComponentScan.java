package dev.eoslint.analyzer.dialect.spring.bean;

import dev.eoslint.analyzer.dialect.spi.ModuleContext;
import dev.eoslint.analyzer.model.ApplicationModule;
import dev.eoslint.analyzer.source.Deferred;
import dev.eoslint.analyzer.symbols.JavaProject;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.List;

/**
 * Leaves out the beans of another service that is on the class path only for its types.
 *
 * <p>Spring Boot scans the package of the application class. A library's beans always count, since
 * files that are not read can register them.
 */
final class ComponentScan {
  private static final List<String> OTHER_REGISTRATIONS =
      List.of(
          "ComponentScan",
          "scanBasePackages",
          "scanBasePackageClasses",
          "Import",
          "AutoConfiguration",
          "ConditionalOnMissingBean");

  private final ModuleContext module;
  private final Deferred<List<String>> packages = new Deferred<>(this::scannedPackages);

  ComponentScan(ModuleContext module) {
    this.module = module;
  }

  boolean mayInclude(TypeSymbol type) {
    ApplicationModule owner = module.modules().owning(type.file().path());
    return !module.modules().isService(owner)
        || owner.equals(module.unit().main())
        || packages.get().isEmpty()
        || packages.get().stream().anyMatch(type.qualifiedName()::startsWith);
  }

  /** Returns each package with a final dot, or none if they are unknown. */
  private List<String> scannedPackages() {
    JavaProject project = module.project();
    if (OTHER_REGISTRATIONS.stream().anyMatch(word -> !project.filesContaining(word).isEmpty())) {
      return List.of();
    }
    return project.filesContaining("SpringBootApplication").stream()
        .filter(file -> module.modules().owning(file.path()).equals(module.unit().main()))
        .flatMap(file -> project.typesIn(file).stream())
        .map(type -> type.file().packageName() + ".")
        .toList();
  }
}
