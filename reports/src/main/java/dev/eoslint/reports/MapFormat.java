package dev.eoslint.reports;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** The formats of the map of guarantees. Later releases may add more. */
public enum MapFormat {
  /** A compact table. */
  TEXT("eoslint-map.txt"),
  /** All verdicts with their grounds, as {@code eoslint-map-1.schema.json} describes them. */
  JSON("eoslint-map.json"),
  /** Tables and Mermaid diagrams without line numbers, to be committed. */
  MARKDOWN("eoslint-map.md"),
  /** One self-contained page, which also shows the findings. */
  HTML("eoslint-map.html");

  private final String fileName;

  MapFormat(String fileName) {
    this.fileName = fileName;
  }

  /** Returns the name that users write, such as {@code markdown}. */
  public String word() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** Returns the names of all formats. */
  public static List<String> words() {
    return Arrays.stream(values()).map(MapFormat::word).toList();
  }

  /** Returns the format that {@code word} names, in any letter case. */
  public static Optional<MapFormat> of(String word) {
    return Arrays.stream(values()).filter(each -> each.word().equalsIgnoreCase(word)).findFirst();
  }

  /** Returns the default file name, which no other format shares. */
  public String fileName() {
    return fileName;
  }

  /** Returns a writer of this format. */
  public Report report(ReportOptions options) {
    return switch (this) {
      case TEXT -> new MapTextReport(options.workingFolder(), options.listGaps());
      case JSON -> new MapJsonReport(options.toolVersion());
      case MARKDOWN -> new MapMarkdownReport();
      case HTML ->
          new MapHtmlReport(options.toolVersion(), MapHtmlReport.View.MAP, options.commands());
    };
  }
}
