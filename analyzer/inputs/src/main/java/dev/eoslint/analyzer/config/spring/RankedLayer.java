package dev.eoslint.analyzer.config.spring;

import java.util.Comparator;

/**
 * A layer and what decides its precedence.
 *
 * @param location the rank of the place that it is loaded from. A later place overrides even the
 *     profiles of an earlier one
 * @param sequence its order among the files that are served or named in that place
 */
record RankedLayer(SpringFile file, Layer layer, int location, int sequence) {

  static Comparator<RankedLayer> order(ActiveProfiles active) {
    return Comparator.<RankedLayer>comparingInt(layer -> layer.file.bootstrap() ? 0 : 1)
        .thenComparingInt(RankedLayer::location)
        .thenComparingInt(layer -> active.rank(layer.file.profile()))
        .thenComparingInt(RankedLayer::sequence)
        .thenComparingInt(layer -> layer.file.folderRank())
        .thenComparingInt(layer -> layer.file.extensionRank())
        .thenComparing(layer -> layer.layer.document().path())
        .thenComparingInt(layer -> layer.layer.document().index());
  }
}
