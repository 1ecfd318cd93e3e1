package dev.eoslint.analyzer.config;

import java.util.stream.Stream;

/**
 * A file that an application gets in one environment, besides those that it is packaged with.
 *
 * @param name what the application finds it under, such as {@code application.yml}
 * @param folder where it is mounted, with a final slash; empty if it is not, or if that is not
 *     known
 * @param content its entries, at the places where the repository has them
 */
public record AttachedFile(String name, String folder, Loading loading, ConfigFile content) {

  /** When Spring Boot loads a file, and what it overrides. */
  public enum Loading {
    /** If a location or an import names it. */
    IF_NAMED,
    /** As an import of the packaged file: a packaged profile overrides what it has without one. */
    IMPORTED,
    /** From a folder that Boot searches by itself, over the packaged files. */
    BY_DEFAULT,
    /** Like {@link #BY_DEFAULT}, if the image works in the folder that the mount suggests. */
    PRESUMED,

    /** Over all other files. */
    ALWAYS
  }

  /** Returns whether Boot gets it without a mount: from a server, or because the user says so. */
  public boolean isFetched() {
    return loading == Loading.IMPORTED || loading == Loading.ALWAYS;
  }

  /** Returns the files of the repository that hold its entries. */
  public Stream<String> sources() {
    return content.entries().map(entry -> entry.site().file()).distinct();
  }
}
