package dev.eoslint.analyzer.fix;

import dev.eoslint.analyzer.knowledge.names.Words;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Keeps the imports of a Java file in step with an edit. */
final class JavaImports {

  private static final Pattern IMPORT =
      Pattern.compile("^import\\s+(static\\s+)?([\\w.*]+)\\s*;", Pattern.MULTILINE);

  private record Line(boolean isStatic, String name, int start, int end) {}

  private final JavaCode code;
  private final List<Line> lines;

  JavaImports(JavaCode code) {
    this.code = code;
    Set<String> parsed =
        code.imports().stream()
            .map(each -> each.name() + (each.onDemand() ? ".*" : ""))
            .collect(Collectors.toSet());
    this.lines =
        IMPORT
            .matcher(code.text().content())
            .results()
            .map(it -> new Line(it.group(1) != null, it.group(2), it.start(), it.end()))
            .filter(line -> parsed.contains(line.name()))
            .toList();
  }

  /** Returns whether the last part of {@code name} can be used as it is. */
  boolean has(String name) {
    String all = name.substring(0, name.lastIndexOf('.')) + ".*";
    return lines.stream().anyMatch(line -> line.name().equals(name) || line.name().equals(all));
  }

  /** Returns whether the file imports this simple name from somewhere else. */
  boolean clashesWith(String name) {
    String ending = name.substring(name.lastIndexOf('.'));
    return lines.stream().anyMatch(it -> it.name().endsWith(ending) && !it.name().equals(name));
  }

  /** Imports {@code name} among the imports that resemble it; empty if there are none. */
  Optional<TextEdit> add(String name, boolean isStatic) {
    List<Line> kind = lines.stream().filter(line -> line.isStatic() == isStatic).toList();
    int most =
        kind.stream().mapToInt(it -> ConfigText.commonNames(it.name(), name)).max().orElse(0);
    List<Line> group =
        kind.stream().filter(line -> ConfigText.commonNames(line.name(), name) == most).toList();
    String statement = (isStatic ? "import static " : "import ") + name + ";";
    EditableText text = code.text();
    return group.stream()
        .filter(line -> line.name().compareTo(name) < 0)
        .reduce((earlier, later) -> later)
        .map(before -> text.insertLinesAfter(before.end(), List.of(statement)))
        .or(() ->
            group.stream()
                .findFirst()
                .map(next -> text.insert(next.start(), statement + text.lineBreakAt(next.end()))));
  }

  /** Returns {@code patch} with the removal of the imports whose last use it removes. */
  Patch withoutUnused(Patch patch) {
    List<TextEdit> removals = new ArrayList<>();
    for (Line line : lines) {
      String name = Words.afterLastDot(line.name());
      long removed = patch.edits().stream().mapToLong(it -> code.mentions(name, it.site())).sum();
      if (removed > 0
          && patch.edits().stream().noneMatch(edit -> edit.replacement().contains(name))
          && code.mentions(name, code.whole()) == removed + 1) {
        code.text()
            .removeLines(code.text().source().site(line.start(), line.end()))
            .ifPresent(removals::add);
      }
    }
    return patch.with(removals);
  }
}
