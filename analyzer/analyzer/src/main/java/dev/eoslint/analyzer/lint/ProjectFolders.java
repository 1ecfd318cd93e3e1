package dev.eoslint.analyzer.lint;

import dev.eoslint.analyzer.knowledge.names.Folders;
import dev.eoslint.analyzer.model.Api;
import dev.eoslint.analyzer.model.RuntimeFacts;
import dev.eoslint.analyzer.source.BaselineName;
import dev.eoslint.analyzer.source.ResolvedModule;
import dev.eoslint.analyzer.source.ignore.TreePath;
import dev.eoslint.analyzer.source.path.Disk;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Where a run takes place. The two folders differ for a service that has a {@code .mvn} or a
 * settings file of its own within a larger project.
 *
 * @param root the folder that the analysis sees, and that all sites are relative to
 * @param service the folder in the root from which the settings file and the baseline are looked
 *     for upwards
 */
@Api
public record ProjectFolders(@Api Path root, Path service) {

  /**
   * Returns the folders for the inputs.
   *
   * @param inputs absolute, normalized folders or single files that exist, at least one
   * @throws IllegalArgumentException when there is no input or the inputs lie on different drives
   */
  @Api
  public static ProjectFolders of(List<Path> inputs) {
    return of(inputs, List.of());
  }

  /**
   * Like {@link #of(List)}, but an unmarked root is widened to contain the folders of parent
   * projects.
   */
  public static ProjectFolders of(List<Path> inputs, List<Path> parents) {
    Path nearest = ProjectRoot.nearest(inputs, parents);
    return new ProjectFolders(ProjectRoot.around(nearest), nearest);
  }

  /** Returns the folders from the service up to the root. */
  public List<Path> upwards() {
    return ProjectRoot.upwardsFrom(service).takeWhile(folder -> folder.startsWith(root)).toList();
  }

  /**
   * Returns the nearest folder with a settings file or a baseline, or else the root. Fingerprints
   * and pipeline ids are relative to it.
   */
  public Path home() {
    return upwards().stream()
        .filter(folder -> SettingsFile.find(folder).isPresent() || hasBaseline(folder))
        .findFirst()
        .orElse(root);
  }

  /** Returns the nearest settings file. */
  public Optional<Path> settingsFile() {
    return upwards().stream().flatMap(folder -> SettingsFile.find(folder).stream()).findFirst();
  }

  /** Returns the folder of the nearest baseline, or else that in which to create one. */
  public Path baselineFolder() {
    return upwards().stream().filter(ProjectFolders::hasBaseline).findFirst().orElseGet(this::home);
  }

  /**
   * Returns the settings of the nearest file, relative to the root; the defaults when there is
   * none.
   *
   * @throws SettingsException when the file cannot be read or says something unknown
   */
  @Api
  public LintSettings settings(RuleCatalogue catalogue) throws SettingsException {
    Optional<Path> file = settingsFile();
    return file.isPresent()
        ? fromRoot(SettingsFile.read(file.get(), catalogue), file.get())
        : LintSettings.defaults();
  }

  /**
   * Returns the settings of {@code file} with their paths relative to the root. A file in the
   * service means them from there.
   */
  public LintSettings fromRoot(LintSettings settings, Path file) {
    String folder = pathOf(upwards().stream().filter(file::startsWith).findFirst().orElse(root));
    if (folder.isEmpty()) {
      return settings;
    }
    RuntimeFacts facts = settings.runtime();
    List<RuntimeFacts.Instances> instances = new ArrayList<>();
    for (RuntimeFacts.Instances each : facts.instances()) {
      String inRoot = each.folder().isEmpty() ? folder : Folders.child(folder, each.folder());
      instances.add(new RuntimeFacts.Instances(inRoot, each.count(), each.site()));
    }
    return settings
        .withOnlyExcludes(below(folder, settings.excludes()))
        .withRuntime(
            new RuntimeFacts(
                instances,
                facts.activeProfiles(),
                facts.transactionalTopics(),
                facts.peers(),
                facts.configuration().stream()
                    .map(each ->
                        new RuntimeFacts.Configuration(
                            Folders.resolve(folder, each.folder()).orElse(folder),
                            Folders.resolve(folder, each.file()).orElse(each.file()),
                            each.key(),
                            each.site(),
                            each.location(),
                            each.environment()))
                    .toList()))
        .withOverrides(
            settings.overrides().stream()
                .map(it -> new PathOverride(below(folder, it.paths()), it.rules(), it.site()))
                .toList());
  }

  /**
   * Returns what else the excludes of a command line or a POM match: they may be meant from the
   * service.
   */
  public List<String> inService(List<String> patterns) {
    return service.equals(root) ? List.of() : below(pathOf(service), patterns);
  }

  /** Returns a request for inputs in these folders. */
  @Api
  public LintRequest request(
      List<Path> inputs, LintSettings settings, List<ResolvedModule> modules) {
    return new LintRequest(root, inputs, settings, modules).withHome(home());
  }

  private String pathOf(Path folder) {
    return TreePath.of(root, folder).toString();
  }

  private static List<String> below(String folder, List<String> patterns) {
    return patterns.stream()
        .filter(pattern -> !pattern.isBlank())
        .map(pattern -> Folders.child(folder, pattern.strip()))
        .toList();
  }

  private static boolean hasBaseline(Path folder) {
    return Disk.exists(BaselineName.in(folder));
  }
}
