package dev.eoslint.analyzer.infra.workload;

import dev.eoslint.analyzer.config.ConfigFile;

/**
 * A configuration file that a container gets from a volume.
 *
 * @param source the manifest or values file that gives it this content
 */
public record MountedFile(String name, String source, ConfigFile content) {}
