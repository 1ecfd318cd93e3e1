package dev.eoslint.analyzer.dialect.spring.bean;

import dev.eoslint.analyzer.dialect.spi.ModuleContext;
import dev.eoslint.analyzer.ir.Annotation;
import dev.eoslint.analyzer.ir.Method;
import dev.eoslint.analyzer.source.SourceFile;
import dev.eoslint.analyzer.symbols.JavaProject;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.List;
import java.util.stream.Stream;

/**
 * The beans that Spring sets to work although no code calls them: runners, jobs, endpoints and
 * topologies.
 */
public record SelfStartingBeans(ModuleContext module, SpringBeans beans) {
  private static final List<String> HOOKS =
      List.of(
          "ApplicationListener",
          "ApplicationRunner",
          "CommandLineRunner",
          "DeleteMapping",
          "EventListener",
          "GetMapping",
          "InitializingBean",
          "JmsListener",
          "PatchMapping",
          "PostConstruct",
          "PostMapping",
          "PutMapping",
          "RabbitListener",
          "RequestMapping",
          "Scheduled",
          "SmartLifecycle",
          "StreamsBuilder",
          "TransactionalEventListener");

  /** Returns whether the Boot application may register such a bean of {@code file}. */
  public boolean areIn(SourceFile file) {
    JavaProject project = module.project();
    return beans.applications().exist()
        && HOOKS.stream().anyMatch(project.contentOf(file)::contains)
        && project.typesIn(file).stream()
            .anyMatch(type ->
                hasHook(type)
                    && beans.mayRegister(type)
                    && new BeanConditions(module).of(type) != BeanConditions.Match.NO);
  }

  private static boolean hasHook(TypeSymbol type) {
    return Stream.concat(
            type.allSuperTypes().map(JavaType::simpleName),
            type.declaration().methods().stream().flatMap(SelfStartingBeans::namesThatSpringReads))
        .anyMatch(HOOKS::contains);
  }

  private static Stream<String> namesThatSpringReads(Method method) {
    return method.hasAnnotation("Bean") || method.hasAnnotation("Autowired")
        ? Stream.concat(
            Stream.of(method.returnType().simpleName()),
            method.parameters().stream().map(parameter -> parameter.type().simpleName()))
        : method.annotations().stream().map(Annotation::simpleName);
  }
}
