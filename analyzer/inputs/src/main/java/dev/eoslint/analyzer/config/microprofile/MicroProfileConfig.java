package dev.eoslint.analyzer.config.microprofile;

import dev.eoslint.analyzer.config.ConfigFile;
import dev.eoslint.analyzer.config.VariableReads;
import dev.eoslint.analyzer.model.CoverageGap;
import dev.eoslint.analyzer.model.Environments;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.Value;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The configuration of an application, once for each profile that it can be deployed with.
 *
 * <p>A packaged Quarkus application runs with the profile {@code prod}. Another profile is taken to
 * be activated on top of that, unless a variable selects it and so replaces {@code prod}.
 *
 * @param profiles the default profile first, then the others but those of development and tests
 * @param complete whether no source is known to exist that is not read here
 * @param gap says that only the default profile is held, since the others are past a limit
 */
public record MicroProfileConfig(
    List<ProfileProperties> profiles, boolean complete, Optional<CoverageGap> gap) {

  /** Each profile repeats the properties of the default one, and each client has all profiles. */
  private static final int MAX_PROFILES = 100;

  private static final int MAX_PROPERTIES = 100_000;

  private static final String PRODUCTION = "prod";
  private static final String PROFILE = "quarkus.profile";
  private static final String PARENT_PROFILE = "quarkus.config.profile.parent";

  /** Properties that add sources; {@code false} turns one off. */
  private static final List<String> FURTHER_SOURCES =
      List.of(
          "quarkus.config.locations",
          "smallrye.config.locations",
          "quarkus.kubernetes-config.enabled",
          "quarkus.consul-config.enabled",
          "quarkus.spring-cloud-config.enabled");

  public MicroProfileConfig {
    profiles = List.copyOf(profiles);
  }

  /** Returns whether a file of this path is read without code asking for it. */
  public static boolean reads(String path) {
    return ConfigSourceFile.of(path).isPresent();
  }

  /**
   * Returns the configuration that these sources make.
   *
   * @param variables environment variables, and system properties by names with dots
   * @param active the profiles that the user has selected; empty for all
   */
  public static MicroProfileConfig of(
      List<ConfigFile> files, Map<String, Value> variables, List<String> active) {
    return of(files, variables, active, new VariableReads());
  }

  /** Returns the configuration, and records each lookup of a variable in {@code reads}. */
  public static MicroProfileConfig of(
      List<ConfigFile> files,
      Map<String, Value> variables,
      List<String> active,
      VariableReads reads) {
    ProfiledEntries entries = new ProfiledEntries(files);
    List<String> base = active.isEmpty() ? defaultProfiles(entries, variables, reads) : active;
    Map<String, Site> others = new TreeMap<>(active.isEmpty() ? deployed(entries) : Map.of());
    base.forEach(others::remove);
    Optional<CoverageGap> gap = pastLimit(entries, base, others);
    List<ProfileProperties> profiles =
        new ArrayList<>(List.of(view(Optional.empty(), base, entries, variables, reads)));
    if (gap.isEmpty()) {
      others
          .keySet()
          .forEach(name ->
              profiles.add(
                  view(Optional.of(name), with(base, List.of(name)), entries, variables, reads)));
    }
    boolean complete =
        files.stream().allMatch(ConfigFile::complete)
            && profiles.stream()
                .flatMap(each -> FURTHER_SOURCES.stream().flatMap(key -> each.find(key).stream()))
                .allMatch(further -> further.is("false"));
    return new MicroProfileConfig(profiles, complete, gap);
  }

  private static Map<String, Site> deployed(ProfiledEntries entries) {
    Map<String, Site> profiles = new HashMap<>(entries.profiles());
    profiles
        .keySet()
        .removeIf(name -> name.equals(PRODUCTION) || Environments.isNeverDeployed(name));
    return profiles;
  }

  private static List<String> defaultProfiles(
      ProfiledEntries entries, Map<String, Value> variables, VariableReads reads) {
    ProfileProperties packaged =
        view(Optional.empty(), List.of(PRODUCTION), entries, variables, reads);
    List<String> named =
        packaged.find(PROFILE).flatMap(property -> property.value().text()).stream()
            .flatMap(names -> Stream.of(names.split(",")))
            .map(String::strip)
            .filter(name -> !name.isEmpty() && !Environments.isNeverDeployed(name))
            .toList();
    if (!named.isEmpty()
        && overrides(variables, List.of()).containsKey(ProfileProperties.variableName(PROFILE))
        && view(Optional.empty(), named, entries, variables, reads)
            .find(PARENT_PROFILE)
            .isEmpty()) {
      return named;
    }
    List<String> selected = named.stream().filter(deployed(entries)::containsKey).toList();
    return with(List.of(PRODUCTION), selected);
  }

  private static Optional<CoverageGap> pastLimit(
      ProfiledEntries entries, List<String> base, Map<String, Site> others) {
    long properties =
        entries.sizeWith(base) * others.size()
            + others.keySet().stream().mapToLong(entries::sizeOf).sum();
    if (others.size() <= MAX_PROFILES && properties <= MAX_PROPERTIES) {
      return Optional.empty();
    }
    String limit =
        others.size() > MAX_PROFILES
            ? "there are more than " + MAX_PROFILES + " others"
            : "the others have more than " + MAX_PROPERTIES + " properties in all";
    return Optional.of(
        new CoverageGap(
            Collections.min(others.values()),
            CoverageGap.Kind.UNREADABLE_FILE,
            "Only the default profile was checked: %s.".formatted(limit),
            "Name the profiles that are deployed with activeProfiles in .eoslint.yml."));
  }

  private static List<String> with(List<String> first, List<String> second) {
    return Stream.concat(first.stream(), second.stream()).toList();
  }

  private static ProfileProperties view(
      Optional<String> name,
      List<String> active,
      ProfiledEntries entries,
      Map<String, Value> variables,
      VariableReads reads) {
    return new ProfileProperties(
        name, entries.winners(active), overrides(variables, active), reads);
  }

  /** The variable {@code _PROD_NAME} is the property {@code %prod.name}. */
  private static Map<String, Value> overrides(Map<String, Value> variables, List<String> active) {
    Map<String, Value> plain = new TreeMap<>();
    new TreeMap<>(variables)
        .forEach((name, value) -> plain.put(ProfileProperties.variableName(name), value));
    Map<String, Value> overrides = new HashMap<>(plain);
    for (String profile : active) {
      String prefix = ProfileProperties.variableName("%" + profile + ".");
      plain.forEach((name, value) -> {
        if (name.startsWith(prefix)) {
          overrides.put(name.substring(prefix.length()), value);
        }
      });
    }
    return overrides;
  }

  /** Returns the properties of the profile that the application runs with by default. */
  public ProfileProperties byDefault() {
    return profiles.get(0);
  }
}
