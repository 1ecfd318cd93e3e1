package dev.eoslint.benchmarks.plant;

import java.util.List;

/** A place for a mistake, and the edits that plant it. The first edit holds the mistake. */
record Site(Kind kind, Source source, List<Edit> edits) {
  Site(Kind kind, Source source, Edit... edits) {
    this(kind, source, List.of(edits));
  }

  Plant plant(String repository) {
    String before = source.text().substring(0, edits.get(0).start());
    int line = 1 + (int) before.chars().filter(each -> each == '\n').count();
    return new Plant(
        repository, kind, source.file(), line, before.length() - before.lastIndexOf('\n'));
  }
}
