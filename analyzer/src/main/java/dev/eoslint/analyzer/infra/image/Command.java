package dev.eoslint.analyzer.infra.image;

import dev.eoslint.analyzer.config.DockerInstruction.Text;
import java.util.List;
import java.util.regex.Pattern;

/** The arguments of an {@code ENTRYPOINT} or {@code CMD}, in exec form or shell form. */
record Command(List<Text> arguments, boolean inShell) {
  static final Command NONE = new Command(List.of(), false);
  private static final Pattern STRING = Pattern.compile("\"(?:[^\"\\\\]++|\\\\.)*+\"");
  private static final Pattern SCRIPT_OPTION = Pattern.compile("\"-[elux]*+c\"");

  static Command of(Text text) {
    boolean isJson = STRING.matcher(text.written()).replaceAll("").matches("\\[[\\s,]*+]");
    return isJson ? new Command(text.find(STRING), false) : new Command(List.of(text), true);
  }

  /** Returns whether a shell reads it, or what follows it. */
  boolean startsShell() {
    return inShell
        || arguments.stream().map(Text::written).anyMatch(SCRIPT_OPTION.asMatchPredicate());
  }
}
