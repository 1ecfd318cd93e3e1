package dev.eoslint.analyzer.dialect.spring.bean;

import dev.eoslint.analyzer.environment.Configurations;
import dev.eoslint.analyzer.environment.VariableSearch;
import dev.eoslint.analyzer.model.Environments;
import dev.eoslint.analyzer.model.Value;
import dev.eoslint.analyzer.symbols.JavaProject;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Decides a condition on profiles for an application whose deployment names none. That needs
 * profiles which choose a feature, such as {@code amqp}: one for a stage is chosen at each start.
 */
record DefaultProfiles(Configurations configurations, JavaProject project) {

  private static final String ACTIVE = "spring.profiles.active";
  private static final String DEFAULT = "default";

  /** Returns whether a profile, or its negation, holds. Longer expressions stay open. */
  Optional<Boolean> activate(String expression) {
    boolean negated = expression.startsWith("!");
    return isActive(expression.substring(negated ? 1 : 0)).map(active -> active != negated);
  }

  private Optional<Boolean> isActive(String profile) {
    VariableSearch search = new VariableSearch(configurations);
    Optional<String> chosen = search.onlyDefinition(ACTIVE).flatMap(Value::text);
    List<String> active =
        Stream.of(chosen.orElse(DEFAULT).split(",", -1)).map(String::strip).toList();
    if (!isOfFeature(profile)
        || !active.stream().allMatch(DefaultProfiles::isOfFeature)
        || (chosen.isEmpty()
            && (search.maybeSet(ACTIVE) || search.entriesEndingIn(ACTIVE).findAny().isPresent()))
        || project.mentions(
            "setAdditionalProfiles",
            "setActiveProfiles",
            "addActiveProfile",
            "SpringApplicationBuilder")) {
      return Optional.empty();
    } else if (active.contains(profile)) {
      return Optional.of(true);
    }
    // A file of its own, a group or a script shows that somebody uses the profile.
    return configurations.springEnvironment().profiles().contains(profile)
            || search.maybeSet(profile)
        ? Optional.empty()
        : Optional.of(false);
  }

  private static boolean isOfFeature(String profile) {
    return !profile.isEmpty()
        && profile
            .chars()
            .allMatch(each -> Character.isLetterOrDigit(each) || each == '-' || each == '_')
        && !Environments.isDevelopment(profile)
        && !Environments.isProduction(profile);
  }
}
