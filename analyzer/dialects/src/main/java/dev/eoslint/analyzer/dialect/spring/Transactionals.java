package dev.eoslint.analyzer.dialect.spring;

import dev.eoslint.analyzer.dialect.spi.ModuleContext;
import dev.eoslint.analyzer.dialect.spring.bean.MergedAnnotation;
import dev.eoslint.analyzer.dialect.spring.bean.MergedAnnotations;
import dev.eoslint.analyzer.dialect.spring.delivery.ProxyAnnotations;
import dev.eoslint.analyzer.source.Deferred;
import dev.eoslint.analyzer.symbols.JavaProject;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import java.util.Optional;

/**
 * What the version and the setup of Spring make of {@code @Transactional}.
 *
 * <p>Source: {@code AbstractTransactionManagementConfiguration} and {@code
 * AnnotationTransactionAttributeSource}.
 */
final class Transactionals {
  private static final String ENABLE =
      "org.springframework.transaction.annotation.EnableTransactionManagement";

  private final ModuleContext module;
  private final Deferred<Optional<Boolean>> oldSpring = new Deferred<>(this::isBeforeSpring6);

  Transactionals(ModuleContext module) {
    this.module = module;
  }

  /** Returns the annotation that applies to {@code method}. */
  Optional<MergedAnnotation> on(MethodSymbol method) {
    return ProxyAnnotations.transactional(method)
        .filter(annotation ->
            oldSpring.get().map(old -> applies(annotation, method, old)).orElse(true));
  }

  /** Spring 5 reads JTA's annotation from {@code javax}, and its proxies only public methods. */
  private boolean applies(MergedAnnotation annotation, MethodSymbol method, boolean beforeSpring6) {
    String ignored = (beforeSpring6 ? "jakarta" : "javax") + ".transaction.Transactional";
    return !MergedAnnotations.on(method, ignored).contains(annotation)
        && !MergedAnnotations.on(method.owner(), ignored).contains(annotation)
        && (!beforeSpring6
            || method.declaration().modifiers().contains("public")
            || method.owner().isInterface()
            || !module.project().filesContaining("ASPECTJ").isEmpty());
  }

  private Optional<Boolean> isBeforeSpring6() {
    return isBefore("org.springframework:spring-tx", 6)
        .or(() -> isBefore("org.springframework.boot:spring-boot", 3))
        .or(() -> isBefore("org.springframework.kafka:spring-kafka", 3));
  }

  private Optional<Boolean> isBefore(String artifact, int major) {
    return module.dependencies().version(artifact).map(version -> version.major() < major);
  }

  /** Returns whether checked exceptions roll back too, as Spring 6.2 and later can be told. */
  boolean rollBackOnAllExceptions() {
    JavaProject project = module.project();
    return project
        .typesMentioning("ALL_EXCEPTIONS")
        .flatMap(type -> MergedAnnotations.on(type, ENABLE).stream())
        .anyMatch(
            enable -> ProxyAnnotations.constant(enable, "rollbackOn").equals("ALL_EXCEPTIONS"));
  }
}
