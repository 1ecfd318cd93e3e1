package dev.eoslint.analyzer.lint.account;

import dev.eoslint.analyzer.analysis.ReadApplication;
import dev.eoslint.analyzer.model.ApplicationModule;
import java.util.function.Function;
import java.util.stream.Stream;

/** Finds the modules that run in one process. */
final class DeployedModules {
  private DeployedModules() {}

  /**
   * Returns a module, its libraries, and the application that it belongs to if only one uses it.
   */
  static Stream<ApplicationModule> with(ApplicationModule module, ReadApplication read) {
    return Stream.of(
            Stream.of(module),
            read.units().modules().deployedWith(module).stream(),
            read.units().all().stream()
                .filter(unit -> unit.members().contains(module))
                .map(unit -> unit.main()))
        .flatMap(Function.identity());
  }
}
