package dev.eoslint.fix;

import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.analyzer.fixer.Fixer;
import dev.eoslint.analyzer.lint.LintRequest;
import dev.eoslint.analyzer.source.Progress;
import dev.eoslint.fixtures.ShippedLinter;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A missing setting goes to the service's own file on its config server. */
final class ServedFileFixTest {
  private static final String OWN = "served/order-relay.properties";
  private static final String SHARED = "served/application.properties";
  private static final String NAME = "spring.application.name=order-relay\n";
  private static final String IMPORT = "spring.config.import=configserver:\n";
  private static final String PREFIX =
      "spring.kafka.producer.transaction-id-prefix=relay-${HOSTNAME}-\n";
  private static final String LEVEL = "spring.kafka.consumer.isolation-level=read_committed";

  @TempDir private Path root;

  @Test
  void ownFileGetsTheSetting() throws Exception {
    FixProject project = service(NAME + IMPORT).write(OWN, PREFIX);

    assertThat(project.fixed(OWN)).contains(LEVEL);
  }

  @Test
  void fileOfAProfileGetsItsSetting() throws Exception {
    String ofProduction = "served/order-relay-prod.properties";
    FixProject project =
        service(NAME + IMPORT)
            .write(OWN, "spring.kafka.consumer.group-id=relay\n")
            .write(ofProduction, PREFIX);

    assertThat(project.fixed(ofProduction)).contains(LEVEL);
  }

  @Test
  void fileOfAllServicesIsLeftAlone() throws Exception {
    FixProject project =
        service(NAME + IMPORT).write(OWN, "server.port=81\n").write(SHARED, PREFIX);

    assertThat(project.fixed(SHARED)).isEqualTo(PREFIX);
    assertThat(project.read("relay/" + FixProject.PROPERTIES)).contains(LEVEL);
  }

  @Test
  void fixIsAppliedAlthoughNoClientIsSeenToGetTheFile() throws Exception {
    FixProject project =
        service(NAME)
            .write(OWN, PREFIX + "spring.kafka.consumer.enable-auto-commit=false\n")
            .write(".eoslint.yml", "failOnUnchecked: true\n");

    new Fixer(
            ShippedLinter.INSTANCE,
            new LintRequest(root, List.of(root), project.settings()),
            new Fixer.Options(false, true, file -> true))
        .fix(Progress.NONE);

    assertThat(project.read(OWN)).contains(LEVEL);
  }

  private FixProject service(String properties) throws IOException {
    new FixProject(root.resolve("relay"))
        .listener("")
        .write("pom.xml", "<project><artifactId>relay</artifactId></project>")
        .write(FixProject.PROPERTIES, properties);
    return new FixProject(root);
  }
}
