package dev.eoslint.analyzer.model;

import dev.eoslint.analyzer.model.Candidate.Doubt;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * What one key of a client is in all its profiles, as evidence for a verdict.
 *
 * @param text the value in lower case; empty if it is not known or the profiles differ
 * @param site where it is set, or where it is missing
 * @param caveats the assumptions under which {@code text} holds, or the gap if there is none
 */
public record SettingValue(Optional<String> text, Site site, Grounds caveats) {

  /**
   * Returns the value of {@code key}.
   *
   * @param fallback what a complete configuration has without the key and a framework's default
   * @param creation the place to name if the configurations have none
   */
  public static SettingValue of(
      List<ClientConfig> configs, String key, String fallback, Site creation) {
    return agreed(
        configs.stream().map(config -> of(resolve(config, key, fallback, creation), key)).toList(),
        key,
        creation);
  }

  /**
   * Returns the value of {@code key} under the stated assumption that settings from outside the
   * sources leave it alone. A verdict can rest on it, and a finding cannot.
   *
   * @param fallback what is assumed without the key and a framework's default
   * @param creation the place to name if the configurations have none
   */
  public static SettingValue assuming(
      List<ClientConfig> configs, String key, String fallback, Site creation) {
    if (configs.isEmpty()) {
      return known(
          fallback,
          creation,
          Grounds.assumed(
              creation,
              "The client, which is created outside the sources, has %s=%s."
                  .formatted(key, fallback)));
    }
    return agreed(
        configs.stream()
            .map(config -> assuming(resolve(config, key, fallback, creation), key))
            .toList(),
        key,
        creation);
  }

  private static Candidate resolve(
      ClientConfig config, String key, String fallback, Site creation) {
    return SettingResolver.resolve(config, key, creation, () -> Optional.of(fallback));
  }

  private static SettingValue assuming(Candidate found, String key) {
    Site site = found.site();
    if (found.has(Doubt.CONDITION)) {
      return unknown(
          key, site, "%s is only set on some paths.".formatted(key), "Set it unconditionally.");
    } else if (found.has(Doubt.UNKNOWN_VALUE, Doubt.EXAMPLE)) {
      return unknown(
          key,
          site,
          "The value of %s could not be worked out from the sources.".formatted(key),
          "Set it to a constant.");
    }
    String text = found.text().orElseThrow();
    String assumption;
    if (found.has(Doubt.VARIABLE_DEFAULT)) {
      assumption =
          "%s keeps its default, which sets %s.".formatted(found.variable().orElseThrow(), key);
    } else if (found.has(Doubt.UNREAD_SOURCE, Doubt.UNSEEN_SETTINGS)) {
      assumption = "Settings from outside the sources leave %s at %s.".formatted(key, text);
    } else if (found.has(Doubt.OVERRIDABLE) || !found.config().complete()) {
      assumption = "No setting from outside the sources overrides %s.".formatted(key);
    } else {
      return known(text, site, Grounds.NONE);
    }
    return known(text, site, Grounds.assumed(site, assumption));
  }

  private static SettingValue agreed(List<SettingValue> all, String key, Site creation) {
    if (all.isEmpty()) {
      return unknown(
          key,
          creation,
          "The code that creates the client was not found, so %s is not known.".formatted(key),
          "Include the module or library that creates it, or review its settings yourself.");
    }
    SettingValue first =
        all.stream().filter(each -> each.text.isEmpty()).findFirst().orElse(all.get(0));
    Optional<SettingValue> differing =
        all.stream()
            .filter(each -> first.text.isPresent() && !each.text.equals(first.text))
            .findFirst();
    if (differing.isPresent()) {
      return unknown(
          key,
          differing.get().site,
          "The profiles differ in %s.".formatted(key),
          "Name the profiles of production under 'activeProfiles' in .eoslint.yml.");
    }
    return first.text.isEmpty()
        ? first
        : new SettingValue(
            first.text, first.site, Grounds.all(all.stream().map(SettingValue::caveats)));
  }

  private static SettingValue of(Candidate found, String key) {
    Site site = found.site();
    if (found.has(Doubt.UNREAD_SOURCE, Doubt.UNSEEN_SETTINGS)) {
      return unknown(
          key,
          site,
          "Settings from outside the sources can set %s.".formatted(key),
          "Set it in the sources.");
    } else if (found.has(Doubt.OVERRIDABLE)) {
      return new SettingValue(
          Optional.empty(),
          site,
          Grounds.open(
              new Grounds.Gap(
                      Grounds.Doubt.LOSS_AND_DUPLICATE,
                      site,
                      "Settings from outside the sources can override %s.".formatted(key),
                      "Set it after them.")
                  .about(new GapSubject.Setting(key))));
    }
    return assuming(found, key);
  }

  private static SettingValue known(String text, Site site, Grounds caveats) {
    return new SettingValue(Optional.of(text.strip().toLowerCase(Locale.ROOT)), site, caveats);
  }

  private static SettingValue unknown(String key, Site site, String reason, String remedy) {
    return new SettingValue(
        Optional.empty(),
        site,
        Grounds.open(
            new Grounds.Gap(
                    Grounds.Doubt.LOSS_AND_DUPLICATE,
                    site,
                    reason,
                    remedy,
                    Grounds.GapKind.UNKNOWN_SETTING,
                    ClassPathAdvice.NONE,
                    List.of(),
                    GapSubject.CODE)
                .about(new GapSubject.Setting(key))));
  }

  /** Returns whether the value is known to be one of {@code values}. */
  public boolean is(String... values) {
    return text.filter(Arrays.asList(values)::contains).isPresent();
  }

  /** Returns the caveats, with the gap of an unknown value narrowed to {@code doubt}. */
  public Grounds caveats(Grounds.Doubt doubt) {
    return caveats.gaps().stream()
        .findFirst()
        .map(gap -> Grounds.open(gap.withDoubt(doubt)))
        .orElse(caveats);
  }
}
