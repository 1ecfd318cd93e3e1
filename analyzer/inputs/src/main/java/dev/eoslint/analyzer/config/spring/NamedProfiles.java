package dev.eoslint.analyzer.config.spring;

import java.util.List;
import java.util.stream.Stream;

/**
 * The profiles that a deployment or the user names for an application.
 *
 * @param active later ones win
 * @param defaults those that Spring Boot falls back on if nothing activates or includes a profile
 */
public record NamedProfiles(List<String> active, List<String> defaults) {
  public static final NamedProfiles UNKNOWN = of(List.of());

  public NamedProfiles {
    active = List.copyOf(active);
    defaults = List.copyOf(defaults);
  }

  /** Returns these active profiles. With none, the profiles are not known. */
  public static NamedProfiles of(List<String> active) {
    return new NamedProfiles(active, List.of());
  }

  public boolean areKnown() {
    return !active.isEmpty() || !defaults.isEmpty();
  }

  /** Returns a copy with one more active profile, below the others. It ends the fallback. */
  public NamedProfiles over(String profile) {
    return of(Stream.concat(Stream.of(profile), active.stream()).distinct().toList());
  }
}
