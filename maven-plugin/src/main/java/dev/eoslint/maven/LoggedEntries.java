package dev.eoslint.maven;

import dev.eoslint.reports.Paragraph;
import dev.eoslint.reports.cache.Transcript;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Lets a build log each finding once, although it can belong to several modules, and each why and
 * code of a fix once.
 *
 * @param seen the entries that the build has logged
 * @param standIns those of the logged paragraphs, for each level, since a log may hide a level
 * @param detailed whether the log also lists what fails no build
 */
record LoggedEntries(
    Set<String> seen, Map<String, Map<String, String>> standIns, boolean detailed) {

  /**
   * Returns the lines of the entries that this log shows and has not had yet, and counts them as
   * logged.
   */
  Transcript takeNew(Transcript entries) {
    Transcript lines = new Transcript();
    boolean isNew = true;
    List<Paragraph> paragraphs = new ArrayList<>();
    String paragraph = "";
    for (Transcript.Part part : entries.parts()) {
      switch (ModuleLog.Level.valueOf(part.channel())) {
        case ENTRY -> isNew = seen.add(part.text());
        case DETAIL_ENTRY -> isNew = detailed && seen.add(part.text());
        case SUMMARY_ENTRY -> isNew = !detailed;
        case PARAGRAPH -> paragraph = part.text();
        case STAND_IN -> paragraphs.add(new Paragraph(paragraph, part.text()));
        default -> {
          if (isNew) {
            lines.add(part.channel(), shortened(part, paragraphs));
          }
          paragraphs.clear();
        }
      }
    }
    return lines;
  }

  /** Returns a message with stand-ins for those of its paragraphs that the log already has. */
  private String shortened(Transcript.Part message, List<Paragraph> paragraphs) {
    Map<String, String> printed =
        standIns.computeIfAbsent(message.channel(), level -> new HashMap<>());
    StringBuilder text = new StringBuilder(message.text());
    int position = 0;
    for (Paragraph paragraph : paragraphs) {
      int start = text.indexOf(paragraph.text(), position);
      String shown = paragraph.textAfter(printed);
      text.replace(start, start + paragraph.text().length(), shown);
      position = start + shown.length();
    }
    return text.toString();
  }
}
