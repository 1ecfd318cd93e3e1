package dev.eoslint.reports;

import dev.eoslint.analyzer.model.guarantee.Guarantee;

/** Verdicts in running text and on badges, where no column title says that they are verdicts. */
final class VerdictWords {
  /** What the asterisk of {@link #label} means. */
  static final String DROP_NOTE =
      "* Unless a record is dropped, which the framework is set up to do after some failures.";

  private VerdictWords() {}

  /** Returns the word for a verdict, with an asterisk if records can be dropped all the same. */
  static String label(Guarantee verdict, boolean dropsRecords) {
    return verdict.label() + (dropsRecords ? "*" : "");
  }

  /** A bare "none" or "unknown" beside a name reads as "nobody" or "an unknown one". */
  static String name(Guarantee verdict) {
    return switch (verdict) {
      case NONE -> "no guarantee";
      case UNKNOWN -> "guarantee unknown";
      default -> verdict.label();
    };
  }

  static String meaning(Guarantee verdict) {
    return switch (verdict) {
      case EXACTLY_ONCE ->
          "Consumers with read_committed see each result once. This holds only inside Kafka.";
      case EFFECTIVELY_ONCE -> "A record can be processed twice, but takes effect only once.";
      case AT_LEAST_ONCE -> "A record is not lost, but can take effect twice.";
      case AT_MOST_ONCE -> "A record can be lost, but does not take effect twice.";
      case NONE -> "A record can be lost, and duplicates are not ruled out.";
      case UNKNOWN -> "eoslint could not check enough to tell.";
    };
  }
}
