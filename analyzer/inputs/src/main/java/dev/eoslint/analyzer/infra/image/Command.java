package dev.eoslint.analyzer.infra.image;

import dev.eoslint.analyzer.config.DockerInstruction.Text;
import dev.eoslint.analyzer.infra.workload.CommandLines;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** The arguments of an {@code ENTRYPOINT} or {@code CMD}, in exec form or shell form. */
record Command(List<Text> arguments, boolean inShell) {
  static final Command NONE = new Command(List.of(), false);
  private static final Pattern STRING = Pattern.compile("\"(?:[^\"\\\\]++|\\\\.)*+\"");

  static Command of(Text text) {
    boolean isJson = STRING.matcher(text.written()).replaceAll("").matches("\\[[\\s,]*+]");
    return isJson ? new Command(text.find(STRING), false) : new Command(List.of(text), true);
  }

  /** Returns whether it ends with {@code -c}, so that what follows it is a script. */
  boolean awaitsScript() {
    return !inShell && !arguments.isEmpty() && scriptIndex(false) == arguments.size();
  }

  /**
   * Returns the index of the argument that a shell reads as its script, or -1. The arguments after
   * it are only the script's {@code $0}, {@code $1} and so on.
   *
   * @param awaited whether the entry point {@linkplain #awaitsScript() awaits} one
   */
  int scriptIndex(boolean awaited) {
    return inShell || awaited
        ? 0
        : IntStream.range(0, arguments.size())
            .filter(index ->
                CommandLines.announcesScript(arguments.get(index).written().replace("\"", "")))
            .map(index -> index + 1)
            .findFirst()
            .orElse(-1);
  }

  /** Returns whether the program gets an argument that follows it, given its position. */
  boolean passesOn(int index) {
    int script = scriptIndex(false);
    return !hasScript()
        || CommandLines.usesParameter(
            arguments.get(script).written(), arguments.size() - script - 1 + index);
  }

  /** Returns whether what follows it goes to its script, and not to the program. */
  boolean hasScript() {
    return scriptIndex(false) >= 0 && !awaitsScript();
  }
}
