package dev.eoslint.analyzer.infra.kustomize;

import dev.eoslint.analyzer.config.ConfigEntry;
import dev.eoslint.analyzer.infra.kubernetes.KubernetesReader;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * A manifest on its way through the overlays. It keeps the name that it was written with, so that
 * references to it need no change.
 */
final class Resource {
  static final String NAME = "metadata.name";

  private final Node manifest;

  /** An overlay can use the name from before or after the prefixes and suffixes of its bases. */
  private final List<String> names = new ArrayList<>();

  Resource(Node manifest) {
    this.manifest = manifest;
    names.add(manifest.text(NAME));
  }

  Node manifest() {
    return manifest;
  }

  boolean is(String kind, String name) {
    return manifest.text("kind").equals(kind) && isCalled(name);
  }

  boolean isCalled(String name) {
    return names.contains(name);
  }

  void rename(String prefix, String suffix) {
    names.add(prefix + names.get(names.size() - 1) + suffix);
    manifest
        .entry(NAME)
        .ifPresent(name ->
            manifest.put(
                name.withKey(KubernetesReader.AFFIXES)
                    .withValue(prefix + manifest.text(KubernetesReader.AFFIXES) + suffix)));
  }

  /** Returns whether the {@code target} of a patch means this resource. */
  boolean isSelectedBy(Node target) {
    return matches(target.text("kind"), manifest.text("kind"))
        && names.stream().anyMatch(name -> matches(target.text("name"), name))
        && has("metadata.labels.", target.text("labelSelector"))
        && has("metadata.annotations.", target.text("annotationSelector"));
  }

  /** Returns whether {@link #isSelectedBy} understands the patterns and selectors of a target. */
  static boolean understands(Node target) {
    return Stream.of("kind", "name")
            .flatMap(key -> alternativesOf(target.text(key)))
            .allMatch(each -> each.replaceFirst("\\.[*+]", "").matches("[\\w.-]*"))
        && Stream.of("labelSelector", "annotationSelector")
            .map(target::text)
            .allMatch(each -> each.replace("!=", "=").matches("[^(!]*"));
  }

  private static Stream<String> alternativesOf(String pattern) {
    return Stream.of(pattern.replaceAll("^[\\^(]+|[)$]+$", "").split("\\|"));
  }

  /** Of regular expressions, only alternatives and one {@code .*} in each are understood. */
  private static boolean matches(String pattern, String text) {
    return pattern.isEmpty()
        || alternativesOf(pattern)
            .map(alternative -> alternative.split("\\.[*+]", 2))
            .anyMatch(ends ->
                ends.length == 1
                    ? text.equals(ends[0])
                    : text.startsWith(ends[0]) && text.endsWith(ends[1]));
  }

  private boolean has(String mapping, String selector) {
    return selector.isEmpty()
        || Stream.of(selector.split(","))
            .allMatch(requirement -> {
              String[] pair = requirement.split("[!=]?=", 2);
              String actual = manifest.text(mapping + pair[0].strip());
              return pair.length == 1
                  ? !actual.isEmpty()
                  : actual.equals(pair[1].strip()) != requirement.contains("!=");
            });
  }

  /** Applies a strategic merge patch, which renames nothing. */
  void merge(Node patch) {
    List<ConfigEntry> identity =
        Stream.of("kind", NAME).flatMap(key -> manifest.entry(key).stream()).toList();
    manifest.merge(new Node(patch.entries()));
    identity.forEach(manifest::put);
  }
}
