package dev.eoslint.differential.protocol;

import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Makes source files of lines: one for each class, with indentation and imports. */
final class Layout {
  private static final List<String> IMPORTS = Resources.text("imports.txt").lines().toList();
  private static final Pattern TYPE = Pattern.compile("(?:class|interface) (\\w+)");
  private static final Pattern NAME = Pattern.compile("(?<![\\w.])[A-Z]\\w+");

  private Layout() {}

  /** Returns the text of each file by its name. */
  static SortedMap<String, String> files(String packageName, List<String> lines) {
    SortedMap<String, String> files = new TreeMap<>();
    StringBuilder type = new StringBuilder();
    int depth = 0;
    for (String line : lines) {
      depth -= line.startsWith("}") ? 1 : 0;
      type.append("  ".repeat(depth)).append(line).append('\n');
      depth += line.endsWith("{") ? 1 : 0;
      if (depth == 0) {
        String name = TYPE.matcher(type).results().findFirst().orElseThrow().group(1);
        files.put(name + ".java", "package " + packageName + ";\n\n" + imports(type) + "\n" + type);
        type.setLength(0);
      }
    }
    return files;
  }

  private static String imports(CharSequence code) {
    Set<String> names =
        NAME.matcher(code).results().map(MatchResult::group).collect(Collectors.toSet());
    return IMPORTS.stream()
        .filter(type -> names.contains(type.substring(type.lastIndexOf('.') + 1)))
        .map(type -> "import " + type + ";\n")
        .collect(Collectors.joining());
  }
}
