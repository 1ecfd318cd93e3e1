package dev.eoslint.analyzer.infra.helm;

import dev.eoslint.analyzer.config.ConfigFile;
import dev.eoslint.analyzer.config.ConfigurationFiles;
import dev.eoslint.analyzer.config.FlatKeys;
import dev.eoslint.analyzer.config.Stages;
import dev.eoslint.analyzer.config.spring.SpringEnvironment;
import dev.eoslint.analyzer.knowledge.names.Folders;
import dev.eoslint.analyzer.model.Environments;
import dev.eoslint.analyzer.source.SourceFile;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Tells which chart a file holds values for. Helm takes a file of any name, in any folder. */
final class ValuesFiles {
  private static final Pattern USED_KEY = Pattern.compile("\\.Values\\.(\\w+)");

  /** The chart's own parts, and values that only try it out. */
  private static final Set<String> OTHER_FOLDERS =
      Set.of("templates", "crds", "files", "ci", "test", "tests", "examples");

  /** These do not narrow down where a file applies. */
  private static final Set<String> GENERAL_WORDS =
      Set.of("values", "yaml", "yml", "common", "shared", "base", "global", "default", "defaults");

  private final ConfigurationFiles files;
  private final List<HelmChart> charts;
  private final Map<HelmChart, Set<String>> keys = new HashMap<>();

  ValuesFiles(ConfigurationFiles files, List<HelmChart> charts) {
    this.files = files;
    this.charts = charts;
  }

  /** Takes the chart in whose folder the file lies, if there is one. */
  Optional<HelmChart> chartOf(SourceFile file, Optional<HelmChart> around) {
    String path =
        around.map(chart -> Folders.inside(chart.folder(), file.path())).orElse(file.path());
    if (path.equals("Chart.yaml")
        || around.flatMap(HelmChart::values).equals(Optional.of(file))
        || SpringEnvironment.reads(file.name())
        || Stream.of(path.split("/")).anyMatch(OTHER_FOLDERS::contains)) {
      return Optional.empty();
    }
    boolean calledValues = Stages.wordsOf(path.toLowerCase(Locale.ROOT)).contains("values");
    if (around.isPresent()) {
      return around.filter(chart -> calledValues || knownShare(file, chart) >= 0.5);
    } else if (!calledValues && !Environments.isStage(path)) {
      return Optional.empty();
    }
    List<HelmChart> fitting =
        charts.stream().filter(chart -> knownShare(file, chart) > 2 / 3.0).toList();
    List<HelmChart> named = fitting.stream().filter(chart -> path.contains(chart.name())).toList();
    List<HelmChart> nearest =
        Stages.nearest(named.isEmpty() ? fitting : named, HelmChart::folder, path);
    return nearest.size() == 1 ? Optional.of(nearest.get(0)) : Optional.empty();
  }

  /** The values of another chart, such as the database's, have keys that this one does not know. */
  private double knownShare(SourceFile file, HelmChart chart) {
    List<String> own = keysIn(file).filter(key -> !key.equals("global")).toList();
    return (double) own.stream().filter(keys.computeIfAbsent(chart, this::keysOf)::contains).count()
        / Math.max(own.size(), 1);
  }

  /**
   * Returns the files that are passed together with {@code file}, ending with it. No file lists
   * them, but by convention {@code values-prod-eu} refines {@code values-prod}, and that {@code
   * values-common}.
   */
  static List<SourceFile> layersUpTo(SourceFile file, List<SourceFile> all) {
    Set<String> scope = scopeOf(file);
    return all.stream()
        .filter(other ->
            other.equals(file)
                || (scope.containsAll(scopeOf(other)) && !scope.equals(scopeOf(other))))
        .filter(other ->
            !Environments.isProduction(other.path()) || Environments.isProduction(file.path()))
        .sorted(Comparator.comparingInt(other -> scopeOf(other).size()))
        .toList();
  }

  private static Set<String> scopeOf(SourceFile file) {
    return Stages.wordsOf(file.path()).stream()
        .filter(word -> !GENERAL_WORDS.contains(word))
        .collect(Collectors.toSet());
  }

  private Set<String> keysOf(HelmChart chart) {
    return Stream.concat(
            chart.values().stream().flatMap(this::keysIn),
            chart.templates().stream()
                .flatMap(template -> USED_KEY.matcher(files.text(template).content()).results())
                .map(use -> use.group(1)))
        .collect(Collectors.toSet());
  }

  private Stream<String> keysIn(SourceFile file) {
    return files.read(file).stream()
        .flatMap(ConfigFile::entries)
        .map(entry -> FlatKeys.firstName(entry.key()))
        .distinct();
  }
}
