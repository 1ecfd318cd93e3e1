package dev.eoslint.analyzer.model;

import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * What the user states about production because the sources cannot show it.
 *
 * @param instances how many instances of the applications run at once
 * @param activeProfiles the profiles that are active together, later ones winning; empty to check
 *     each profile by itself
 * @param transactionalTopics the topics that other projects write in transactions
 * @param peers where the maps of other repositories are
 * @param configuration the files that applications get in production, later ones winning
 */
public record RuntimeFacts(
    List<Instances> instances,
    List<Profile> activeProfiles,
    List<ExternalTopic> transactionalTopics,
    List<PeerEntry> peers,
    List<Configuration> configuration) {

  /** Nothing is stated. */
  public static final RuntimeFacts NONE =
      new RuntimeFacts(List.of(), List.of(), List.of(), List.of(), List.of());

  public RuntimeFacts {
    instances = List.copyOf(instances);
    activeProfiles = List.copyOf(activeProfiles);
    transactionalTopics = List.copyOf(transactionalTopics);
    peers = List.copyOf(peers);
    configuration = List.copyOf(configuration);
  }

  /** Returns the same facts with other peers. */
  public RuntimeFacts withPeers(List<PeerEntry> others) {
    return new RuntimeFacts(instances, activeProfiles, transactionalTopics, others, configuration);
  }

  /** Returns the same facts with other configuration files. */
  public RuntimeFacts withConfiguration(List<Configuration> others) {
    return new RuntimeFacts(instances, activeProfiles, transactionalTopics, peers, others);
  }

  /** Returns the same facts with each site mapped. */
  public RuntimeFacts mapSites(UnaryOperator<Site> mapping) {
    return new RuntimeFacts(
        instances.stream()
            .map(each -> new Instances(each.folder(), each.count(), mapping.apply(each.site())))
            .toList(),
        activeProfiles.stream()
            .map(each -> new Profile(each.name(), mapping.apply(each.site())))
            .toList(),
        transactionalTopics.stream()
            .map(each -> new ExternalTopic(each.name(), mapping.apply(each.site())))
            .toList(),
        peers.stream()
            .map(each -> new PeerEntry(each.folder(), each.path(), mapping.apply(each.site())))
            .toList(),
        configuration.stream()
            .map(each ->
                new Configuration(
                    each.folder(),
                    each.file(),
                    each.key(),
                    mapping.apply(each.site()),
                    each.location(),
                    each.environment()))
            .toList());
  }

  /**
   * The number of instances of each application in or below a folder, which is empty for the root.
   */
  public record Instances(String folder, int count, Site site) {

    /** Returns whether the module lies in or below the folder. */
    public boolean covers(ApplicationModule module) {
      return isIn(folder, module);
    }
  }

  /** An active profile, and where the settings name it. */
  public record Profile(String name, Site site) {}

  /**
   * An entry under {@code peers}.
   *
   * @param folder what the path is relative to: an absolute folder, or one relative to the root
   * @param path a file, a folder or a pattern
   * @param site where the settings say so
   */
  public record PeerEntry(String folder, String path, Site site) {}

  /**
   * A file that the applications in or below a folder get in production.
   *
   * @param file its path from the root
   * @param key the part of it that they get; empty for all of it
   * @param site where the settings say so, or else the start of the file
   * @param location its absolute path if the invocation names it. It may then lie outside the root
   * @param environment the one that it is for; empty for all
   */
  public record Configuration(
      String folder,
      String file,
      String key,
      Site site,
      Optional<String> location,
      String environment) {
    /** Returns the entry that is written as {@code FILE} or {@code FILE#KEY}. */
    public static Configuration of(String folder, String environment, String written, Site site) {
      String[] parts = written.split("#", 2);
      return new Configuration(
          folder,
          parts[0].replace('\\', '/'),
          parts.length == 2 ? parts[1] : "",
          site,
          Optional.empty(),
          environment);
    }

    /** Returns whether the module lies in or below the folder. */
    public boolean covers(ApplicationModule module) {
      return isIn(folder, module);
    }
  }

  private static boolean isIn(String folder, ApplicationModule module) {
    return folder.isEmpty() || (module.root() + "/").startsWith(folder + "/");
  }
}
