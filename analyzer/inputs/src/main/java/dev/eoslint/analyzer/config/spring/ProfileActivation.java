package dev.eoslint.analyzer.config.spring;

import dev.eoslint.analyzer.model.Environments;
import java.util.ArrayList;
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

  /** The property that names the profiles to use if none is active. */
  public static final String DEFAULT_PROPERTY = "spring.profiles.default";

  /** Anything else, such as {@code __PROFILE__}, is a token that a pipeline replaces. */
  private static final Pattern NAME = Pattern.compile("(?=.*[a-z])[A-Za-z0-9][\\w.-]*");

  /** Returns whether a variable or a property of the command line activates profiles. */
  public static boolean isBy(String name) {
    return name.replace('_', '.').equalsIgnoreCase(PROPERTY);
  }

  /** Returns the profiles that are named, given the properties without any. */
  public NamedProfiles profilesIn(SpringProperties base) {
    if (this == OPEN || !base.under(PROPERTY).isEmpty()) {
      return NamedProfiles.UNKNOWN;
    }
    Optional<SpringProperty> named = base.find(PROPERTY);
    if (this == COMPLETE && named.isEmpty()) {
      return new NamedProfiles(List.of(), defaultsIn(base));
    }
    List<String> profiles = namesOf(named.stream().toList());
    return this == IF_NAMED && profiles.stream().anyMatch(Environments::isDevelopmentFile)
        ? NamedProfiles.UNKNOWN
        : NamedProfiles.of(profiles);
  }

  private List<String> defaultsIn(SpringProperties base) {
    List<SpringProperty> items =
        base.find(DEFAULT_PROPERTY).map(List::of).orElseGet(() -> base.under(DEFAULT_PROPERTY));
    return items.isEmpty() ? List.of(ActiveProfiles.DEFAULT_PROFILE) : namesOf(items);
  }

  /** Returns the profiles that these properties list, or none unless all their names are known. */
  private List<String> namesOf(List<SpringProperty> properties) {
    List<String> names = new ArrayList<>();
    for (SpringProperty property : properties) {
      Optional<String> text =
          this == COMPLETE ? property.value().textByDefault() : property.value().text();
      if (text.isEmpty()) {
        return List.of();
      }
      names.addAll(SpringNames.itemsOf(text.get()));
    }
    return names.stream().allMatch(NAME.asMatchPredicate()) ? names : List.of();
  }
}
