package dev.eoslint.analyzer.lint;

import dev.eoslint.analyzer.source.ResolvedModule;
import java.nio.file.Path;
import java.util.List;

/**
 * What to lint.
 *
 * @param root absolute folder that the sites of all findings are relative to; {@link ProjectRoot}
 *     finds it
 * @param inputs absolute folders or single files inside {@code root} to report on; the analysis
 *     sees the project around them
 * @param settings how to lint
 * @param modules what the running build tool knows about the modules; empty to rely on build files
 */
public record LintRequest(
    Path root, List<Path> inputs, LintSettings settings, List<ResolvedModule> modules) {

  /** Creates a request that relies on the build files. */
  public LintRequest(Path root, List<Path> inputs, LintSettings settings) {
    this(root, inputs, settings, List.of());
  }

  /** Creates an immutable request. */
  public LintRequest {
    inputs = List.copyOf(inputs);
    modules = List.copyOf(modules);
  }
}
