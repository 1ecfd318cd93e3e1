package dev.eoslint.analyzer.lint;

import dev.eoslint.analyzer.model.CoverageGap;
import java.util.List;

/**
 * What a run understood, and what it did not check.
 *
 * @param producers the producers found
 * @param consumers the consumers found
 * @param streamsApplications the Kafka Streams applications found
 * @param pipelines the poll loops and listener methods found
 * @param partlyKnownClients how many of the producers, consumers and Streams applications have
 *     settings that the sources do not fully determine
 * @param gaps what was not checked, in natural order
 */
public record Coverage(
    int producers,
    int consumers,
    int streamsApplications,
    int pipelines,
    int partlyKnownClients,
    List<CoverageGap> gaps) {

  /** No clients and no gaps. */
  public static final Coverage EMPTY = new Coverage(0, 0, 0, 0, 0, List.of());

  public Coverage {
    gaps = gaps.stream().distinct().sorted().toList();
  }

  /** Returns the same counts with other gaps. */
  public Coverage withGaps(List<CoverageGap> others) {
    return new Coverage(
        producers, consumers, streamsApplications, pipelines, partlyKnownClients, others);
  }

  /** Returns whether Kafka is used from an unsupported language or framework. */
  public boolean hasUnsupportedCode() {
    return gaps.stream()
        .map(CoverageGap::kind)
        .anyMatch(
            kind ->
                kind == CoverageGap.Kind.UNSUPPORTED_FRAMEWORK
                    || kind == CoverageGap.Kind.UNSUPPORTED_LANGUAGE);
  }
}
