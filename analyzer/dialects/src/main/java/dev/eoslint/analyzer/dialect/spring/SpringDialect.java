package dev.eoslint.analyzer.dialect.spring;

import dev.eoslint.analyzer.dialect.spi.Dialect;
import dev.eoslint.analyzer.dialect.spi.DialectSession;
import dev.eoslint.analyzer.dialect.spi.ModuleContext;
import dev.eoslint.analyzer.dialect.spi.Triggers;
import dev.eoslint.analyzer.source.SourceTree;

/** Spring for Apache Kafka, with and without Spring Boot. */
public final class SpringDialect implements Dialect {
  @Override
  public Triggers triggers() {
    return Triggers.listed("spring");
  }

  @Override
  public boolean launches(SourceTree module) {
    return !module.javaFilesContaining("SpringBootApplication").isEmpty();
  }

  @Override
  public DialectSession open(ModuleContext module) {
    return new SpringApplication(module);
  }
}
