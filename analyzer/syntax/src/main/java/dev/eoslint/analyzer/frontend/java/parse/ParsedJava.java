package dev.eoslint.analyzer.frontend.java.parse;

import dev.eoslint.analyzer.ir.JavaFile;
import dev.eoslint.analyzer.source.Notice;
import java.util.List;

/**
 * A file after parsing.
 *
 * @param file what was understood; without types when nothing was
 * @param notices what was not, in the order of the file
 */
public record ParsedJava(JavaFile file, List<Notice> notices) {

  /** Copies the notices. */
  public ParsedJava {
    notices = List.copyOf(notices);
  }
}
