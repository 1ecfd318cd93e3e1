package dev.eoslint.analyzer.project;

import dev.eoslint.analyzer.model.Framework;
import dev.eoslint.analyzer.model.KafkaVersions;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/**
 * A framework that an application uses in a release that is newer than the supported ones.
 *
 * @param release name and version: {@code Quarkus 4.0.0}
 * @param frameworks those whose behavior it decides
 * @param isInApplication whether a file belongs to the application or to one of its libraries
 */
public record NewerRelease(
    String release, Set<Framework> frameworks, Predicate<String> isInApplication) {

  /** Returns those of all applications. */
  public static List<NewerRelease> in(Modules modules, KafkaVersions versions) {
    return modules.applications().stream()
        .flatMap(module ->
            modules.dependenciesOf(module).unsupported(module, versions).stream()
                .filter(found -> !found.older())
                .map(found ->
                    new NewerRelease(
                        found.release(),
                        found.range().frameworks(),
                        file ->
                            modules.owning(file).equals(module)
                                || modules.partsOf(module).contains(modules.owning(file)))))
        .toList();
  }
}
