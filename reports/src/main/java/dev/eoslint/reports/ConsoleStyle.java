package dev.eoslint.reports;

import dev.eoslint.analyzer.model.Api;

/** How findings look on a console. */
@Api
public enum ConsoleStyle {
  /** For people at a terminal: several lines with an excerpt of the source, in colours. */
  COLORED_FRAMES,
  /** The same without colours. */
  FRAMES,
  /** For pipes and editors: one line per finding. */
  PLAIN
}
