package dev.eoslint.analyzer.dialect.micronaut;

import dev.eoslint.analyzer.dialect.spi.Dialect;
import dev.eoslint.analyzer.dialect.spi.DialectSession;
import dev.eoslint.analyzer.dialect.spi.ModuleContext;
import dev.eoslint.analyzer.dialect.spi.Triggers;
import dev.eoslint.analyzer.source.FileKind;
import dev.eoslint.analyzer.source.SourceTree;
import java.util.List;
import java.util.stream.Stream;

/** Micronaut Kafka. */
public final class MicronautDialect implements Dialect {

  @Override
  public Triggers triggers() {
    return new Triggers(
        /* configuration= */ List.of(),
        /* source= */ List.of(MicronautTypes.KAFKA),
        /* clients= */ List.of("KafkaListener", "KafkaClient"),
        /* hints= */ List.of());
  }

  @Override
  public boolean launches(SourceTree module) {
    return module.javaFilesContaining("Micronaut").stream()
        .anyMatch(file -> module.text(file).mentions("io.micronaut.runtime.Micronaut"));
  }

  @Override
  public DialectSession open(ModuleContext module) {
    return isUsed(module) ? new MicronautApplication(module) : DialectSession.of();
  }

  private static boolean isUsed(ModuleContext module) {
    return module.dependencies().contains(MicronautVersion.ARTIFACT)
        || Stream.concat(
                module.project().matteringContaining(List.of("micronaut")).stream(),
                module.project().sources().mattering(FileKind.OTHER_JVM_SOURCE).stream())
            .anyMatch(file -> module.project().contentOf(file).contains(MicronautTypes.KAFKA));
  }
}
