package dev.eoslint.analyzer.infra.compose;

import dev.eoslint.analyzer.config.ConfigDocument;
import dev.eoslint.analyzer.config.ConfigEntry;
import dev.eoslint.analyzer.config.ConfigurationFiles;
import dev.eoslint.analyzer.config.FlatKeys;
import dev.eoslint.analyzer.infra.workload.ManifestView;
import dev.eoslint.analyzer.infra.workload.Workload;
import dev.eoslint.analyzer.infra.workload.WorkloadContainer;
import dev.eoslint.analyzer.infra.workload.Workloads;
import dev.eoslint.analyzer.knowledge.names.Folders;
import dev.eoslint.analyzer.model.Environments;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Joins the Compose files of a folder, and keeps one such as {@code compose.prod.yaml} apart. */
public final class ComposeStages {
  private final Map<Workload, List<ConfigEntry>> entries = new LinkedHashMap<>();
  private final Map<String, List<Workload>> byName = new HashMap<>();
  private final ComposeCommands commands;
  private final ComposeMerge merge;

  public ComposeStages(ConfigurationFiles files, ComposeMerge merge) {
    this.commands = new ComposeCommands(files);
    this.merge = merge;
  }

  /** Adds the services of a document in the file at {@code path}. */
  public void add(ManifestView document, String path) {
    for (Workload part : ComposeReader.workloads(document, path)) {
      Stream<ConfigEntry> tagged =
          document.all("services." + part.name() + FlatKeys.REPLACES).stream()
              .map(mark -> mark.withKey(FlatKeys.REPLACES));
      entries.put(
          part,
          Stream.concat(ComposeReader.service(document, part.name()).entries().stream(), tagged)
              .toList());
      byName.computeIfAbsent(part.name(), any -> new ArrayList<>()).add(part);
    }
  }

  /** Returns the services that the added documents describe. */
  public List<Workload> assembled() {
    List<Workload> common =
        entries.keySet().stream()
            .filter(part -> !isOfStage(part))
            .map(this::overEarlierFiles)
            .toList();
    return Stream.concat(
            Workloads.assembled(common).stream(),
            entries.keySet().stream().filter(ComposeStages::isOfStage).map(this::layered))
        .toList();
  }

  /**
   * Returns a service of no stage with the variables that it has on top of the files before it.
   * They may also run without it, so they stay beside it.
   */
  private Workload overEarlierFiles(Workload part) {
    List<Workload> namesakes = namesakesOf(part);
    if (namesakes.size() == 1) {
      return part;
    }
    List<Workload> passed = commands.passedWith(part, namesakes);
    List<Workload> earlier =
        passed.isEmpty() && Folders.name(part.rendering().source()).contains(".override.")
            ? mainFile(part).stream().toList()
            : passed.stream()
                .takeWhile(each -> !each.equals(part))
                .filter(each -> !isOfStage(each))
                .toList();
    return earlier.isEmpty()
        ? part
        : part.withVariablesOf(
            containerOf(Stream.concat(earlier.stream(), Stream.of(part)).toList()));
  }

  private List<Workload> namesakesOf(Workload part) {
    return byName.getOrDefault(part.name(), List.of());
  }

  /** Returns the same service in the main file of its folder, such as {@code compose.yaml}. */
  private Optional<Workload> mainFile(Workload part) {
    return namesakesOf(part).stream()
        .filter(base -> !isOfStage(base) && base.isComplete() && base.scope().equals(part.scope()))
        .min(Comparator.comparingInt(base -> base.rendering().source().length()));
  }

  private WorkloadContainer containerOf(List<Workload> layers) {
    List<ConfigEntry> merged =
        layers.stream()
            .flatMap(layer -> Stream.ofNullable(entries.get(layer)))
            .reduce(merge::of)
            .orElse(List.of());
    Workload last = layers.get(layers.size() - 1);
    return ComposeReader.container(
        last.name(), ComposeReader.view(new ConfigDocument(last.rendering().source(), 0, merged)));
  }

  private static boolean isOfStage(Workload part) {
    return Environments.isStage(Folders.name(part.rendering().source()));
  }

  /**
   * Returns a service of a stage with what the other files give it. Only the command tells which
   * files are merged, so without one the main file's settings may or may not hold.
   */
  private Workload layered(Workload part) {
    String source = part.rendering().source();
    List<Workload> namesakes = namesakesOf(part);
    if (namesakes.size() == 1) {
      return part;
    }
    List<Workload> passed = commands.passedWith(part, namesakes);
    if (passed.size() > 1) {
      return merged(part, passed);
    }
    return mainFile(part)
        .filter(main -> needsMainFile(source) || !commands.passesAlone(source))
        .map(main ->
            needsMainFile(source)
                ? merged(part, List.of(main, part))
                : part.perhapsOverriding(main, containerOf(List.of(main, part))))
        .orElse(part);
  }

  /** Returns whether a file has a service without an image, with which it cannot run alone. */
  private boolean needsMainFile(String source) {
    return entries.keySet().stream()
        .anyMatch(each ->
            each.rendering().source().equals(source)
                && !each.isComplete()
                && each.rendering().unrendered().isEmpty());
  }

  /** Merges the layers in their order. A later file of another stage is an environment itself. */
  private Workload merged(Workload part, List<Workload> passed) {
    List<Workload> layers =
        IntStream.range(0, passed.size())
            .filter(index -> index <= passed.indexOf(part) || !isOfStage(passed.get(index)))
            .mapToObj(passed::get)
            .toList();
    return part.mergedFrom(layers, containerOf(layers));
  }
}
