package dev.eoslint.stores;

import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.cli.InProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * What one build with {@code failOnUnchecked} prints.
 *
 * @param findings the entries of the JSON report, with the infos
 * @param unchecked the reasons of what is not checked
 */
record Gate(boolean green, List<Parts> findings, List<String> unchecked) {

  /** Lints a project, and leaves the report in its {@code target} folder under this name. */
  static Gate on(Path root, String name) throws IOException {
    InProcess run = InProcess.run(root, "--fail-on-unchecked", "--format=json");
    assertThat(run.exitCode()).as("%s: %s", root, run.err()).isIn(0, 1);
    Path file = Files.createDirectories(root.resolve("target")).resolve(name + ".json");
    Parts report = Parts.read(Files.writeString(file, run.out()));
    return new Gate(
        run.exitCode() == 0,
        entries(report, "findings"),
        entries(report, "mainChecks").stream()
            .filter(check -> !List.of("passed", "failed").contains(check.text("outcome")))
            .map(check -> check.text("reason"))
            .toList());
  }

  static boolean fails(Parts finding) {
    return !finding.text("severity").equals("info");
  }

  private static List<Parts> entries(Parts report, String key) {
    return ((List<?>) report.keys().get(key))
        .stream().map(entry -> new Parts((Map<?, ?>) entry)).toList();
  }
}
