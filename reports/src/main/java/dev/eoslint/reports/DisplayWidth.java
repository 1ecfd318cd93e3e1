package dev.eoslint.reports;

import org.jline.utils.WCWidth;

/** How many cells of a terminal characters take. */
final class DisplayWidth {

  private DisplayWidth() {}

  /** Returns the cells of a text; a tab counts as one. */
  static int of(String text) {
    return text.codePoints().map(DisplayWidth::of).sum();
  }

  /** Returns the cells of a character. A control character is shown as one. */
  static int of(int character) {
    return Character.isISOControl(character) ? 1 : WCWidth.wcwidth(character);
  }
}
