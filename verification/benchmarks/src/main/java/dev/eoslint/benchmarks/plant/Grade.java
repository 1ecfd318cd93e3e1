package dev.eoslint.benchmarks.plant;

import java.util.Locale;

/** What became of a plant. */
enum Grade {
  FAILS,
  NAMED,
  SILENT,
  EXCLUDED;

  String word() {
    return name().toLowerCase(Locale.ROOT);
  }
}
