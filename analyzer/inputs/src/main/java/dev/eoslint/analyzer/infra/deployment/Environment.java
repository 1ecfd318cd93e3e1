package dev.eoslint.analyzer.infra.deployment;

import dev.eoslint.analyzer.config.AttachedFile;
import dev.eoslint.analyzer.config.spring.ProfileActivation;
import dev.eoslint.analyzer.infra.workload.Unrendered;
import dev.eoslint.analyzer.model.Deployment;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.Value;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * One way in which an application is deployed, such as its Deployment in the overlay {@code prod}.
 *
 * @param name empty if the repository shows no deployment for production
 * @param stage such as {@code staging}; empty if its name holds none
 * @param source the file that defines it; the root if the repository has none
 * @param inCompose whether Compose runs it in production
 * @param variables its environment variables, and with dots the properties of its command line
 * @param unset the variables that only its other environments have, with the files that name them
 * @param attached its files, from the lowest to the highest precedence
 * @param unrendered the instructions in its files that were left out
 */
public record Environment(
    String name,
    String stage,
    String source,
    List<Deployment> deployments,
    boolean inCompose,
    Map<String, Value> variables,
    Map<String, Set<String>> unset,
    List<AttachedFile> attached,
    ProfileActivation activation,
    List<Unrendered> unrendered) {

  static final Environment NONE =
      new Environment(
          "",
          "",
          ".",
          List.of(),
          false,
          Map.of(),
          Map.of(),
          List.of(),
          ProfileActivation.OPEN,
          List.of());

  /** Returns the files of the repository that give it a variable or a file. */
  public Stream<String> sources() {
    return Stream.concat(
        variables.values().stream().flatMap(value -> value.origins().stream()).map(Site::file),
        attached.stream().flatMap(AttachedFile::sources));
  }
}
