package dev.eoslint.analyzer.source.ignore;

import dev.eoslint.analyzer.knowledge.names.Folders;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.codehaus.plexus.util.SelectorUtils;

/** What the settings exclude: patterns in the style of Ant, relative to the root. */
public final class Excludes {

  private final List<String> patterns;
  private final List<String> folderPatterns;

  public Excludes(List<String> patterns) {
    this.patterns =
        patterns.stream().filter(text -> !text.isBlank()).map(Excludes::normalized).toList();
    this.folderPatterns = this.patterns.stream().filter(Excludes::coversFolders).toList();
  }

  /** Returns whether the file at {@code path} is excluded by itself. */
  public boolean excludesFile(TreePath path) {
    return matchesAny(patterns, path);
  }

  /** Returns whether the folder at {@code path} is excluded with all that lies in it. */
  public boolean excludesFolder(TreePath path) {
    return matchesAny(folderPatterns, path);
  }

  /** Returns whether one of the folders above {@code path} is excluded. */
  public boolean excludesFolderAbove(TreePath path) {
    for (int length = 0; length < path.length(); length++) {
      if (excludesFolder(path.start(length))) {
        return true;
      }
    }
    return false;
  }

  private static boolean matchesAny(List<String> patterns, TreePath path) {
    return patterns.stream()
        .anyMatch(pattern -> SelectorUtils.matchPath(pattern, "/" + path, "/", true));
  }

  /**
   * Returns a pattern with a slash before each name. The first keeps Plexus from taking {@code
   * %regex[...]} for a regular expression.
   */
  private static String normalized(String pattern) {
    String slashed = pattern.strip().replace('\\', '/');
    return Stream.of((slashed.endsWith("/") ? slashed + "**" : slashed).split("/"))
        .filter(name -> !name.isEmpty() && !name.equals("."))
        .collect(Collectors.joining("/", "/", ""));
  }

  /** Returns whether a pattern ends in {@code **} or in a name without wildcards. */
  private static boolean coversFolders(String pattern) {
    String last = Folders.name(pattern);
    return last.equals("**") || !(last.isEmpty() || last.contains("*") || last.contains("?"));
  }
}
