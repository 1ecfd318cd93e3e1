package dev.eoslint.analyzer.dialect.spring.delivery;

import dev.eoslint.analyzer.dialect.inject.AnnotationValue;
import dev.eoslint.analyzer.dialect.spring.bean.MergedAnnotation;
import dev.eoslint.analyzer.dialect.spring.bean.MergedAnnotations;
import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.facts.PipelineFact;
import dev.eoslint.analyzer.facts.ScopeFact;
import dev.eoslint.analyzer.facts.Transactions;
import dev.eoslint.analyzer.ir.Method;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Finds the annotations that make Spring wrap a method, wherever they are inherited from. */
public final class ProxyAnnotations {
  private static final String ASYNC = "org.springframework.scheduling.annotation.Async";
  private static final String BULKHEAD = "io.github.resilience4j.bulkhead.annotation.Bulkhead";
  private static final List<String> TRANSACTIONAL =
      List.of(
          "org.springframework.transaction.annotation.Transactional",
          "jakarta.transaction.Transactional",
          "javax.transaction.Transactional");
  private static final Set<String> JTA_TYPES =
      Set.of("REQUIRED", "REQUIRES_NEW", "MANDATORY", "SUPPORTS", "NOT_SUPPORTED", "NEVER");

  private ProxyAnnotations() {}

  public static Optional<MergedAnnotation> transactional(MethodSymbol method) {
    return find(method, TRANSACTIONAL);
  }

  /**
   * Returns what runs the method on a pool: {@code @Async}, which has no effect without
   * {@code @EnableAsync}, or a thread-pool bulkhead of Resilience4j.
   */
  public static Optional<MergedAnnotation> async(MethodSymbol method) {
    return find(method, List.of(ASYNC))
        .filter(annotation -> !method.owner().project().filesContaining("EnableAsync").isEmpty())
        .or(() ->
            find(method, List.of(BULKHEAD))
                .filter(found ->
                    constant(found, "type").equals("THREADPOOL")
                        && method.owner().declaration().site().contains(found.site())));
  }

  /**
   * Returns whether an event that is published here is followed to its transactional listeners: in
   * the database transaction of a record. Elsewhere each of them is a pipeline of its own.
   */
  public static boolean reachesTransactionalListeners(Frame frame) {
    return Transactions.around(frame).database().isPresent()
        && (frame.isIn(PipelineFact.class) || frame.isIn(ScopeFact.class));
  }

  private static Optional<MergedAnnotation> find(MethodSymbol method, List<String> types) {
    Method declared = method.declaration();
    if (declared.isConstructor()
        || declared.isStatic()
        || declared.isGenerated()
        || declared.modifiers().contains("private")) {
      return Optional.empty();
    }
    return Stream.concat(
            types.stream().map(type -> MergedAnnotations.on(method, type)),
            types.stream().map(type -> MergedAnnotations.on(method.owner(), type)))
        .flatMap(List::stream)
        .findFirst();
  }

  /** Returns the propagation of Spring's or JTA's annotation; empty for the default. */
  public static String propagation(MergedAnnotation transactional) {
    String value = constant(transactional, "value");
    return JTA_TYPES.contains(value) ? value : constant(transactional, "propagation");
  }

  /** Returns the manager that the annotation names, if it names one. */
  public static Optional<AnnotationValue> managerName(MergedAnnotation transactional) {
    return transactional.elements("transactionManager", "value").stream()
        .filter(name -> !JTA_TYPES.contains(lastName(name)))
        .findFirst();
  }

  /** Returns the name of the enum constant in {@code member}; empty if it is not written. */
  public static String constant(MergedAnnotation annotation, String member) {
    return annotation.member(member).map(ProxyAnnotations::lastName).orElse("");
  }

  private static String lastName(AnnotationValue value) {
    return value.expression().lastName().orElse("");
  }
}
