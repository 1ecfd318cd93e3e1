package dev.eoslint.analyzer.project.maven;

import java.util.Optional;

/**
 * What a Maven build file refers to.
 *
 * @param groupId group id as written
 * @param artifactId artifact id as written
 * @param version version as written; empty when it is managed elsewhere
 */
public record MavenArtifact(String groupId, String artifactId, Optional<String> version) {}
