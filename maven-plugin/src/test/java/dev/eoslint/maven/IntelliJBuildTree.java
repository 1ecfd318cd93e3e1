package dev.eoslint.maven;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * A model of the nodes that IntelliJ IDEA makes of Maven's log. It follows the behavior of {@code
 * MavenLogOutputParser}, {@code MessageNotifier} and {@code BuildErrorNotification} in
 * JetBrains/intellij-community.
 *
 * <p>The IDE stops parsing when Maven's session ends, so the message of a failure makes no nodes.
 */
final class IntelliJBuildTree {

  private static final String WARNING = "[WARNING] ";
  private static final String ERROR = "[ERROR] ";

  sealed interface Node {}

  /** A run of warning lines, titled with the first. */
  record WarningNode(String title, List<String> details) implements Node {}

  /** An error line, which opens a file. */
  record ErrorNode(String file) implements Node {}

  private IntelliJBuildTree() {}

  /** Returns the nodes of a build without {@code -X}. */
  static List<Node> of(RecordingLog log) {
    List<String> lines =
        log.lines().stream()
            .filter(call -> !call.startsWith("[DEBUG] "))
            .flatMap(String::lines)
            .toList();
    List<Node> nodes = new ArrayList<>();
    Set<String> titles = new HashSet<>();
    int next = 0;
    while (next < lines.size()) {
      List<String> run =
          lines.stream()
              .skip(next)
              .takeWhile(line -> line.startsWith(WARNING))
              .map(line -> line.substring(WARNING.length()))
              .toList();
      if (!run.isEmpty() && titles.add(run.get(0))) {
        nodes.add(new WarningNode(run.get(0), run.subList(1, run.size())));
      } else if (lines.get(next).startsWith(ERROR)) {
        nodes.addAll(errorsIn(lines.get(next).substring(ERROR.length())));
      }
      next += Math.max(1, run.size());
    }
    return nodes;
  }

  /** The IDE asks one parser for each language until one answers. Either may come first here. */
  private static List<ErrorNode> errorsIn(String text) {
    return List.of(".java", ".kt").stream()
        .filter(extension -> text.contains(extension + ":"))
        .map(extension -> text.substring(0, text.indexOf(extension + ":")) + extension)
        .map(ErrorNode::new)
        .toList();
  }
}
