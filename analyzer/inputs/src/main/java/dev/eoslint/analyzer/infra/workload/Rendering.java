package dev.eoslint.analyzer.infra.workload;

import java.util.List;
import java.util.Set;

/**
 * What gives a workload one of its forms.
 *
 * @param source the overlay or values file, or else the manifest
 * @param bases the files that it builds on
 * @param unrendered the instructions that were left out, and that may change any setting
 * @param namespace that of a plain manifest, which may name its stage; else empty
 */
public record Rendering(
    String source, Set<String> bases, List<Unrendered> unrendered, String namespace) {

  /** Copies the collections. */
  public Rendering {
    bases = Set.copyOf(bases);
    unrendered = List.copyOf(unrendered);
  }

  /** Creates that of an overlay or values file. */
  public Rendering(String source, Set<String> bases, List<Unrendered> unrendered) {
    this(source, bases, unrendered, "");
  }

  /** Creates that of a file which stands as it is written. */
  public Rendering(String source) {
    this(source, Set.of(), List.of());
  }
}
