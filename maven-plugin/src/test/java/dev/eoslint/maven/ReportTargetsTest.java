package dev.eoslint.maven;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.eoslint.analyzer.rule.Severity;
import dev.eoslint.reports.ReportFiles;
import dev.eoslint.reports.ReportNotWritable;
import dev.eoslint.reports.ReportOptions;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import org.apache.maven.plugin.MojoExecutionException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ReportTargetsTest {
  @TempDir private Path root;

  private ReportTargets targets(String... formats) throws MojoExecutionException {
    return new ReportTargets(root, root.resolve("target"), null, null, List.of(formats));
  }

  @Test
  void writesFilesAndPrintsAnnotationsOncePerBuild() throws MojoExecutionException {
    BuildCheck analysis =
        Results.check(
            Results.result(root, List.of(Results.finding("A.java", Severity.ERROR)), List.of()),
            TestBuilds.reactor(List.of(TestBuilds.module("shop", root, BuildModule.Role.REPORTS))));
    ReportOptions options = new ReportOptions("0.1.0", root);
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    ReportTargets targets = targets("github", " junit", "", "sarif", "gitlab=quality.json");

    assertThat(targets.write(analysis, options, Results.NO_OPTIONS, file -> {})).isEmpty();
    targets.print(analysis, options, Results.NO_OPTIONS, out);
    assertThat(targets.write(analysis, options, Results.NO_OPTIONS, file -> {})).isEmpty();
    targets.print(analysis, options, Results.NO_OPTIONS, out);

    assertThat(out.toString(StandardCharsets.UTF_8)).containsOnlyOnce("\n::error file=A.java,");
    assertThat(root.resolve("target/eoslint.sarif")).content().contains("ruleId");
    assertThat(root.resolve("target/eoslint-junit.xml")).content().contains("<failure");
    assertThat(root.resolve("quality.json")).content().contains("check_name");
  }

  @Test
  void suggestsTheNearestFormat() {
    assertThatThrownBy(() -> targets("gitlap")).hasMessageContaining("Did you mean 'gitlab'?");
  }

  @Test
  void refusesTwoFormatsInOneFile() {
    assertThatThrownBy(() -> targets("junit=a.xml", "checkstyle=a.xml"))
        .hasMessageContaining("The junit and checkstyle reports both go to");
  }

  @Test
  void missingReportEndsTheBuild() {
    ReportNotWritable unwritable =
        catchThrowableOfType(
            ReportNotWritable.class, () -> ReportFiles.write(root, out -> out.write(1)));

    assertThatExceptionOfType(MojoExecutionException.class)
        .isThrownBy(() -> ReportTargets.requireAll(List.of(unwritable)))
        .withMessage("The report '%s' cannot be written: it is a folder.".formatted(root));
  }
}
