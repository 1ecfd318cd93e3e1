package dev.eoslint.analyzer.config.spring;

import dev.eoslint.analyzer.model.Environments;
import dev.eoslint.analyzer.model.Value;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** How far the settings of an environment show which profiles are active. */
public enum ProfileActivation {
  /** The deployment is not seen, so each profile is checked by itself. */
  OPEN,
  /**
   * Those that are named count. With none, or one for development, a pipeline probably adds more.
   */
  IF_NAMED,
  /** The team activates profiles in these files, so no others are active. */
  COMPLETE;

  /** The property that activates profiles. */
  public static final String PROPERTY = "spring.profiles.active";

  /** Anything else, such as {@code __PROFILE__}, is a token that a pipeline replaces. */
  private static final Pattern NAME = Pattern.compile("(?=.*[a-z])[A-Za-z0-9][\\w.-]*");

  /** Returns whether a variable or a property of the command line activates profiles. */
  public static boolean isBy(String name) {
    return name.replace('_', '.').equalsIgnoreCase(PROPERTY);
  }

  /** Returns the active profiles, given the properties without any; none if that stays open. */
  public List<String> profilesIn(SpringProperties base) {
    Optional<Value> named = base.find(PROPERTY).map(SpringProperty::value);
    if (this == OPEN || !base.under(PROPERTY).isEmpty()) {
      return List.of();
    } else if (this == COMPLETE && named.isEmpty()) {
      return List.of("default");
    }
    List<String> profiles =
        named
            .flatMap(value -> this == COMPLETE ? value.textByDefault() : value.text())
            .map(SpringNames::itemsOf)
            .filter(names -> names.stream().allMatch(NAME.asMatchPredicate()))
            .orElse(List.of());
    return this == IF_NAMED && profiles.stream().anyMatch(Environments::isDevelopmentFile)
        ? List.of()
        : profiles;
  }
}
