package dev.eoslint.analyzer.project.maven;

import dev.eoslint.analyzer.config.placeholder.BuildValues;
import dev.eoslint.analyzer.knowledge.names.LibraryName;
import dev.eoslint.analyzer.project.model.Interpolator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.maven.model.ModelBase;

/**
 * What Maven filters into a resource for a property whose value is not known.
 *
 * @param unreadFiles whether the build takes properties from files that were not read
 */
record UnknownProperties(EffectivePom pom, boolean unreadFiles) {

  /**
   * Returns the mark of a text that is fixed once the build has run. If the value may itself be a
   * placeholder such as <code>${HOSTNAME}</code>, the name stays one.
   */
  Optional<String> standIn(String name) {
    List<String> declared = declarationsOf(name);
    boolean computed = LibraryName.MAVEN_BUILD_VALUE.matches(name);
    if ((unreadFiles && !computed) || declared.stream().anyMatch(this::mayLeavePlaceholder)) {
      return Optional.of("${" + name + "}");
    }
    return computed || pom.declared(name).isPresent()
        ? Optional.of(BuildValues.mark(name))
        : Optional.empty();
  }

  private List<String> declarationsOf(String name) {
    return pom.lineage().stream()
        .map(Pom::model)
        .flatMap(model -> Stream.<ModelBase>concat(Stream.of(model), model.getProfiles().stream()))
        .flatMap(section -> Stream.ofNullable(section.getProperties().getProperty(name)))
        .toList();
  }

  private boolean mayLeavePlaceholder(String value) {
    return Interpolator.expand(
            value,
            name ->
                LibraryName.MAVEN_BUILD_VALUE.matches(name)
                    ? Optional.of("")
                    : pom.fixedProperty(name))
        .contains("{");
  }
}
