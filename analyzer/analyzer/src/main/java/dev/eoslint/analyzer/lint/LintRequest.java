package dev.eoslint.analyzer.lint;

import dev.eoslint.analyzer.model.Api;
import dev.eoslint.analyzer.rule.Severity;
import dev.eoslint.analyzer.source.ResolvedModule;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * What to lint.
 *
 * @param root absolute folder that the sites of all findings are relative to; {@link ProjectRoot}
 *     finds it
 * @param inputs absolute folders or single files inside {@code root} to report on; the analysis
 *     sees the project around them
 * @param settings how to lint
 * @param modules what the running build tool knows about the modules; empty to rely on build files
 * @param buffers texts that replace the content of files, by absolute path. A file need not exist
 *     if its folder does
 * @param home the folder in {@code root} that fingerprints and pipeline ids are relative to, and
 *     from which the baseline is looked for upwards
 */
@Api
public record LintRequest(
    Path root,
    List<Path> inputs,
    LintSettings settings,
    List<ResolvedModule> modules,
    Map<Path, String> buffers,
    Path home) {

  /** Creates a request for the files as they are on disk. */
  public LintRequest(
      Path root, List<Path> inputs, LintSettings settings, List<ResolvedModule> modules) {
    this(root, inputs, settings, modules, Map.of(), root);
  }

  /** Creates a request that relies on the build files. */
  public LintRequest(Path root, List<Path> inputs, LintSettings settings) {
    this(root, inputs, settings, List.of());
  }

  /** Creates an immutable request. */
  public LintRequest {
    inputs = List.copyOf(inputs);
    modules = List.copyOf(modules);
    buffers =
        buffers.entrySet().stream()
            .collect(
                Collectors.toUnmodifiableMap(
                    each -> each.getKey().normalize(), Map.Entry::getValue));
  }

  /** Returns this request with other {@link #buffers}. */
  @Api
  public LintRequest withBuffers(Map<Path, String> texts) {
    return new LintRequest(root, inputs, settings, modules, texts, home);
  }

  /** Returns this request with other {@link #settings}. */
  public LintRequest withSettings(LintSettings others) {
    return new LintRequest(root, inputs, others, modules, buffers, home);
  }

  /** Returns this request with a verdict for every pipeline, whatever findings it asks for. */
  public LintRequest forVerdicts() {
    return withSettings(settings.withMinimumSeverity(Severity.INFO).withSelective(false))
        .searchingForInfos();
  }

  /** Returns this request with {@link LintSettings#searchingForInfos}. */
  public LintRequest searchingForInfos() {
    return withSettings(settings.searchingForInfos());
  }

  /** Returns this request with another {@link #home}. */
  public LintRequest withHome(Path folder) {
    return new LintRequest(root, inputs, settings, modules, buffers, folder);
  }

  /** Returns where the settings file and the baseline are looked for. */
  public ProjectFolders folders() {
    return new ProjectFolders(root.normalize(), home.normalize());
  }
}
