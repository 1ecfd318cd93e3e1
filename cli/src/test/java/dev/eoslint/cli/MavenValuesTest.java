package dev.eoslint.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.analyzer.check.Checker;
import dev.eoslint.analyzer.check.Comparison;
import dev.eoslint.analyzer.lint.LintRequest;
import dev.eoslint.analyzer.lint.LintResult;
import dev.eoslint.analyzer.lint.LintSettings;
import dev.eoslint.analyzer.rule.Finding;
import dev.eoslint.analyzer.source.BuildProperties;
import dev.eoslint.analyzer.source.MavenInvocation;
import dev.eoslint.analyzer.source.ResolvedModule;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** One invocation of Maven applies to a change and to its merge base. */
final class MavenValuesTest {

  private static final String RULE = "auto-commit-in-transactional-loop";
  private static final String POM = "app/pom.xml";
  private static final String DEFAULT =
      "<activation><activeByDefault>%s</activeByDefault></activation>";

  private ScratchProject project;
  private String folder = "app";
  private Map<String, String> user = Map.of();
  private List<String> refused = List.of();
  private Map<String, String> parents = Map.of();

  @BeforeEach
  void commitAMistakeInOneProfile(@TempDir Path root) throws Exception {
    project = ScratchProject.create(root);
    project.write(
        POM,
        """
        <project>
          <artifactId>app</artifactId>
          <properties><stage>test</stage></properties>
          <dependencies><dependency>
            <groupId>org.apache.kafka</groupId><artifactId>kafka-clients</artifactId>
            <version>3.9.0</version>
          </dependency></dependencies>
          <build>
            <filters><filter>filters/${stage}.properties</filter></filters>
            <resources><resource>
              <directory>src/main/resources</directory><filtering>true</filtering>
            </resource></resources>
          </build>
          <profiles>
            <profile><id>dev</id><properties><auto>false</auto></properties></profile>
            <profile><id>prod</id>%s<properties><auto>true</auto></properties></profile>
          </profiles>
        </project>
        """
            .formatted(DEFAULT.formatted(false)));
    project.write("app/filters/test.properties", "auto=false");
    project.write("app/filters/live.properties", "auto=true");
    project.write(
        "app/src/main/resources/application.properties",
        """
        spring.kafka.producer.transaction-id-prefix=app-${HOSTNAME}-
        spring.kafka.consumer.isolation-level=read_committed
        spring.kafka.consumer.enable-auto-commit=@auto@
        """);
    project.git("init", "-qb", "main");
    project.commit();
  }

  @Test
  void oldMistakeOfAProfileStaysOld() throws Exception {
    assertOld(check("prod"));
  }

  @Test
  void oldMistakeOfTheCommandLineStaysOld() throws Exception {
    user = Map.of("auto", "true");

    assertOld(check("dev"));
  }

  @Test
  void oldMistakeOutlastsAnUpgradeOfKafka() throws Exception {
    project.replace(POM, "3.9.0", "4.0.0");

    assertOld(check("prod"));
  }

  @Test
  void oldMistakeOutlastsAMoveOfItsModule() throws Exception {
    folder = "service";
    project.git("mv", "app", folder);

    assertOld(check("prod"));
  }

  @Test
  void flippedPropertyOfAProfileIsNew() throws Exception {
    project.replace(POM, "<auto>false", "<auto>true");

    assertNew(check("dev"));
  }

  @ParameterizedTest
  @CsvSource({
    "app/pom.xml, <stage>test, <stage>live",
    "app/pom.xml, Default>false, Default>true",
    "app/filters/test.properties, false, true"
  })
  void anotherWayToTheWrongValueIsNew(String file, String before, String now) throws Exception {
    project.replace(file, before, now);

    assertNew(check());
  }

  @Test
  void profileOrPropertyCuresAWrongDefault() throws Exception {
    project.replace(POM, DEFAULT.formatted(false), DEFAULT.formatted(true));

    assertThat(check("dev").findings()).isEmpty();
    refused = List.of("prod");
    assertThat(check().findings()).isEmpty();
    refused = List.of();
    user = Map.of("auto", "false");
    assertThat(check().findings()).isEmpty();
  }

  @Test
  void parentFromARepositoryGivesItsValues() throws Exception {
    parents =
        Map.of(
            "company",
            "<project><artifactId>company</artifactId><properties><auto>true</auto></properties></project>");
    project.replace(POM, "<project>", "<project><parent><artifactId>company</artifactId></parent>");

    assertNew(check());
    assertThat(check("dev").findings()).isEmpty();
  }

  @Test
  void fileOfThePropertiesPluginOverridesThePom() throws Exception {
    project.replace(
        POM,
        "</build>",
        """
        <plugins><plugin><artifactId>properties-maven-plugin</artifactId><executions><execution>
          <goals><goal>read-project-properties</goal></goals>
          <configuration><files><file>filters/live.properties</file></files></configuration>
        </execution></executions></plugin></plugins></build>
        """);

    assertNew(check("dev"));
  }

  @Test
  void secretFromOutsideIsUnknownAndHidesTheDefault() throws Exception {
    project.replace(POM, "<auto>false</auto>", "<auto>${token}</auto><token>true</token>");
    assertNew(check("dev"));

    user = Map.of("token", "true");

    assertThat(check("dev").findings()).isEmpty();
  }

  private static void assertOld(LintResult result) {
    assertThat(result.findings()).isEmpty();
    assertThat(result.known().preexisting()).hasSize(1);
  }

  private static void assertNew(LintResult result) {
    assertThat(result.findings()).map(Finding::rule).containsExactly(RULE);
  }

  private LintResult check(String... profiles) throws Exception {
    BuildProperties none = new BuildProperties(Map.of());
    MavenInvocation invocation =
        new MavenInvocation(
            new BuildProperties(user),
            none,
            none,
            new MavenInvocation.Profiles(List.of(profiles), refused, Map.of()),
            parents,
            Optional.empty());
    Path app = project.root().resolve(folder);
    LintRequest request =
        new LintRequest(
            project.root(),
            List.of(app),
            // The project has settings, but no code.
            LintSettings.defaults().withGate(gate -> gate.withFailOnUnchecked(false)),
            List.of(ResolvedModule.unresolved(app, invocation)));
    return new Checker(ScratchProject.linter(), request)
        .run(new Comparison(false, Optional.of("HEAD")));
  }
}
