package dev.eoslint.analyzer.model;

import java.util.List;
import java.util.function.UnaryOperator;

/**
 * What the user states about production because the sources cannot show it.
 *
 * @param instances how many instances of the applications run at once
 * @param activeProfiles the profiles that are active together, later ones winning; empty to check
 *     each profile by itself
 * @param transactionalTopics the topics that other projects write in transactions
 */
public record RuntimeFacts(
    List<Instances> instances,
    List<Profile> activeProfiles,
    List<ExternalTopic> transactionalTopics) {

  /** Nothing is stated. */
  public static final RuntimeFacts NONE = new RuntimeFacts(List.of(), List.of(), List.of());

  public RuntimeFacts {
    instances = List.copyOf(instances);
    activeProfiles = List.copyOf(activeProfiles);
    transactionalTopics = List.copyOf(transactionalTopics);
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
            .toList());
  }

  /**
   * The number of instances of each application in or below a folder, which is empty for the root.
   */
  public record Instances(String folder, int count, Site site) {

    /** Returns whether the module lies in or below the folder. */
    public boolean covers(ApplicationModule module) {
      return folder.isEmpty() || (module.root() + "/").startsWith(folder + "/");
    }
  }

  /** An active profile, and where the settings name it. */
  public record Profile(String name, Site site) {}
}
