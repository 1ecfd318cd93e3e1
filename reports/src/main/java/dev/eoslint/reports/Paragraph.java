package dev.eoslint.reports;

import java.util.Map;
import java.util.Objects;

/**
 * A part of a message in a console or build log.
 *
 * @param text whole lines, each with its line feed
 * @param standIn what a later message prints instead of the same text
 */
public record Paragraph(String text, String standIn) {

  /** Returns a paragraph that every message prints in full. */
  static Paragraph always(String text) {
    return new Paragraph(text, text);
  }

  /**
   * Returns the text, or the stand-in of the paragraph that had it first.
   *
   * @param printed the stand-ins of the texts that the log holds, to which this one is added
   */
  public String textAfter(Map<String, String> printed) {
    return Objects.requireNonNullElse(printed.putIfAbsent(text, standIn), text);
  }
}
