package dev.eoslint.analyzer.library.kotlin;

import java.util.List;

/**
 * A Kotlin class as Java.
 *
 * @param java the source; empty if the class cannot be read
 * @param anchors where its words come from
 * @param unreadLines the first line of each function whose body is left out
 * @param flowLines the lines that pass a value on in a {@code Flow}, whose operators are not
 *     followed
 */
public record Translation(
    String java, List<Anchor> anchors, List<Integer> unreadLines, List<Integer> flowLines) {
  /** Stands for a class that cannot be read. */
  public static final Translation NONE = new Translation("", List.of(), List.of(), List.of());

  /** Copies the lists. */
  public Translation {
    anchors = List.copyOf(anchors);
    unreadLines = List.copyOf(unreadLines);
    flowLines = List.copyOf(flowLines);
  }
}
