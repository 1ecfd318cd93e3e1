package dev.eoslint.analyzer.dialect.spring.bean;

import dev.eoslint.analyzer.dialect.spi.ModuleContext;
import dev.eoslint.analyzer.engine.query.CalledNames;
import dev.eoslint.analyzer.kafka.KafkaVersion;
import dev.eoslint.analyzer.symbols.JavaProject;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.List;
import java.util.stream.Stream;

/**
 * Tells which {@code ContainerCustomizer} beans Spring Boot applies to its container factory.
 *
 * <p>Source: {@code KafkaAnnotationDrivenConfiguration}, which asks for a bean of {@link #TYPE}
 * since Boot 3.1.
 */
public record ContainerCustomizers(ModuleContext module) {
  public static final String NAME = "ContainerCustomizer";
  public static final String TYPE =
      NAME + "<Object, Object, ConcurrentMessageListenerContainer<Object, Object>>";

  /** An unknown version of Boot is taken for a current one. */
  public boolean areSupported() {
    return module
        .dependencies()
        .version("org.springframework.boot:spring-boot")
        .map(version -> version.isMinorOrLater(KafkaVersion.of(3, 1)))
        .orElse(true);
  }

  /**
   * Returns whether Boot applies a bean of this type. Spring lets raw types and variables match.
   */
  public boolean applies(JavaType declared) {
    return areSupported()
        && declared.arguments().stream()
            .allMatch(argument ->
                argument.isVariable()
                    || argument.is("java.lang.Object")
                    || argument.simpleName().equals("ConcurrentMessageListenerContainer"));
  }

  /** Returns whether Boot applies one of {@code beans}. */
  public boolean appliesAny(SpringBeans beans) {
    return Stream.concat(
            beans.endingWith("." + NAME).stream().map(SpringBeans.Bean::type),
            beans.components(NAME).stream().flatMap(type -> type.superTypes().stream()))
        .anyMatch(type -> type.simpleName().equals(NAME) && applies(type));
  }

  /** Returns whether code calls {@code setter}, and only in customizers that Boot ignores. */
  public boolean onlyIgnoredOnesCall(String setter) {
    JavaProject project = module.project();
    List<MethodSymbol> callers =
        project
            .typesMentioning(setter)
            .flatMap(TypeSymbol::declaredMethods)
            .filter(method -> CalledNames.in(method.declaration()).contains(setter))
            .toList();
    return !callers.isEmpty() && callers.stream().allMatch(this::isOfIgnoredCustomizer);
  }

  private boolean isOfIgnoredCustomizer(MethodSymbol method) {
    return Stream.concat(Stream.of(method.returnType()), method.owner().superTypes().stream())
        .anyMatch(type -> type.simpleName().equals(NAME) && !applies(type));
  }
}
