package dev.eoslint.analyzer.dialect.spring;

import dev.eoslint.analyzer.dialect.spi.Dialect;
import dev.eoslint.analyzer.dialect.spi.DialectSession;
import dev.eoslint.analyzer.dialect.spi.ModuleContext;
import dev.eoslint.analyzer.dialect.spi.Triggers;
import dev.eoslint.analyzer.engine.interpreter.Interpreter;
import dev.eoslint.analyzer.engine.jdk.PropertiesLoading;
import dev.eoslint.analyzer.engine.spi.FrameworkModel;
import dev.eoslint.analyzer.engine.spi.LibrarySemantics;
import dev.eoslint.analyzer.project.AnalysisUnit;
import dev.eoslint.analyzer.source.Deferred;
import dev.eoslint.analyzer.source.SourceTree;
import java.util.List;

/** Spring for Apache Kafka, with and without Spring Boot. */
public final class SpringDialect implements Dialect {
  @Override
  public Triggers triggers() {
    return new Triggers(
        /* configuration= */ List.of(),
        /* source= */ List.of(
            "org.springframework.kafka",
            "KafkaTemplate",
            "KafkaListener",
            "KafkaTransactionManager"),
        /* clients= */ List.of(
            "KafkaTemplate",
            "KafkaOperations",
            "KafkaListener",
            "KafkaTransactionManager",
            "ProducerFactory",
            "ConsumerFactory",
            "DefaultKafkaProducerFactory",
            "DefaultKafkaConsumerFactory",
            "ConcurrentKafkaListenerContainerFactory",
            "KafkaStreamsConfiguration"),
        /* hints= */ List.of("Bean", "Transactional", "getContainerProperties"));
  }

  @Override
  public boolean launches(SourceTree module) {
    return !module.javaFilesContaining("SpringBootApplication").isEmpty();
  }

  @Override
  public DialectSession open(ModuleContext module) {
    return new Session(module);
  }

  private static final class Session implements DialectSession {
    private final ModuleContext module;
    private final Deferred<SpringApplication> application;

    Session(ModuleContext module) {
      this.module = module;
      this.application = new Deferred<>(() -> new SpringApplication(module));
    }

    @Override
    public List<LibrarySemantics> semantics() {
      return List.of(
          new SpringKafkaSemantics(module.configurations(), module.facts()),
          PropertiesLoading.opener("org.springframework.core.io.ClassPathResource"));
    }

    @Override
    public List<FrameworkModel> frameworks() {
      return List.of(
          application.get().framework(),
          new MethodProxies(application.get().managers(), module.facts()));
    }

    @Override
    public void runEntryPoints(Interpreter interpreter) {
      // The listeners of a shared library run in each application, with its configuration.
      if (module.unit().kind() == AnalysisUnit.Kind.APPLICATION) {
        application.get().listeners().run(interpreter);
      }
    }

    @Override
    public void finish() {
      application.get().addConfiguredClients(module.unit().main());
    }
  }
}
