package dev.eoslint.analyzer.config.spring;

import dev.eoslint.analyzer.config.AttachedFile;
import dev.eoslint.analyzer.config.ConfigDocument;
import dev.eoslint.analyzer.config.ConfigEntry;
import dev.eoslint.analyzer.config.ConfigFile;
import dev.eoslint.analyzer.config.VariableReads;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.Value;
import dev.eoslint.analyzer.source.Deferred;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * The configuration files of one Spring Boot application and how they override each other.
 *
 * <p>From the lowest to the highest precedence: {@code bootstrap} files before {@code application}
 * files; packaged files before files outside the resources, and those before attached ones; files
 * without a profile before files of a profile; a folder before its {@code config} folder; YAML
 * before properties; earlier documents before later ones; a document before the files that it
 * imports. See <a
 * href="https://docs.spring.io/spring-boot/reference/features/external-config.html">Externalized
 * Configuration</a> in the reference of Spring Boot.
 */
public final class SpringEnvironment {

  /** The variable by which Boot detects that it runs in a pod. */
  public static final String KUBERNETES_VARIABLE = "KUBERNETES_SERVICE_HOST";

  private static final String INCLUDE = "spring.profiles.include";

  private final List<RankedLayer> layers;
  private final Map<Optional<String>, SpringProperties> views = new ConcurrentHashMap<>();
  private final Deferred<List<String>> profiles = new Deferred<>(this::findProfiles);
  private final List<ConfigDocument> defaults;
  private final ConfigImports imports;
  private final Map<String, List<String>> groups;
  private final boolean complete;
  private final EnvironmentVariables variables;
  private final NamedProfiles fixedProfiles;
  private final AddedProfiles added;
  private final boolean launched;

  private SpringEnvironment(
      List<RankedLayer> layers,
      List<ConfigDocument> defaults,
      ConfigImports imports,
      boolean complete,
      EnvironmentVariables variables,
      NamedProfiles fixedProfiles,
      AddedProfiles added,
      boolean launched) {
    this.added = added;
    this.launched = launched;
    this.layers = layers;
    this.defaults = defaults;
    this.imports = imports;
    this.groups = groups(layers);
    this.complete = complete;
    this.variables = variables;
    this.fixedProfiles = fixedProfiles;
  }

  /**
   * Returns whether Spring Boot reads a file of an application by itself, told by its path: {@code
   * application} and {@code bootstrap} files in a resources folder, in its {@code config} folder,
   * or outside the resources.
   *
   * @param path path relative to the root of the tree, with forward slashes
   */
  public static boolean reads(String path) {
    return SpringFile.of(path).isPresent();
  }

  /**
   * Returns the environment of an application that gets environment variables.
   *
   * @param files what was read of the configuration files of the application. Files that Spring
   *     Boot does not read by itself count where {@code spring.config.import} names them
   * @param variables what overrides the files: environment variables by their names, properties of
   *     the command line by names with dots
   */
  public static SpringEnvironment of(List<ConfigFile> files, Map<String, Value> variables) {
    return of(files, List.of(), variables, new VariableReads());
  }

  /**
   * Returns the same with the files that a deployment attaches, later ones winning.
   *
   * @param reads is told which variables are looked for
   */
  public static SpringEnvironment of(
      List<ConfigFile> files,
      List<AttachedFile> attached,
      Map<String, Value> variables,
      VariableReads reads) {
    EnvironmentVariables environment = new EnvironmentVariables(variables, reads);
    ConfigLocations locations = new ConfigLocations(files, attached, environment);
    ConfigImports imports = locations.imports();
    boolean complete =
        locations.complete()
            && locations.layers().stream()
                .allMatch(layer -> isClosed(layer.layer().document(), imports));
    return new SpringEnvironment(
        locations.layers(),
        List.of(),
        imports,
        complete && environment.complete(),
        environment,
        NamedProfiles.UNKNOWN,
        AddedProfiles.NONE,
        false);
  }

  /**
   * Returns the names of the views beside the one without a profile, sorted: profiles that a file
   * or a document asks for, and conditions of documents that hold in no view of a single profile,
   * as they are written ({@code prod & eu}).
   */
  public List<String> profiles() {
    return profiles.get();
  }

  private List<String> findProfiles() {
    if (fixedProfiles.areKnown()) {
      return List.of();
    }
    Set<String> names = new TreeSet<>();
    layers.forEach(layer -> names.addAll(layer.layer().profileNames()));
    names.addAll(groups.keySet());
    if (names.remove("default")) {
      // Even a profile without settings matters then, since it ends the default one.
      names.addAll(added.possible());
    }
    added.certain().forEach(names::remove);
    List<String> found = new ArrayList<>(names);
    for (RankedLayer layer : layers) {
      boolean reached =
          Stream.concat(Stream.of(Optional.<String>empty()), found.stream().map(Optional::of))
              .anyMatch(profile -> layer.layer().holds(active(profile)));
      if (!reached) {
        layer
            .layer()
            .label()
            .filter(label -> !label.equals("default") || activatesDefault())
            .ifPresent(found::add);
      }
    }
    return List.copyOf(found);
  }

