package dev.eoslint.benchmarks.plant;

import dev.eoslint.benchmarks.report.Checkout;
import dev.eoslint.benchmarks.rounds.Row;

/**
 * A planted mistake.
 *
 * @param column where its text starts, from 1
 */
record Plant(String repository, Kind kind, String file, int line, int column) {
  static final String HEADER = "repo\tkind\tfile\tline\tcolumn";

  static Plant of(Row row) {
    return new Plant(
        row.text("repo"),
        Kind.of(row.text("kind")),
        row.text("file"),
        row.number("line"),
        row.number("column"));
  }

  /**
   * Returns the folder above the file's {@code src}, or else the file's own, with a final slash.
   */
  static String moduleOf(String file) {
    String path = "/" + file;
    int sources = path.lastIndexOf("/src/");
    return path.substring(0, (sources < 0 ? path.lastIndexOf('/') : sources) + 1);
  }

  String module() {
    return moduleOf(file);
  }

  boolean isInCode() {
    return file.endsWith(".java");
  }

  boolean isListedBy(Row row) {
    return row.text("repo").equals(repository)
        && row.text("kind").equals(kind.word())
        && row.text("file").equals(file)
        && row.number("line") == line;
  }

  String row() {
    return repository + "\t" + kind.word() + "\t" + file + "\t" + line + "\t" + column;
  }

  String where() {
    return Checkout.folderOf(repository) + "/" + file + ":" + line;
  }
}
