package dev.eoslint.analyzer.infra.kustomize;

import dev.eoslint.analyzer.config.ConfigDocument;
import dev.eoslint.analyzer.config.ConfigurationFiles;
import dev.eoslint.analyzer.infra.workload.Rendering;
import dev.eoslint.analyzer.source.FileKind;
import dev.eoslint.analyzer.source.SourceFile;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The manifests that one kustomization renders. */
public record Overlay(Rendering rendering, List<ConfigDocument> manifests) {

  /** Returns those of a tree, bases too. A component renders nothing by itself. */
  public static List<Overlay> in(ConfigurationFiles files) {
    Map<String, SourceFile> byFolder = new TreeMap<>();
    files.ofKind(FileKind.YAML).stream()
        .filter(Overlay::isKustomization)
        .forEach(file -> byFolder.put(file.folder(), file));
    return byFolder.values().stream()
        .map(file -> {
          Overlay overlay = new OverlayBuild(files, byFolder).of(file);
          return isComponent(file, files) ? new Overlay(overlay.rendering(), List.of()) : overlay;
        })
        .toList();
  }

  /** Kustomize reads its file by name; the kind in it may be left out. */
  public static boolean isKustomization(SourceFile file) {
    return file.name().startsWith("kustomization.");
  }

  private static boolean isComponent(SourceFile file, ConfigurationFiles files) {
    return files
        .documents(file)
        .flatMap(document -> document.find("kind").stream())
        .anyMatch(kind -> kind.value().equals("Component"));
  }
}
