package dev.eoslint.analyzer.dialect.spring.factory;

import dev.eoslint.analyzer.dialect.spi.ModuleContext;
import dev.eoslint.analyzer.dialect.spring.bean.SpringBeans;
import dev.eoslint.analyzer.dialect.spring.bean.SpringTypes;
import dev.eoslint.analyzer.dialect.spring.boot.BootSettings;
import dev.eoslint.analyzer.facts.FlowFact;
import dev.eoslint.analyzer.knowledge.names.LibraryName;
import dev.eoslint.analyzer.model.CoverageGap;
import dev.eoslint.analyzer.model.Flow;
import dev.eoslint.analyzer.model.Framework;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.project.ModuleDependencies;
import java.util.List;
import java.util.Optional;

/**
 * Whether Boot's Kafka beans exist. Since Boot 4 they are in {@code spring-boot-kafka}, on which
 * {@code spring-kafka} does not depend.
 *
 * <p>They count as missing only if the build shows every dependency and none can bring that module.
 * Otherwise verdicts assume them.
 */
public record KafkaStarter(ModuleContext module, SpringBeans beans) {

  /** Adds a gap or an assumption to what relies on Boot's beans. */
  public void check(AutoConfiguration boot) {
    ModuleDependencies build = module.dependencies();
    if (build
            .version("org.springframework.boot:spring-boot")
            .filter(it -> it.major() >= 4)
            .isEmpty()
        || build.artifacts().stream().anyMatch(LibraryName.ARTIFACT_WITH_BOOT_KAFKA::matches)
        || beans.mentions(
            "KafkaProperties",
            "KafkaAutoConfiguration",
            "ConcurrentKafkaListenerContainerFactoryConfigurer")) {
      return;
    }
    // Without properties or a main class, it may be a library of an application that is not here.
    Optional<Site> properties = BootSettings.firstSite(module.configurations().springEnvironment());
    boolean missing =
        build.complete()
            && build.contains("org.springframework.kafka:spring-kafka")
            && build.artifacts().stream().allMatch(LibraryName.ARTIFACT_WITHOUT_BOOT_KAFKA::matches)
            && (properties.isPresent() || beans.mentions("SpringBootApplication"));
    boolean bootsTemplate =
        beans.mentions("KafkaTemplate", "KafkaOperations")
            && beans.ofType(SpringTypes.declaredAs(SpringTypes.TEMPLATE)).isEmpty();
    List<FlowFact> relying =
        module.facts().flows().all().stream().filter(flow -> reliesOn(boot, flow)).toList();
    for (FlowFact flow : relying) {
      if (missing) {
        module.facts().addGap(gap(flow.entry()));
      } else {
        flow.assumes(
            flow.entry(), "The build brings spring-boot-kafka, which has Boot's Kafka beans.");
      }
    }
    if (missing && bootsTemplate && relying.isEmpty()) {
      properties.ifPresent(site -> module.facts().addGap(gap(site)));
    }
  }

  private boolean reliesOn(AutoConfiguration boot, FlowFact flow) {
    if (flow.origin().kind() == Flow.Kind.TOPOLOGY) {
      return beans.mentions("EnableKafkaStreams")
          && !beans.mentions("KafkaStreamsConfiguration", "setStreamsConfiguration");
    }
    // The consumer of Boot's factory has no place of its own, and stands at its listener.
    return boot.providedConsumers()
        && flow.consumer()
            .filter(consumer -> consumer.framework() == Framework.SPRING_KAFKA)
            .filter(consumer -> consumer.creation().equals(flow.entry()))
            .isPresent();
  }

  private static CoverageGap gap(Site site) {
    return new CoverageGap(
        site,
        CoverageGap.Kind.UNRESOLVED_FACTORY,
        "Spring Boot 4 defines no Kafka beans and ignores spring.kafka.* without spring-boot-kafka, which no dependency brings.",
        "Add the dependency spring-boot-starter-kafka.");
  }
}
