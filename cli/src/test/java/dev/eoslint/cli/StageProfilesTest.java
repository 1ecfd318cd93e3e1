package dev.eoslint.cli;

import static dev.eoslint.cli.DeployedRentals.AUTO_COMMITS;
import static dev.eoslint.cli.DeployedRentals.PACKAGED;
import static dev.eoslint.cli.DeployedRentals.deployment;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The profiles that are active in a stage beside those that it names. */
final class StageProfilesTest {
  private static final String GATE = "--min-severity=warning";

  private ScratchProject project;

  @BeforeEach
  void create(@TempDir Path folder) throws Exception {
    project = SharedLibraryProject.create(folder);
  }

  @Test
  void stageThatActivatesNoProfileDoesNotGetThoseOfAnother() throws IOException {
    write(PACKAGED, project.read(PACKAGED) + "KEY=true");
    write(PACKAGED.replace("application", "application-kafka"), "KEY=false");
    write("k8s/staging/app.yaml", deployment("", "args: [--spring.profiles.active=kafka]"));
    assertThat(project.findings(GATE)).isEmpty();

    write("k8s/prod/app.yaml", deployment("", ""));
    assertThat(project.findings(GATE)).containsExactly(PACKAGED + AUTO_COMMITS);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      textBlock =
          """
          spring.profiles.default=local; ''; local
          spring.profiles.default=${FALLBACK:local}; ''; local
          spring.profiles.default[0]=local; ''; local
          spring.profiles.default=desk~spring.profiles.group.desk=local; ''; local
          ''; env: [{name: SPRING_PROFILES_DEFAULT, value: local}]; local
          ''; ''; default
          spring.profiles.include=${MORE:}; ''; default
          spring.profiles.default=local; args: [--spring.profiles.active=default]; default
          spring.profiles.default=local; args: [--spring.profiles.active=kafka];
          spring.profiles.default=local~spring.profiles.include=kafka; '';
          spring.profiles.include=kafka; '';
          """)
  void stageFallsBackOnTheDefaultProfilesOnlyIfNoOtherIsActive(
      String packaged, String ofContainer, String faulty) throws IOException {
    write(PACKAGED, project.read(PACKAGED) + packaged);
    write(ofProfile("local"), "KEY=true");
    write(ofProfile("default"), "KEY=true");
    write("k8s/staging/app.yaml", deployment("", "args: [--spring.profiles.active=kafka]"));
    write("k8s/prod/app.yaml", deployment("", ofContainer));

    assertThat(project.findings(GATE))
        .isEqualTo(faulty == null ? List.of() : List.of(ofProfile(faulty) + AUTO_COMMITS));
  }

  /** Spring Boot allows that before 2.4. */
  @Test
  void defaultProfileThatIncludesAnotherStaysActive() throws IOException {
    write(ofProfile("default"), "spring.profiles.include=metrics~KEY=true");
    write("k8s/staging/app.yaml", deployment("", "args: [--spring.profiles.active=kafka]"));
    write("k8s/prod/app.yaml", deployment("", ""));

    assertThat(project.findings(GATE)).containsExactly(ofProfile("default") + AUTO_COMMITS);
  }

  /** The expectations are those of Spring Boot 3.5.6 with Spring Cloud Kubernetes 3.3.0. */
  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      textBlock =
          """
          args: [--spring.profiles.active=prod]; prod
          args: ["--spring.profiles.active=prod,kubernetes"]; prod
          args: [--spring.profiles.active=kafka]; kubernetes
          ''; kubernetes
          """)
  void springCloudKubernetesAddsItsProfileBelowTheNamedOnes(String ofContainer, String winner)
      throws IOException {
    useSpringCloudKubernetes();
    for (String profile : List.of("default", "kubernetes", "prod")) {
      write(ofProfile(profile), "KEY=" + profile.equals(winner));
    }
    write(ofProfile("staging"), "KEY=false");
    write("k8s/staging/app.yaml", deployment("", "args: [--spring.profiles.active=staging]"));
    write("k8s/prod/app.yaml", deployment("", ofContainer));

    assertThat(project.findings(GATE)).containsExactly(ofProfile(winner) + AUTO_COMMITS);
  }

  @Test
  void springCloudKubernetesAddsNoProfileInCompose() throws IOException {
    useSpringCloudKubernetes();
    write(PACKAGED, project.read(PACKAGED) + "KEY=true");
    write(ofProfile("kubernetes"), "KEY=false");
    write(
        "compose.prod.yaml",
        "services:~  rentals: {image: bikes/rentals, environment: [SPRING_PROFILES_ACTIVE=prod]}");

    assertThat(project.findings(GATE)).containsExactly(PACKAGED + AUTO_COMMITS);
  }

  private void useSpringCloudKubernetes() throws IOException {
    String pom = SharedLibraryProject.RENTALS + "/pom.xml";
    String starter =
        "<dependency><groupId>org.springframework.cloud</groupId><artifactId>spring-cloud-starter-kubernetes-client</artifactId><version>3.3.0</version></dependency>";
    project.write(pom, project.read(pom).replace("</dependencies>", starter + "</dependencies>"));
  }

  private static String ofProfile(String name) {
    return PACKAGED.replace("application", "application-" + name);
  }

  private void write(String file, String text) throws IOException {
    new DeployedRentals(project).write(file, text);
  }
}
