package dev.eoslint.analyzer.dialect.spring;

import dev.eoslint.analyzer.dialect.spi.ModuleContext;
import dev.eoslint.analyzer.dialect.spring.bean.SpringBeans;
import dev.eoslint.analyzer.dialect.spring.delivery.ProxyAnnotations;
import dev.eoslint.analyzer.model.DeliveryHazard.UnnamedManager;
import dev.eoslint.analyzer.project.AnalysisUnit;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.Optional;

/**
 * Finds each {@code @Transactional} for which Spring cannot choose a manager, also in code that has
 * nothing to do with Kafka: adding Kafka's manager breaks them all.
 */
record AmbiguousTransactionals(ModuleContext module, SpringBeans beans, KafkaManagers managers) {

  /** Adds their hazards, unless the module has several applications, whose managers may differ. */
  void report() {
    if (module.unit().kind() != AnalysisUnit.Kind.APPLICATION
        || !beans.mentions("Transactional")
        || beans.applications().all().size() > 1
        || managers.select(Optional.empty()) != KafkaManagers.Manager.AMBIGUOUS) {
      return;
    }
    Transactionals transactionals = new Transactionals(module);
    Optional<UnnamedManager.Tie> tie = Optional.of(managers.tie(/* followed= */ false));
    beans.typesMentioning("Transactional").stream()
        .filter(this::mayBeBean)
        .flatMap(TypeSymbol::declaredMethods)
        .flatMap(method -> transactionals.on(method).stream())
        .filter(annotation -> ProxyAnnotations.managerName(annotation).isEmpty())
        .map(annotation -> new UnnamedManager(annotation.site(), Optional.empty(), tie))
        .filter(hazard -> hazard.site().library().isEmpty())
        .distinct()
        .forEach(module.facts()::addHazard);
  }

  /** Leaves out interfaces, since a repository of Spring Data gets its manager by name. */
  private boolean mayBeBean(TypeSymbol type) {
    return type.isConcreteClass()
        && (!type.declaration().annotations().isEmpty() || beans.makerOf(type).isPresent());
  }
}
