package dev.eoslint.analyzer.infra.workload;

import dev.eoslint.analyzer.config.ConfigFile;

/**
 * A configuration file that a container gets from a ConfigMap or a Secret.
 *
 * @param folder where the container finds it, with a final slash, or the name of a ConfigMap that
 *     is not mounted; empty if it is not known
 */
public record MountedFile(String name, String folder, Access access, ConfigFile content) {

  /** How it gets there. */
  public enum Access {
    /** With its volume, which hides what the image has in that folder. */
    VOLUME,
    /** By itself, among the files of the image. */
    SUBPATH,
    /** Only if the application asks the cluster for it. */
    API
  }
}