  /**
   * Returns whether a file activates the profile {@code default}, which any other one ends
   * otherwise.
   */
  private boolean activatesDefault() {
    return layers.stream()
        .flatMap(each -> Layer.texts(each.layer().document(), ProfileActivation.PROPERTY).stream())
        .anyMatch(name -> name.contains("default"));
  }

  /**
   * Returns the properties that hold in a view.
   *
   * @param profile a name out of {@link #profiles()}, or any profiles separated by commas, later
   *     ones winning; empty for the view in which nobody activates a profile and {@code
   *     spring.profiles.active} of the files is not looked at
   */
  public SpringProperties properties(Optional<String> profile) {
    return views.computeIfAbsent(profile, this::view);
  }

  private SpringProperties view(Optional<String> profile) {
    ActiveProfiles active = active(profile);
    SpringProperties certain = merged(profile, List.of(active), layersOf(active, active));
    if (!fixedProfiles.areKnown() || !added.areOpen()) {
      return certain;
    }
    List<String> names =
        new ArrayList<>(
            added.possibleAmong(
                layers.stream().flatMap(each -> each.layer().profileNames().stream())));
    names.removeAll(active.names());
    names.addAll(active.names());
    ActiveProfiles widest =
        ActiveProfiles.of(withIncluded(names, active.cloudPlatform()), active.cloudPlatform());
    return merged(
        profile,
        List.of(active, widest),
        layersOf(active, widest).stream()
            .map(layer -> layer.holds(active) ? layer : layer.perhapsOver(certain))
            .toList());
  }

  /** Returns the layers that hold with either set of profiles, from the lowest precedence on. */
  private List<Layer> layersOf(ActiveProfiles active, ActiveProfiles widest) {
    List<Layer> ordered = new ArrayList<>();
    defaults.forEach(document ->
        ordered.add(new Layer(document, Optional.empty(), Optional.empty(), Optional.empty())));
    layers.stream()
        .filter(layer -> layer.layer().holds(active) || layer.layer().holds(widest))
        .sorted(RankedLayer.order(widest))
        .forEach(layer -> ordered.addAll(imports.withImported(layer.layer(), widest)));
    return ordered;
  }

  private SpringProperties merged(
      Optional<String> profile, List<ActiveProfiles> active, List<Layer> ordered) {
    List<String> files = layers.stream().map(each -> each.layer().document().path()).toList();
    return SpringProperties.merge(profile, active, ordered, variables, files);
  }

  /** Returns whether a profile expression holds, if the active profiles are known. */
  public Optional<Boolean> activates(String expression) {
    return !fixedProfiles.areKnown() || added.areOpen()
        ? Optional.empty()
        : Optional.of(ProfileExpression.parse(expression).holds(active(Optional.empty()).names()));
  }

  /** Returns the profiles that environment variables or the command line activate. */
  public List<String> deployedProfiles() {
    return listedBy(ProfileActivation.PROPERTY);
  }

  private List<String> listedBy(String variable) {
    return variables.textOf(variable).map(SpringNames::itemsOf).orElse(List.of());
  }

  /** Returns the view without a profile, then the view of each of {@link #profiles()}. */
  public List<SpringProperties> views() {
    return Stream.concat(Stream.of(Optional.<String>empty()), profiles().stream().map(Optional::of))
        .map(this::properties)
        .toList();
  }

  /**
   * Returns the value of a text with placeholders whatever the profile: one of several values if it
   * differs between the views.
   *
   * @param text the text, with <code>${...}</code> and <code>#{...}</code>
   * @param site where it stands
   */
  public Value resolve(String text, Site site) {
    return Value.oneOf(views().stream().map(view -> view.resolve(text, site)).toList());
  }

  /**
   * Returns whether the files hold all that files can: none is broken, none imports a file that is
   * not at hand, and no configuration server adds properties. Otherwise an absent key proves
   * nothing.
   */
  public boolean complete() {
    return complete;
  }

  /** Returns this environment as one to which unknown sources add properties. */
  public SpringEnvironment incomplete() {
    return new SpringEnvironment(
        layers, defaults, imports, false, variables, fixedProfiles, added, launched);
  }

  /**
   * Returns this environment with one unnamed view, in which {@code profiles} are active. If they
   * are not known, each profile keeps its own view.
   */
  public SpringEnvironment withActiveProfiles(NamedProfiles profiles) {
    return new SpringEnvironment(
        layers, defaults, imports, complete, variables, profiles, added, launched);
  }

