package dev.eoslint.stores.managers;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Starts setups on the real Spring Boot. Maven builds one project for each class path, and the
 * resource {@code Driver} starts its setups in turn in one process.
 */
final class BootRuns {

  private BootRuns() {}

  static Map<Setup, Map<Use, Outcome>> observe(Collection<Setup> all, Path folder)
      throws IOException, InterruptedException {
    Map<String, List<Setup>> projects =
        new TreeMap<>(all.stream().collect(groupingBy(each -> each.starter() + "-" + each.boot())));
    for (Map.Entry<String, List<Setup>> project : projects.entrySet()) {
      write(project.getValue(), folder.resolve(project.getKey()));
    }
    build(projects.keySet(), folder);
    Map<Setup, Map<Use, Outcome>> observed = new HashMap<>();
    for (Map.Entry<String, List<Setup>> project : projects.entrySet()) {
      List<Setup> setups = project.getValue();
      List<String> answers = drive(folder.resolve(project.getKey()));
      assertThat(answers).as(project.getKey()).hasSameSizeAs(setups);
      for (int index = 0; index < setups.size(); index++) {
        observed.put(setups.get(index), outcomes(setups.get(index), answers.get(index)));
      }
    }
    return observed;
  }

  /** Reads one word for each use of the setup. */
  static Map<Use, Outcome> outcomes(Setup setup, String line) {
    String[] words = line.split(" ", 0);
    assertThat(words).as("%s", setup).hasSameSizeAs(setup.uses());
    Map<Use, Outcome> outcomes = new EnumMap<>(Use.class);
    for (Use use : setup.uses()) {
      outcomes.put(use, Outcome.valueOf(words[outcomes.size()]));
    }
    return outcomes;
  }

  private static void write(List<Setup> setups, Path root) throws IOException {
    Setup first = setups.get(0);
    Sources sources = new Sources(first.boot(), first.starter(), root);
    sources.writeApplication(/* prefix= */ false);
    for (Use use : first.uses()) {
      sources.writeListener(use);
    }
    List<String> commands = new ArrayList<>();
    commands.add(first.uses().stream().map(Use::className).collect(joining(" ")));
    for (Setup setup : setups) {
      List<String> classes = sources.writeConfigurations(setup, "Managers" + commands.size());
      commands.add((setup.prefix() ? Sources.PREFIX : "plain") + " " + String.join(" ", classes));
    }
    Files.write(root.resolve("commands"), commands);
    Files.copy(
        Path.of("src/test/resources/managers/Driver.java.txt"),
        Files.createDirectories(root.resolve("src/main/java/driver")).resolve("Driver.java"));
  }

  private static void build(Collection<String> projects, Path folder)
      throws IOException, InterruptedException {
    Files.writeString(
        folder.resolve("pom.xml"),
        """
        <project>
          <modelVersion>4.0.0</modelVersion>
          <groupId>example</groupId>
          <artifactId>all</artifactId>
          <version>1</version>
          <packaging>pom</packaging>
          <modules>%s</modules>
        </project>
        """
            .formatted(projects.stream().map("<module>%s</module>"::formatted).collect(joining())));
    Process maven =
        new ProcessBuilder(
                "mvn",
                "--batch-mode",
                "--quiet",
                "compile",
                "dependency:build-classpath",
                "-Dmdep.outputFile=jars")
            .directory(folder.toFile())
            .redirectErrorStream(true)
            .start();
    String log = new String(maven.getInputStream().readAllBytes(), UTF_8);
    assertThat(maven.waitFor()).as(log).isZero();
  }

  private static List<String> drive(Path root) throws IOException, InterruptedException {
    Path errors = root.resolve("errors");
    Process driver =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-cp",
                root.resolve("target/classes")
                    + File.pathSeparator
                    + Files.readString(root.resolve("jars")),
                "driver.Driver")
            .redirectInput(root.resolve("commands").toFile())
            .redirectError(errors.toFile())
            .start();
    List<String> answers = driver.inputReader(UTF_8).lines().toList();
    assertThat(driver.waitFor()).as("%s: %s", root, Files.readString(errors)).isZero();
    return answers;
  }
}
