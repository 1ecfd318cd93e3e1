package dev.eoslint.analyzer.infra.helm;

import dev.eoslint.analyzer.config.ConfigEntry;
import dev.eoslint.analyzer.config.ConfigFile;
import dev.eoslint.analyzer.config.ConfigReaders;
import dev.eoslint.analyzer.config.ConfigurationFiles;
import dev.eoslint.analyzer.config.placeholder.PlaceholderSyntax;
import dev.eoslint.analyzer.infra.kubernetes.KubernetesReader;
import dev.eoslint.analyzer.infra.workload.EntryValues;
import dev.eoslint.analyzer.infra.workload.ManifestScan;
import dev.eoslint.analyzer.infra.workload.ManifestView;
import dev.eoslint.analyzer.infra.workload.Rendering;
import dev.eoslint.analyzer.infra.workload.Unrendered;
import dev.eoslint.analyzer.infra.workload.Workload;
import dev.eoslint.analyzer.knowledge.names.Folders;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.source.FileKind;
import dev.eoslint.analyzer.source.SourceFile;
import dev.eoslint.analyzer.source.SourceText;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiFunction;

/**
 * Reads workloads out of Helm charts. A chart is read once with its {@code values.yaml} and once
 * with each values file that overrides it, its own or that of the chart above; a value that no
 * template uses says nothing.
 */
public final class HelmReader {

  private static final String CHART_FILE = "Chart.yaml";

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
    ValuesFiles overrides = new ValuesFiles(files, List.copyOf(charts.values()));
    Map<HelmChart, List<SourceFile>> byOverridden = new HashMap<>();
    for (SourceFile file : charts.isEmpty() ? List.<SourceFile>of() : yaml) {
      overrides
          .chartOf(file, owner(file.folder(), charts.keySet()).map(charts::get))
          .ifPresent(
              chart -> byOverridden.computeIfAbsent(chart, first -> new ArrayList<>()).add(file));
    }
    charts.replaceAll(
        (folder, chart) -> chart.withOverrides(byOverridden.getOrDefault(chart, List.of())));
    return new HelmReader(files, charts);
  }

  private static Optional<String> owner(String folder, Set<String> charts) {
    return Folders.upwardsFrom(folder).stream().filter(charts::contains).findFirst();
  }

  private static HelmChart chart(String folder, List<SourceFile> own, ConfigurationFiles files) {
    String prefix = folder.isEmpty() ? "" : folder + "/";
    Optional<SourceFile> values = Optional.empty();
    List<SourceFile> templates = new ArrayList<>();
    String name = Folders.name(folder);
    for (SourceFile file : own) {
      String path = file.path().substring(prefix.length());
      if (path.equals(CHART_FILE)) {
        name = chartName(file, files).orElse(name);
      } else if (path.startsWith("templates/")) {
        templates.add(file);
      } else if (path.matches("values\\.(?i:ya?ml)")) {
        values = Optional.of(file);
      }
    }
    return new HelmChart(folder, name, values, List.of(), templates);
  }

  private static Optional<String> chartName(SourceFile file, ConfigurationFiles files) {
    return files
        .documents(file)
        .flatMap(document -> document.find("name").stream())
        .map(ConfigEntry::value)
        .filter(name -> !name.isBlank())
        .findFirst();
  }

  /** Returns whether a file is a part of a chart and means nothing alone. */
  public boolean owns(SourceFile file) {
    return owner(file.folder(), charts.keySet()).isPresent();
  }

  /** Returns what the charts run, once for each of their values files. */
  public List<List<Workload>> readings() {
    return charts.values().stream().flatMap(chart -> readings(chart).stream()).toList();
  }

  private List<List<Workload>> readings(HelmChart chart) {
    if (chart.templates().isEmpty()) {
      return List.of();
    }
    List<List<Workload>> readings = new ArrayList<>();
    Map<List<String>, ConfigFile> parsed = new HashMap<>();
    List<SourceText> templates =
        chart.templates().stream()
            .map(files::text)
            .filter(text -> ManifestScan.mayMatter(text))
            .toList();
    valuesOf(chart)
        .forEach((rendering, values) -> {
          KubernetesReader reader =
              KubernetesReader.ofChart(
                  new KubernetesReader.Chart(
                      chart.folder(), chart.name(), HelmVariables.of(values)),
                  rendering,
                  files);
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
          readings.add(reader.workloads());
        });
    return readings;
  }

  private Map<Rendering, HelmValues> valuesOf(HelmChart chart) {
    Map<Rendering, HelmValues> all = new LinkedHashMap<>();
    HelmValues none = HelmValues.none(chart.name());
    addReadings(chart, none, Set.of(), HelmValues::overriddenBy, all);
    HelmValues own = chart.values().flatMap(files::read).map(none::overriddenBy).orElse(none);
    for (HelmChart above : charts.values()) {
      keyIn(above, chart)
          .ifPresent(key ->
              addReadings(
                  above,
                  own,
                  Set.of(chart.defaultsPath()),
                  (values, file) -> values.overriddenBelow(key, file),
                  all));
    }
    return all;
  }

  /** Adds the defaults of {@code owner}, and each of its values files on top of those below it. */
  private void addReadings(
      HelmChart owner,
      HelmValues start,
      Set<String> below,
      BiFunction<HelmValues, ConfigFile, HelmValues> override,
      Map<Rendering, HelmValues> all) {
    HelmValues defaults =
        owner.values().flatMap(files::read).map(file -> override.apply(start, file)).orElse(start);
    all.put(new Rendering(owner.defaultsPath(), below, List.of()), defaults);
    for (SourceFile file : owner.overrides()) {
      Set<String> bases = new HashSet<>(below);
      bases.add(owner.defaultsPath());
      List<Site> unread = new ArrayList<>();
      HelmValues values = defaults;
      for (SourceFile layer : ValuesFiles.layersUpTo(file, owner.overrides())) {
        ConfigFile content = files.read(layer).orElseThrow();
        values = override.apply(values, content);
        bases.add(layer.path());
        if (!content.complete()) {
          unread.add(Site.startOf(layer.path()));
        }
      }
      bases.remove(file.path());
      all.put(
          new Rendering(file.path(), bases, unread.stream().map(Unrendered::new).toList()), values);
    }
  }

  /**
   * Returns the key under which an umbrella chart has the values of {@code part}, if that is one of
   * its own.
   */
  private Optional<String> keyIn(HelmChart umbrella, HelmChart part) {
    boolean inside = part.folderAbove().equals(Optional.of(umbrella.folder()));
    return files.file(Folders.child(umbrella.folder(), CHART_FILE)).stream()
        .filter(any -> !umbrella.equals(part))
        .flatMap(files::documents)
        .flatMap(document ->
            ManifestView.of(document, EntryValues.asWritten(PlaceholderSyntax.PROPERTIES))
                .items("dependencies")
                .stream())
        .filter(each ->
            inside
                ? each.written("name").equals(Optional.of(part.name()))
                : each.written("repository")
                    .flatMap(
                        url -> Folders.resolve(umbrella.folder(), url.replaceFirst("^file://", "")))
                    .equals(Optional.of(part.folder())))
        .map(each -> each.written("alias").orElse(part.name()))
        .findFirst()
        .or(() -> Optional.of(part.name()).filter(any -> inside));
  }
}
