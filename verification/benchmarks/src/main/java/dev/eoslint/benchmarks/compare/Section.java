package dev.eoslint.benchmarks.compare;

/** The kinds of differences, those that matter most first. */
enum Section {
  NO_REPORT("Runs without a report"),
  WEAKER("Errors and warnings lost or lowered"),
  STRONGER("Errors and warnings gained or raised"),
  PLACES("Related places of errors and warnings"),
  EXIT_CODES("Exit codes"),
  VERDICTS("Verdicts"),
  INFOS("Infos"),
  GAPS("Gaps"),
  EVIDENCE("Evidence classes"),
  MOVED("Errors and warnings moved"),
  MINOR("Only reworded, renamed or moved");

  final String title;

  Section(String title) {
    this.title = title;
  }
}