  /** Returns a copy in which the profiles that the application's code adds are active too. */
  public SpringEnvironment with(AddedProfiles ofCode) {
    return new SpringEnvironment(
        layers, defaults, imports, complete, variables, fixedProfiles, ofCode, launched);
  }

  /** Returns this environment with documents that all its files override, later ones winning. */
  public SpringEnvironment withDefaults(List<ConfigDocument> documents) {
    List<ConfigDocument> others =
        documents.stream()
            .filter(document ->
                layers.stream()
                    .noneMatch(layer ->
                        layer.file().profile().isEmpty()
                            && layer.layer().document().path().equals(document.path())))
            .toList();
    return new SpringEnvironment(
        layers, others, imports, complete, variables, fixedProfiles, added, launched);
  }

  /** Returns this environment as that of code which starts Spring Boot itself. */
  public SpringEnvironment asLaunched() {
    return new SpringEnvironment(
        layers, defaults, imports, complete, variables, fixedProfiles, added, true);
  }

  /**
   * Returns whether the code starts Spring Boot itself, and so is no library of another service.
   */
  public boolean isLaunched() {
    return launched;
  }

  private static boolean isClosed(ConfigDocument document, ConfigImports imports) {
    return imports.allAtHand(document) && RemoteSources.configuredIn(document).findAny().isEmpty();
  }

  private ActiveProfiles active(Optional<String> profile) {
    List<String> requested = new ArrayList<>(listedBy(INCLUDE));
    requested.addAll(added.certain());
    requested.addAll(fixedProfiles.active());
    Optional<String> detected = variables.ofProperty(KUBERNETES_VARIABLE).map(any -> "kubernetes");
    Optional<String> cloudPlatform = detected;
    Optional<Layer> named =
        layers.stream()
            .map(RankedLayer::layer)
            .filter(layer -> profile.isPresent() && layer.label().equals(profile))
            .findFirst();
    if (named.isPresent()) {
      requested.addAll(named.get().profileNames());
      cloudPlatform = named.get().cloudPlatform().or(() -> detected);
    } else if (profile.isPresent()) {
      requested.addAll(SpringNames.itemsOf(profile.get()));
    }
    if (requested.isEmpty() && !alwaysIncludesProfile()) {
      requested.addAll(fixedProfiles.defaults());
    }
    return ActiveProfiles.of(withIncluded(requested, cloudPlatform), cloudPlatform);
  }

  /** Returns whether a file includes a profile for certain. A placeholder may stand for none. */
  private boolean alwaysIncludesProfile() {
    return layers.stream()
        .map(RankedLayer::layer)
        .filter(layer -> layer.label().isEmpty())
        .flatMap(layer -> Layer.texts(layer.document(), INCLUDE).stream())
        .anyMatch(name -> !name.contains("${"));
  }

  /** Returns the profiles in order: the code's, included ones, requested ones with groups. */
  private List<String> withIncluded(List<String> requested, Optional<String> cloudPlatform) {
    List<String> expanded = expanded(requested);
    int before;
    do {
      before = expanded.size();
      ActiveProfiles active = ActiveProfiles.of(expanded, cloudPlatform);
      Set<String> names = new LinkedHashSet<>(added.certain());
      layers.stream()
          .map(RankedLayer::layer)
          .filter(layer -> layer.holds(active))
          .forEach(layer -> names.addAll(Layer.texts(layer.document(), INCLUDE)));
      names.addAll(expanded);
      expanded = expanded(List.copyOf(names));
    } while (expanded.size() > before);
    return expanded;
  }

  private List<String> expanded(List<String> names) {
    Deque<String> open = new ArrayDeque<>(names);
    Set<String> expanded = new LinkedHashSet<>();
    while (!open.isEmpty()) {
      String name = open.pop();
      if (expanded.add(name)) {
        List<String> members = groups.getOrDefault(name, List.of());
        for (int index = members.size() - 1; index >= 0; index--) {
          open.push(members.get(index));
        }
      }
    }
    return List.copyOf(expanded);
  }

  private static Map<String, List<String>> groups(List<RankedLayer> layers) {
    Map<String, List<String>> groups = new LinkedHashMap<>();
    for (RankedLayer layer : layers) {
      ConfigDocument document = layer.layer().document();
      for (ConfigEntry entry : document.entries()) {
        SpringNames.remainder("spring.profiles.group", entry.key())
            .map(name -> name.replaceAll("\\[\\d+]$", ""))
            .ifPresent(
                name -> groups.put(name, Layer.texts(document, "spring.profiles.group." + name)));
      }
    }
    return groups;
  }

  /** Returns the first place that sets anything under {@code prefix}, in any profile. */
  public Optional<Site> firstSiteUnder(String prefix) {
    return views().stream()
        .flatMap(view -> view.under(prefix).stream())
        .map(SpringProperty::site)
        .min(Comparator.naturalOrder());
  }
}
