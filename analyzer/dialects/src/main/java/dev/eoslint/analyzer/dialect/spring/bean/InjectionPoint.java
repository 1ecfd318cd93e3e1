package dev.eoslint.analyzer.dialect.spring.bean;

import dev.eoslint.analyzer.dialect.inject.AnnotationValue;
import dev.eoslint.analyzer.ir.Annotation;
import dev.eoslint.analyzer.ir.Method;
import dev.eoslint.analyzer.ir.Variable;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** A field or parameter of {@code owner} that Spring may autowire. */
record InjectionPoint(Variable variable, TypeSymbol owner) {

  private static final Set<String> BOOT_NAMES =
      Set.of(
          "kafkaTemplate",
          "kafkaProducerFactory",
          "kafkaConsumerFactory",
          "kafkaTransactionManager");

  /** Returns the bean that the qualifier, generic type, {@code @Primary} and name lead to. */
  Optional<SpringBeans.Bean> choose(SpringBeans ofModule, BeanType type) {
    SpringBeans beans = ofModule.seenBy(owner);
    List<SpringBeans.Bean> all = SpringBeans.visibleFrom(owner, beans.assignableTo(type.name()));
    Optional<AnnotationValue> qualifier = qualifier();
    if (qualifier.isPresent()) {
      return qualifier.get().text().flatMap(name -> called(name, all));
    }
    Optional<SpringBeans.Bean> namesake = called(variable.name(), all);
    if (namesake.isPresent() && has(variable.annotations(), "Resource")) {
      return namesake;
    }
    List<SpringBeans.Bean> candidates = SpringBeans.visibleFrom(owner, beans.candidates(type));
    if (candidates.size() > 1
        && !isExplicit()
        && !beans.ofType(Set.of(owner.qualifiedName())).isEmpty()) {
      // A bean method calls the constructor, with the candidate that it chooses itself.
      return Optional.empty();
    }
    return SpringBeans.unique(candidates).or(() -> called(variable.name(), candidates));
  }

  /** Returns whether Spring is certain to fill it, whatever its type. */
  boolean isExplicit() {
    return qualifier().isPresent()
        || has(variable.annotations(), "Autowired")
        || method().filter(method -> has(method.annotations(), "Bean")).isPresent();
  }

  /** Any other qualifier asks for the bean of a library. */
  boolean allowsBootBean() {
    return qualifier()
        .map(name -> name.text().filter(BOOT_NAMES::contains).isPresent())
        .orElse(true);
  }

  Optional<AnnotationValue> qualifier() {
    return SpringBeans.qualifier(variable.annotations(), owner)
        .or(() -> method().flatMap(method -> SpringBeans.qualifier(inheritedFrom(method), owner)));
  }

  /** Lombok can copy a qualifier from the field, and that of a setter applies to its parameter. */
  private List<Annotation> inheritedFrom(Method method) {
    if (method.isGenerated()) {
      return owner
          .declaration()
          .field(variable.name())
          .map(Variable::annotations)
          .orElseGet(List::of);
    }
    return has(method.annotations(), "Bean") ? List.of() : method.annotations();
  }

  private Optional<Method> method() {
    return owner.declaration().methods().stream()
        .filter(method -> method.parameters().contains(variable))
        .findFirst();
  }

  private static Optional<SpringBeans.Bean> called(String name, List<SpringBeans.Bean> beans) {
    return SpringBeans.unique(beans.stream().filter(bean -> bean.answersTo(name)).toList());
  }

  private static boolean has(List<Annotation> annotations, String simpleName) {
    return annotations.stream().anyMatch(annotation -> annotation.simpleName().equals(simpleName));
  }
}
