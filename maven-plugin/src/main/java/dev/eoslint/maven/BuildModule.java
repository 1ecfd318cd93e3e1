package dev.eoslint.maven;

import java.io.Serializable;
import java.nio.file.Path;

/**
 * A project of the build.
 *
 * @param id what Maven calls it: group, artifact, packaging and version
 * @param folder absolute folder that its files lie in
 * @param role what it does about its findings
 * @param kind what it is to this build
 * @param awaitsKotlin whether it has Kotlin code that this build has not compiled so far
 */
record BuildModule(String id, Path folder, Role role, Kind kind, boolean awaitsKotlin)
    implements Serializable {

  /** What a module is to the build. */
  enum Kind {
    /** It is built for its own sake. */
    REQUESTED,
    /** It is built only because another module needs it, as with {@code --also-make}. */
    PREREQUISITE,
    /** It lists other modules, and the files in its folder serve those. */
    AGGREGATOR
  }

  /** What a module does about its findings. */
  enum Role {
    /** It runs the goal and reports them. */
    REPORTS,
    /** It does not know the goal and leaves them to others. */
    LEAVES_TO_OTHERS,
    /** It is not part of this build, or skips the goal. */
    KEEPS_SILENT
  }

  /** Returns whether {@code path} lies in the folder of the module. */
  boolean contains(Path path) {
    return path.startsWith(folder);
  }
}
