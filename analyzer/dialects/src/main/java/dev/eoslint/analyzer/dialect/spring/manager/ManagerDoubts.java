package dev.eoslint.analyzer.dialect.spring.manager;

import dev.eoslint.analyzer.dialect.spi.ModuleContext;
import dev.eoslint.analyzer.dialect.spring.bean.SpringBeans;
import dev.eoslint.analyzer.ir.Annotation;
import dev.eoslint.analyzer.knowledge.names.LibraryName;
import dev.eoslint.analyzer.library.LikelyArtifacts;
import dev.eoslint.analyzer.model.TransactionManagers;
import dev.eoslint.analyzer.source.FileKind;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Says how far the list of {@link ManagerBeans} can be trusted. */
public record ManagerDoubts(SpringBeans beans, ModuleContext module) {
  private static final Set<String> CONFIGURATIONS =
      Set.of("Configuration", "AutoConfiguration", "SpringBootApplication", "Component");

  /** Returns whether the listed managers are all in one context, and take part in its lookups. */
  public boolean existTogether(TransactionManagers managers) {
    List<SpringBeans.Bean> declared = new ManagerBeans(beans, module).declared();
    List<String> names = declared.stream().flatMap(bean -> bean.names().stream()).toList();
    boolean oneContext =
        declared.isEmpty()
            || beans.applications().all().size() == 1
            || (declared.size() == managers.beans().size()
                && declared.stream().map(bean -> bean.method().owner()).distinct().count() == 1);
    return oneContext
        && !(declared.isEmpty() && isNamedInOtherLanguage())
        && Set.copyOf(names).size() == names.size()
        && declared.stream().allMatch(ManagerDoubts::isPlain)
        && beans.typesMentioning("TransactionManager").stream()
            .filter(ManagerBeans::isManager)
            .noneMatch(type -> isUnlisted(type, declared))
        && (declared.size() == managers.beans().size() || !mayExcludeBoot());
  }

  private boolean isNamedInOtherLanguage() {
    return module.project().sources().files(FileKind.OTHER_JVM_SOURCE).stream()
        .anyMatch(file ->
            !file.test() && module.project().contentOf(file).contains("TransactionManager"));
  }

  private static boolean isPlain(SpringBeans.Bean bean) {
    MethodSymbol method = bean.method();
    return !bean.isConditional()
        && !bean.names().isEmpty()
        && (bean.type().name().startsWith("org.springframework.")
            || bean.type().symbol().isPresent())
        && method.owner().declaration().annotations().stream()
            .anyMatch(annotation -> CONFIGURATIONS.contains(annotation.simpleName()))
        && method.declaration().annotations().stream().allMatch(ManagerDoubts::keepsCandidate);
  }

  private static boolean keepsCandidate(Annotation annotation) {
    return !annotation.simpleName().equals("Fallback")
        && annotation.member("autowireCandidate").isEmpty()
        && annotation.member("defaultCandidate").isEmpty();
  }

  /** Returns whether a manager class of the project is a bean that the list lacks. */
  private boolean isUnlisted(TypeSymbol type, List<SpringBeans.Bean> declared) {
    return type.declaration().annotations().stream()
            .anyMatch(
                annotation -> Set.of("Component", "Service").contains(annotation.simpleName()))
        || !declared.containsAll(beans.ofType(Set.of(type.qualifiedName())));
  }

  private boolean mayExcludeBoot() {
    return beans.mayExcludeBoot()
        || module.configurations().springEnvironment().views().stream()
            .flatMap(view -> view.all().stream())
            .filter(property -> property.key().startsWith("spring.autoconfigure.exclude"))
            .flatMap(property -> property.value().text().stream())
            .anyMatch(classes -> classes.contains("KafkaAutoConfiguration"));
  }

  /** Returns what may declare a further manager but was not read, as a noun phrase. */
  public Optional<String> unread() {
    if (beans.mentions("ImportResource")) {
      return Optional.of("an XML file");
    } else if (beans.applications().all().size() != 1) {
      return Optional.of("code that was not read");
    }
    Set<String> artifacts = module.dependencies().artifacts();
    if (artifacts.stream().anyMatch(LibraryName.ARTIFACT_WITH_TRANSACTION_MANAGER::matches)) {
      return Optional.of("a library");
    } else if (module.classPath().isKnown()) {
      return Optional.empty();
    }
    List<String> unknown =
        artifacts.stream()
            .filter(each -> !LibraryName.ARTIFACT_WITHOUT_BEANS.matches(each))
            .toList();
    return module.dependencies().complete()
            && LikelyArtifacts.outside(module.unit().classPath(), unknown).isEmpty()
        ? Optional.empty()
        : Optional.of("a library");
  }
}
