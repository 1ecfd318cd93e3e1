package dev.eoslint.cli;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.apache.commons.cli.Option;

/** How findings are laid out as text. */
enum Layout {
  /** As {@link #TERMINAL} at a terminal or with forced colors, and as {@link #LINE} elsewhere. */
  AUTO,
  /** Short lines with the source, also in a pipe. */
  TERMINAL,
  /**
   * For a CI job or a Git hook: what fails the run as in {@link #TERMINAL}, and a short summary.
   */
  LOG,
  /** One line per finding, also at a terminal. */
  LINE;

  static final Option OPTION =
      Usage.option(
          "layout",
          "NAME",
          "terminal (short lines with the source), log (only what fails, and a summary of up to three"
              + " lines), line (one line per finding) or auto (line in a pipe). Default:"
              + " EOSLINT_LAYOUT, or else auto.");

  /**
   * Returns the layout that the user asks for. The last option wins, so that the {@code args} of a
   * pre-commit hook can override the hook's own.
   *
   * @throws UsageException when the option or the variable names no layout
   */
  static Layout chosen(Arguments arguments, Surroundings surroundings) throws UsageException {
    Layout layout = AUTO;
    for (String word : arguments.values(OPTION)) {
      layout = read("--layout", word);
    }
    Variable variable = Variable.EOSLINT_LAYOUT;
    return arguments.has(OPTION) || !surroundings.has(variable)
        ? layout
        : read(variable.name(), surroundings.value(variable));
  }

  /** Returns whether it has short lines with the source, wherever they go. */
  boolean hasFrames() {
    return this == TERMINAL || this == LOG;
  }

  private static Layout read(String source, String word) throws UsageException {
    List<String> words = Arrays.stream(values()).map(Layout::word).toList();
    return Word.read(source, word, words, Layout::of);
  }

  private static Optional<Layout> of(String word) {
    return Arrays.stream(values()).filter(each -> each.word().equalsIgnoreCase(word)).findFirst();
  }

  private String word() {
    return name().toLowerCase(Locale.ROOT);
  }
}
