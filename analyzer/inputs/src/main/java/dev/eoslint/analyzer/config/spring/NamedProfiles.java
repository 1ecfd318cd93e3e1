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

  /** Returns a copy in which one more profile is active. */
  public NamedProfiles with(String profile) {
    return of(Stream.concat(active.stream(), Stream.of(profile)).toList());
  }
}
