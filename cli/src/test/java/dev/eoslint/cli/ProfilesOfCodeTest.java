package dev.eoslint.cli;

import static dev.eoslint.cli.DeployedRentals.AUTO_COMMITS;
import static dev.eoslint.cli.DeployedRentals.PACKAGED;
import static dev.eoslint.cli.DeployedRentals.deployment;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The profiles and properties that the code sets count beside those of the deployment. */
final class ProfilesOfCodeTest {
  private DeployedRentals rentals;

  @BeforeEach
  void create(@TempDir Path folder) throws Exception {
    rentals = DeployedRentals.in(folder);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "var app = new SpringApplication(App.class); app.setAdditionalProfiles(OWN); app.run(args);",
        "new SpringApplicationBuilder(App.class).profiles(OWN).run(args);"
      })
  void profileOfTheMainMethodIsAlwaysActive(String main) throws IOException {
    start(main);
    rentals.addPackaged("KEY=true");
    rentals.write(ofProfile("kafka"), "KEY=false");
    rentals.write(ofProfile("prod"), "server.port=80");
    assertThat(rentals.results()).isEmpty();

    deployWithProfile();
    assertThat(rentals.results()).isEmpty();

    rentals.write(ofProfile("prod"), "KEY=true");
    assertThat(rentals.results()).containsExactly(ofProfile("prod") + AUTO_COMMITS);
  }

  @Test
  void mistakeInSuchAProfileIsReported() throws IOException {
    start("new SpringApplicationBuilder(App.class).profiles(OWN).run(args);");
    rentals.write(ofProfile("kafka"), "KEY=true");
    deployWithProfile();

    assertThat(rentals.results()).containsExactly(ofProfile("kafka") + AUTO_COMMITS);
  }

  @ParameterizedTest
  @CsvSource({
    "app.setAdditionalProfiles(args);, true",
    "app.setAdditionalProfiles(args);, false",
    "if (args.length > 0) app.setAdditionalProfiles(OWN);, true",
    "if (args.length > 0) app.setAdditionalProfiles(OWN);, false"
  })
  void profileThatMayBeActiveProvesNothing(String call, boolean packaged) throws IOException {
    start("var app = new SpringApplication(App.class); " + call + " app.run(args);");
    rentals.addPackaged("KEY=" + packaged);
    rentals.write(ofProfile("kafka"), "KEY=" + !packaged);
    rentals.write(ofProfile("prod"), "server.port=80");
    deployWithProfile();

    rentals.assertOnlyUnchecked();
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "if (args.length > 0) "})
  void addedProfileEndsTheDefaultOne(String condition) throws IOException {
    start(
        "var app = new SpringApplication(App.class); "
            + condition
            + "app.setAdditionalProfiles(OWN); app.run(args);");
    rentals.addPackaged("KEY=true");
    rentals.write(ofProfile("default"), "KEY=false");

    assertThat(rentals.results()).contains(PACKAGED + AUTO_COMMITS);
  }

  @Test
  void includedProfileEndsTheDefaultOneUnlessThatIsActivated() throws IOException {
    rentals.addPackaged("KEY=true~spring.profiles.include=kafka");
    rentals.write(ofProfile("default"), "KEY=false");
    assertThat(rentals.results()).contains(PACKAGED + AUTO_COMMITS);

    rentals.addPackaged("spring.profiles.active=default");
    assertThat(rentals.results()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"true, false", "false, true"})
  void systemPropertyOfTheMainMethodLeavesASettingOpen(boolean packaged, boolean set)
      throws IOException {
    start("System.setProperty(\"KEY\", \"" + set + "\"); SpringApplication.run(App.class, args);");
    rentals.addPackaged("KEY=" + packaged);

    rentals.assertOnlyUnchecked();
  }

  @Test
  void argumentOfTheMainMethodLeavesASettingOpen() throws IOException {
    rentals.addPackaged("KEY=false");
    start("SpringApplication.run(App.class, \"--KEY=true\");");
    rentals.assertOnlyUnchecked();

    start("SpringApplication.run(App.class, \"--spring.kafka.client-id=rentals\");");
    assertThat(rentals.results()).isEmpty();
  }

  @Test
  void defaultsOfTheBuilderLeaveASettingOpenIfTheyAreForKafka() throws IOException {
    start("new SpringApplicationBuilder(App.class).properties(\"KEY=true\").run(args);");
    rentals.assertOnlyUnchecked();

    start("new SpringApplicationBuilder(App.class).properties(\"server.port=80\").run(args);");
    assertThat(rentals.results()).isEmpty();
  }

  private void deployWithProfile() throws IOException {
    rentals.write("k8s/prod/app.yaml", deployment("", "args: [--spring.profiles.active=prod]"));
  }

  private static String ofProfile(String profile) {
    return PACKAGED.replace("application", "application-" + profile);
  }

  private void start(String main) throws IOException {
    rentals.write(
        SharedLibraryProject.RENTALS + SharedLibraryProject.SOURCES + "App.java",
        """
        package bikes;
        import org.springframework.boot.SpringApplication;
        import org.springframework.boot.builder.SpringApplicationBuilder;
        @org.springframework.boot.autoconfigure.SpringBootApplication
        class App {
          static final String OWN = "kafka";
          public static void main(String[] args) { %s }
        }
        """
            .formatted(main));
  }
}
