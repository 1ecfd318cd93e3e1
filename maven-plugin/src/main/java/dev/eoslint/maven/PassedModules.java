package dev.eoslint.maven;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.maven.plugin.MojoExecutionException;
import org.apache.maven.plugin.MojoFailureException;

/** Lets the modules of a build pass, one at a time, or fails them. */
final class PassedModules {

  private final List<GoalOutput.Failure> passed = new ArrayList<>();

  /**
   * Judges a module. A new analysis also judges those again that have passed, each by its own
   * parameters: Kotlin code that was compiled since may write the topic that one of them reads.
   */
  void pass(SharedAnalyses.Shared check, GoalOutput.Failure module)
      throws MojoExecutionException, MojoFailureException {
    judge(check.analysis(), module);
    if (check.fresh()) {
      for (GoalOutput.Failure earlier : passed) {
        judge(check.analysis(), earlier);
      }
    }
    passed.add(module);
  }

  /** Returns the options of the modules that have passed with others than {@code gate}, by id. */
  Map<String, ModuleOptions> gatesOtherThan(ModuleOptions gate) {
    Map<String, ModuleOptions> others = new TreeMap<>();
    passed.stream()
        .filter(module -> !module.gate().equals(gate))
        .forEach(module -> others.put(module.module(), module.gate()));
    return others;
  }

  private static void judge(BuildCheck check, GoalOutput.Failure module)
      throws MojoExecutionException, MojoFailureException {
    Optional<String> message = check.get(module).text(GoalOutput.Failure.MESSAGE);
    if (message.isPresent()) {
      throw new MojoFailureException(message.get());
    }
  }
}
