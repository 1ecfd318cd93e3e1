package dev.eoslint.maven;

import dev.eoslint.reports.cache.Transcript;
import java.util.Set;

/**
 * Lets a build log each finding once, although it can belong to several modules.
 *
 * @param seen the entries that the build has logged
 */
record LoggedEntries(Set<String> seen) {

  /** Returns the lines of the entries that were not logged before, and counts them as logged. */
  Transcript takeNew(Transcript entries) {
    Transcript lines = new Transcript();
    boolean isNew = true;
    for (Transcript.Part part : entries.parts()) {
      if (ModuleLog.beginsEntry(part)) {
        isNew = seen.add(part.text());
      } else if (isNew) {
        lines.add(part.channel(), part.text());
      }
    }
    return lines;
  }
}
