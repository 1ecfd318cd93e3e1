package dev.eoslint.analyzer.source;

import java.io.Serializable;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What decides a module's filtered resources besides the files of the tree. Unlike Maven's
 * effective values, it also holds for another revision of those files.
 *
 * @param user the properties of {@code -D}
 * @param system those of Maven's JVM, and the environment as {@code env.NAME}
 * @param settings those of the active profiles of {@code settings.xml}
 * @param parents the POMs of the parents outside the reactor as XML, by artifact id
 * @param checkout the root that Maven builds in, if the tree is a copy of another revision
 */
public record MavenInvocation(
    BuildProperties user,
    BuildProperties system,
    BuildProperties settings,
    Profiles profiles,
    Map<String, String> parents,
    Optional<Path> checkout)
    implements Serializable {

  /** Creates an immutable description. */
  public MavenInvocation {
    parents = Map.copyOf(parents);
  }

  /** Returns this invocation for a copy of the tree at {@code root}. */
  public MavenInvocation forCopyOf(Path root) {
    return new MavenInvocation(user, system, settings, profiles, parents, Optional.of(root));
  }

  /**
   * The ids of the profiles that do not follow their default.
   *
   * @param requested named by {@code -P} or the settings
   * @param refused named by {@code -P!}
   * @param triggered those whose condition holds, by the artifact id of their POM
   */
  public record Profiles(
      List<String> requested, List<String> refused, Map<String, List<String>> triggered)
      implements Serializable {

    /** Creates an immutable selection. */
    public Profiles {
      requested = List.copyOf(requested);
      refused = List.copyOf(refused);
      triggered = Map.copyOf(triggered);
    }
  }
}
