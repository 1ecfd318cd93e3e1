package dev.eoslint.analyzer.project.gradle;

import java.util.List;
import java.util.stream.Stream;

/**
 * A statement of a Groovy or Kotlin script.
 *
 * @param text the statement on one line, without comments and without its block
 * @param body the statements in the block that follows it
 */
record Statement(String text, List<Statement> body) {

  /** Returns the dotted name at the start: {@code java.srcDir} of {@code java.srcDir 'src'}. */
  String name() {
    int end = 0;
    while (end < text.length()
        && (Character.isJavaIdentifierPart(text.charAt(end)) || text.charAt(end) == '.')) {
      end++;
    }
    return text.substring(0, end);
  }

  /** Returns what follows the name. */
  String arguments() {
    return text.substring(name().length()).strip();
  }

  /** Returns this statement and all that are nested in it, in order. */
  Stream<Statement> flattened() {
    return Stream.concat(Stream.of(this), body.stream().flatMap(Statement::flattened));
  }
}
