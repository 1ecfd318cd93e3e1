package dev.eoslint.benchmarks.company;

import java.util.Locale;

/** A change in the company of a service, which must not weaken its results. */
enum Company {
  /** The other services of the repository are put back. */
  AMONG_OTHERS,
  /** Only the folder of the service is selected, in the whole repository. */
  SELECTED,
  /** The other services are removed. */
  ALONE,
  /** Two copies of the service without transactions are added, which sort before and after it. */
  WITH_NEIGHBORS,
  /** The same, and only the folder of the service is selected. */
  SELECTED_WITH_NEIGHBORS,
  /** Its class path is given. */
  WITH_CLASS_PATH;

  String word() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
