package dev.eoslint.analyzer.dialect.spring.bean;

import dev.eoslint.analyzer.dialect.kafka.api.KafkaTypes;
import dev.eoslint.analyzer.ir.Annotation;
import dev.eoslint.analyzer.ir.Method;
import dev.eoslint.analyzer.knowledge.library.ApiTables;
import dev.eoslint.analyzer.source.SourceFile;
import dev.eoslint.analyzer.symbols.JavaProject;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.TypedExpression;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The factory methods of a Boot application that never run: Spring does not call them, because they
 * lack {@code @Bean} or their class is not registered, and no code that runs does.
 *
 * <p>A library has callers that are not seen, so all its methods may run.
 */
final class UnusedFactories {
  /** Annotations that make no framework call a method. */
  private static final Set<String> INERT = ApiTables.names("inert-bean-annotations");

  private final SpringBeans beans;
  private final BootApplications applications;
  private final Map<MethodSymbol, Boolean> unused = new HashMap<>();

  UnusedFactories(SpringBeans beans) {
    this.beans = beans;
    this.applications = beans.applications();
  }

  /** Returns whether {@code method} is such a method, or only fills a map for one. */
  boolean contains(MethodSymbol method) {
    Boolean known = unused.get(method);
    if (known == null) {
      // Methods that call each other count as used.
      unused.put(method, false);
      known = isLeftToCallers(method) && hasNoLiveCaller(method);
      unused.put(method, known);
    }
    return known;
  }

  private boolean isLeftToCallers(MethodSymbol method) {
    Method declared = method.declaration();
    return applications.isClosed()
        && applications.isInMainModule(method.owner().file().path())
        && !declared.isConstructor()
        && !declared.isMain()
        && !method.owner().isLocal()
        && declared.annotations().stream()
            .map(Annotation::simpleName)
            .allMatch(name -> INERT.contains(name) || name.startsWith("Conditional"))
        && !mayOverrideLibrary(method)
        && !mayBeBean(method);
  }

  /**
   * A library calls {@code getObject()} of a {@code FactoryBean}, with or without the annotation.
   */
  private static boolean mayOverrideLibrary(MethodSymbol method) {
    return method.declaration().modifiers().contains("public")
        && !method.declaration().isStatic()
        && !method.declaration().hasAnnotation("Bean")
        && method.owner().allSuperTypes().anyMatch(type -> type.symbol().isEmpty());
  }

  private boolean mayBeBean(MethodSymbol method) {
    return beans.isDefinedBy(method)
        || (method.declaration().hasAnnotation("Bean")
            && !applications.leaveOut(method.owner())
            && Components.implementationsOf(method).contains(method));
  }

  private boolean hasNoLiveCaller(MethodSymbol method) {
    String name = method.declaration().name();
    JavaProject project = method.owner().project();
    // Most methods end here, before any other file is parsed.
    if (!isFactory(method) && !returnsMap(method)) {
      return false;
    }
    // A caller need not name the class, as in context.wiring().producer(), so all files count.
    List<SourceFile> files =
        project.filesContaining(name).stream().filter(file -> !file.isInLibrary()).toList();
    return method.callsIn(files).allMatch(call -> isInUnused(call, method));
  }

  private boolean isInUnused(TypedExpression call, MethodSymbol callee) {
    return call.method().filter(user -> user.equals(callee) || contains(user)).isPresent();
  }

  private static boolean isFactory(MethodSymbol method) {
    JavaType result = method.returnType();
    return method.declaration().hasAnnotation("Bean")
        || (!method.declaration().returnType().name().equals("void")
            && method.owner().declaration().annotation("Configuration").isPresent())
        || KafkaTypes.PRODUCER_TYPES.contains(result.name())
        || KafkaTypes.isConsumer(Optional.of(result))
        || (SpringTypes.isKnown(result.name())
            && result.name().startsWith("org.springframework.kafka."));
  }

  private static boolean returnsMap(MethodSymbol method) {
    return Set.of("Map", "HashMap", "Properties")
        .contains(method.declaration().returnType().simpleName());
  }
}
