package dev.eoslint.gradle;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.function.Supplier;
import org.gradle.api.file.RegularFileProperty;
import org.gradle.api.provider.Property;
import org.gradle.api.tasks.Internal;
import org.gradle.api.tasks.OutputFile;
import org.gradle.api.tasks.TaskAction;
import org.gradle.api.tasks.options.Option;
import org.gradle.work.DisableCachingByDefault;

/** Lints the project and its subprojects. */
@DisableCachingByDefault(because = "Only the analysis knows which files it reads.")
public abstract class CheckTask extends EoslintTask {
  /** Where a check that passed leaves the digest of its inputs and reports. */
  @OutputFile
  public abstract RegularFileProperty getStateFile();

  /** The SARIF report, as {@code sarifFile} of the extension names it. */
  @OutputFile
  public abstract RegularFileProperty getSarifFile();

  /** What the checks of this build have printed. The plugin sets it. */
  @Internal
  public abstract Property<Supplier<Set<String>>> getPrintedFindings();

  /** The paths of the checks that have failed in this build. The plugin sets it. */
  @Internal
  public abstract Property<Supplier<Set<String>>> getFailedChecks();

  /** Reports only what was introduced since the merge base with a Git revision. */
  @Option(
      option = "changed-since",
      description = "Reports only what was introduced since the merge base with a Git revision.")
  public void useChangedSince(String value) {
    override("changedSince", value);
  }

  /** Does not look for findings of lower severity. */
  @Option(option = "min-severity", description = "Does not look for findings of lower severity.")
  public void useMinSeverity(String value) {
    override("minimumSeverity", value);
  }

  /** Includes the findings that the baseline accepts. */
  @Option(option = "no-baseline", description = "Includes the findings that the baseline accepts.")
  public void useNoBaseline(boolean value) {
    override("noBaseline", value);
  }

  /** Fails if the baseline needs pruning. */
  @Option(option = "fail-on-stale-baseline", description = "Fails if the baseline needs pruning.")
  public void useFailOnStaleBaseline(boolean value) {
    override("failOnStaleBaseline", value);
  }

  /** Also warns on weaker evidence. */
  @Option(option = "strict", description = "Also warns on weaker evidence.")
  public void useStrict(boolean value) {
    override("strict", value);
  }

  /** Lists everything that was not checked. */
  @Option(option = "show-gaps", description = "Lists everything that was not checked.")
  public void useShowGaps(boolean value) {
    override("showGaps", value);
  }

  /** Also lists the infos, and all else that fails no build. */
  @Option(
      option = "show-infos",
      description = "Also lists the infos, and all else that fails no build.")
  public void useShowInfos(boolean value) {
    override("showInfos", value);
  }

  /** Prints each finding in full, the root, the settings file and the versions in use. */
  @Option(
      option = "verbose",
      description =
          "Prints each finding in full, the root, the settings file and the versions in use.")
  public void useVerbose(boolean value) {
    override("verbose", value);
  }

  /** Does the work. */
  @TaskAction
  public void check() throws IOException {
    Set<String> printed = SharedSet.valuesOf(getPrintedFindings());
    // Beside the request and not in it, since a different request ends UP-TO-DATE.
    Path file = Files.write(getTemporaryDir().toPath().resolve("printed.txt"), printed);
    boolean passed = false;
    try {
      run("check");
      passed = true;
    } finally {
      if (!passed) {
        SharedSet.valuesOf(getFailedChecks()).add(getPath());
      }
      // With --quiet, nobody has seen the findings of a check that passed.
      if (!passed || getLogger().isLifecycleEnabled()) {
        printed.addAll(Files.readAllLines(file));
      }
    }
  }
}
