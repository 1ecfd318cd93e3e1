package dev.eoslint.analyzer.lint;

import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.source.ignore.Excludes;
import dev.eoslint.analyzer.source.ignore.TreePath;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * Rule settings for the findings in some files.
 *
 * @param paths patterns as for excludes
 * @param rules the settings, by rule name
 * @param site where the override is written
 */
public record PathOverride(List<String> paths, Map<String, RuleSetting> rules, Site site) {

  public PathOverride {
    paths = List.copyOf(paths);
    rules = Map.copyOf(rules);
  }

  Predicate<String> fileMatcher() {
    Excludes patterns = new Excludes(paths);
    return file -> {
      TreePath path = TreePath.ROOT;
      for (String name : file.split("/", -1)) {
        path = path.child(name);
      }
      return patterns.excludesFile(path) || patterns.excludesFolderAbove(path);
    };
  }

  PathOverride withoutRules(Collection<String> names) {
    Map<String, RuleSetting> remaining = new HashMap<>(rules);
    names.forEach(remaining::remove);
    return new PathOverride(paths, remaining, site);
  }
}
