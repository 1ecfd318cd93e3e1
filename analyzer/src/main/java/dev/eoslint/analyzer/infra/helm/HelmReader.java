package dev.eoslint.analyzer.infra.helm;

import dev.eoslint.analyzer.config.ConfigEntry;
import dev.eoslint.analyzer.config.ConfigFile;
import dev.eoslint.analyzer.config.ConfigReaders;
import dev.eoslint.analyzer.config.ConfigurationFiles;
import dev.eoslint.analyzer.config.Stages;
import dev.eoslint.analyzer.infra.kubernetes.KubernetesReader;
import dev.eoslint.analyzer.infra.workload.ManifestScan;
import dev.eoslint.analyzer.infra.workload.ManifestView;
import dev.eoslint.analyzer.infra.workload.Workload;
import dev.eoslint.analyzer.source.FileKind;
import dev.eoslint.analyzer.source.Folders;
import dev.eoslint.analyzer.source.SourceFile;
import dev.eoslint.analyzer.source.SourceText;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * Reads workloads out of Helm charts. A chart is read once with its {@code values.yaml} and once
 * with each values file that overrides it, its own or that of the chart above; a value that no
 * template uses says nothing.
 */
public final class HelmReader {

  private static final String CHART_FILE = "Chart.yaml";
  private static final Pattern VALUES_FILE =
      Pattern.compile("(?i)(?:.*[-_.])?values(?:[-_.].*)?\\.ya?ml");

  /** Values that only try out the chart. */
  private static final Set<String> TRIAL_FOLDERS = Set.of("ci", "test", "tests", "examples");

  private final ConfigurationFiles files;
  private final Map<String, HelmChart> charts;

  private HelmReader(ConfigurationFiles files, Map<String, HelmChart> charts) {
    this.files = files;
    this.charts = charts;
  }

  /** Finds the charts of a tree. */
  public static HelmReader of(ConfigurationFiles files) {
    Map<String, List<SourceFile>> byChart = new TreeMap<>();
    List<SourceFile> yaml = files.ofKind(FileKind.YAML);
    yaml.stream()
        .filter(file -> file.name().equals(CHART_FILE))
        .forEach(file -> byChart.put(file.folder(), new ArrayList<>()));
    for (SourceFile file : yaml) {
      owner(file.folder(), byChart.keySet()).map(byChart::get).ifPresent(all -> all.add(file));
    }
    Map<String, HelmChart> charts = new TreeMap<>();
    byChart.forEach((folder, own) -> charts.put(folder, chart(folder, own, files)));
    return new HelmReader(files, charts);
  }

  private static Optional<String> owner(String folder, Set<String> charts) {
    return Folders.upwardsFrom(folder).stream().filter(charts::contains).findFirst();
  }

  private static HelmChart chart(String folder, List<SourceFile> own, ConfigurationFiles files) {
    String prefix = folder.isEmpty() ? "" : folder + "/";
    Optional<SourceFile> values = Optional.empty();
    List<SourceFile> overrides = new ArrayList<>();
    List<SourceFile> templates = new ArrayList<>();
    String name = folder.substring(folder.lastIndexOf('/') + 1);
    for (SourceFile file : own) {
      String path = file.path().substring(prefix.length());
      if (path.equals(CHART_FILE)) {
        name = chartName(file, files).orElse(name);
      } else if (path.startsWith("templates/")) {
        templates.add(file);
      } else if (path.matches("values\\.(?i:ya?ml)")) {
        values = Optional.of(file);
      } else if (isOverride(path)) {
        overrides.add(file);
      }
    }
    return new HelmChart(folder, name, values, overrides, templates);
  }

  private static Optional<String> chartName(SourceFile file, ConfigurationFiles files) {
    return files
        .documents(file)
        .flatMap(document -> document.find("name").stream())
        .map(ConfigEntry::value)
        .filter(name -> !name.isBlank())
        .findFirst();
  }

  private static boolean isOverride(String path) {
    List<String> parts = List.of(path.split("/"));
    String name = parts.get(parts.size() - 1);
    boolean inValuesFolder = parts.size() > 1 && parts.get(parts.size() - 2).equals("values");
    return parts.stream().noneMatch(TRIAL_FOLDERS::contains)
        && (inValuesFolder || VALUES_FILE.matcher(name).matches());
  }

  /** Returns whether a file is a part of a chart and means nothing alone. */
  public boolean owns(SourceFile file) {
    return owner(file.folder(), charts.keySet()).isPresent();
  }

  /** What a chart runs with one values file, and whether production can use that file. */
  public record Reading(List<Workload> workloads, boolean inProduction) {}

  /** Returns what the charts run, once for each of their values files. */
  public List<Reading> readings() {
    return charts.values().stream().flatMap(chart -> readings(chart).stream()).toList();
  }

  private List<Reading> readings(HelmChart chart) {
    if (chart.templates().isEmpty()) {
      return List.of();
    }
    List<Reading> readings = new ArrayList<>();
    Map<List<String>, ConfigFile> parsed = new HashMap<>();
    List<SourceText> templates =
        chart.templates().stream()
            .map(files::text)
            .filter(text -> ManifestScan.mayMatter(text.content()))
            .toList();
    Map<String, HelmValues> byFile = valuesOf(chart);
    List<String> inProduction = Stages.inProduction(List.copyOf(byFile.keySet()), file -> file);
    byFile.forEach(
        (file, values) -> {
          KubernetesReader reader =
              KubernetesReader.ofChart(
                  chart.folder(), chart.name(), HelmVariables.of(values), file, files);
          for (SourceText written : templates) {
            SourceText text = new CopiedValues(new HelmTemplate(written, values)).marked();
            HelmTemplate template = new HelmTemplate(text, values);
            parsed
                .computeIfAbsent(
                    List.of(text.path(), text.content()), first -> ConfigReaders.yaml().read(text))
                .mapEntries(new CopiedValues(template)::addedTo)
                .documents()
                .forEach(document -> reader.add(ManifestView.of(document, template)));
          }
          readings.add(new Reading(reader.workloads(), inProduction.contains(file)));
        });
    return readings;
  }

  /** Returns the values of each reading, by the path of the file that it adds last. */
  private Map<String, HelmValues> valuesOf(HelmChart chart) {
    HelmValues own = withFile(HelmValues.none(chart.name()), chart.values());
    Map<String, HelmValues> all = new LinkedHashMap<>();
    all.put(Folders.child(chart.folder(), "values.yaml"), own);
    chart.overrides().forEach(file -> all.put(file.path(), withFile(own, Optional.of(file))));
    for (HelmChart above : chart.folderAbove().map(charts::get).stream().toList()) {
      HelmValues base = below(own, chart.name(), above.values());
      all.put(Folders.child(above.folder(), "values.yaml"), base);
      above
          .overrides()
          .forEach(file -> all.put(file.path(), below(base, chart.name(), Optional.of(file))));
    }
    return all;
  }

  private HelmValues withFile(HelmValues values, Optional<SourceFile> file) {
    return file.flatMap(files::read).map(values::overriddenBy).orElse(values);
  }

  private HelmValues below(HelmValues values, String key, Optional<SourceFile> file) {
    return file.flatMap(files::read)
        .map(content -> values.overriddenBelow(key, content))
        .orElse(values);
  }
}
