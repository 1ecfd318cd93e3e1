package dev.eoslint.analyzer.dialect.binding;

import dev.eoslint.analyzer.config.ConfigFile;
import dev.eoslint.analyzer.config.Stages;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.jdk.FileHandles;
import dev.eoslint.analyzer.engine.jdk.ResourceFiles;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.state.ConfigMap;
import dev.eoslint.analyzer.environment.CandidateFiles;
import dev.eoslint.analyzer.environment.Configurations;
import dev.eoslint.analyzer.knowledge.names.Folders;
import dev.eoslint.analyzer.source.Deferred;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Finds the file that a library binds. */
final class BoundFiles {
  /** Tells the settings of a Kafka application from sample data. */
  private static final List<String> ABOUT_KAFKA =
      List.of("kafka", "bootstrap", "brokers", "transactional", "auto.commit");

  /** The sections that Dropwizard's own class declares. */
  private static final Set<String> INHERITED =
      Set.of("server", "logging", "metrics", "admin", "health");

  private final Configurations configurations;
  private final Deferred<List<ConfigFile>> aboutKafka;
  private final Map<TypeSymbol, Optional<DataNode>> matching = new HashMap<>();

  BoundFiles(Configurations configurations) {
    this.configurations = configurations;
    this.aboutKafka = new Deferred<>(() -> configurations.structuredFilesWith(ABOUT_KAFKA));
  }

  /** Returns the content of the file of the tree that {@code source} opens. */
  Optional<DataNode> openedBy(AbstractValue source, Invocation call) {
    String scheme = FileHandles.isOnClassPath(source, call) ? ResourceFiles.CLASS_PATH : "";
    // A text is the document itself, and no name.
    return FileHandles.nameOf(source, call)
        .filter(any -> source.text().isEmpty())
        .flatMap(AbstractValue::text)
        .map(name -> configurations.structuredFiles(scheme + name, call.site().file()))
        .flatMap(files -> {
          List<DataNode> roots =
              files.stream()
                  .flatMap(file -> DataNode.rootOf(file, /* assumed= */ false).stream())
                  .toList();
          return roots.size() == files.size() ? anyOf(roots) : Optional.empty();
        });
  }

  /**
   * Siblings with the same sections and clients, such as one for each region, are each judged as a
   * profile is.
   */
  private Optional<DataNode> anyOf(List<DataNode> roots) {
    if (roots.stream()
            .map(root ->
                List.of(
                    Folders.parent(root.site().file()),
                    root.members().keySet(),
                    root.flat().entries().keySet().stream()
                        .anyMatch(key -> key.endsWith("group.id"))))
            .distinct()
            .count()
        != 1) {
      return Optional.empty();
    }
    Map<String, ConfigMap> byPath = new LinkedHashMap<>();
    List<DataNode> deployed = Stages.inProduction(roots, root -> root.site().file());
    if (deployed.size() > 1) {
      deployed.forEach(root -> byPath.put(root.site().file(), root.flat()));
      configurations.addCandidates(new CandidateFiles(byPath));
    }
    return deployed.stream().reduce(DataNode::or);
  }

  /**
   * Returns the only file for production whose keys are the properties of {@code type}, as
   * defaults.
   */
  Optional<DataNode> onlyOneFor(TypeSymbol type) {
    return matching.computeIfAbsent(type, this::search);
  }

  private Optional<DataNode> search(TypeSymbol type) {
    List<DataNode> fitting =
        aboutKafka.get().stream()
            .flatMap(file -> DataNode.rootOf(file, /* assumed= */ true).stream())
            .filter(root -> fits(root, type))
            .toList();
    // Files that only fit one class may be those of different programs.
    List<DataNode> deployed = Stages.inProduction(fitting, root -> root.site().file());
    return deployed.size() == 1 ? Optional.of(deployed.get(0)) : Optional.empty();
  }

  private static boolean fits(DataNode root, TypeSymbol type) {
    List<String> names =
        ObjectBinder.fieldsOf(type).flatMap(field -> ObjectBinder.namesOf(field).stream()).toList();
    List<String> keys =
        root.members().keySet().stream().filter(key -> !INHERITED.contains(key)).toList();
    return !keys.isEmpty()
        && keys.stream().allMatch(key -> names.stream().anyMatch(name -> DataNode.same(key, name)));
  }
}
