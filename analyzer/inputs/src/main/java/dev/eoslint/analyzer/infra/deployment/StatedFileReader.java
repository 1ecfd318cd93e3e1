package dev.eoslint.analyzer.infra.deployment;

import dev.eoslint.analyzer.config.AttachedFile;
import dev.eoslint.analyzer.config.ConfigEntry;
import dev.eoslint.analyzer.config.ConfigFile;
import dev.eoslint.analyzer.config.ConfigurationFiles;
import dev.eoslint.analyzer.config.FlatKeys;
import dev.eoslint.analyzer.config.spring.SpringEnvironment;
import dev.eoslint.analyzer.infra.kubernetes.KubernetesReader;
import dev.eoslint.analyzer.infra.workload.Workload;
import dev.eoslint.analyzer.infra.workload.WorkloadContainer;
import dev.eoslint.analyzer.infra.workload.Workloads;
import dev.eoslint.analyzer.knowledge.names.Folders;
import dev.eoslint.analyzer.model.ApplicationModule;
import dev.eoslint.analyzer.model.Environments;
import dev.eoslint.analyzer.model.RuntimeFacts;
import dev.eoslint.analyzer.model.Value;
import dev.eoslint.analyzer.project.Modules;
import dev.eoslint.analyzer.source.Notice;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads the files that the user has named under {@code configuration}. */
final class StatedFileReader {
  private static final Pattern VARIABLE = Pattern.compile("[A-Z][A-Z0-9_]*");
  private static final Pattern NAME_OF_ITEM = Pattern.compile("(\\[\\d+])\\.name");
  private static final Pattern ITEM = Pattern.compile("\\[\\d+]");

  private final ConfigurationFiles files;
  private final Modules modules;
  private final List<Notice> errors = new ArrayList<>();

  StatedFileReader(ConfigurationFiles files, Modules modules) {
    this.files = files;
    this.modules = modules;
  }

  List<StatedFile> read(List<RuntimeFacts.Configuration> entries) {
    Map<RuntimeFacts.Configuration, ConfigFile> contents = new LinkedHashMap<>();
    for (RuntimeFacts.Configuration stated : entries) {
      if (applicationsOf(stated).isEmpty()) {
        refuse(
            stated,
            "there is no application in '%s'".formatted(stated.folder())
                + (Environments.isStage(stated.folder())
                    ? "; an environment is an item of the list, as in '- prod: [FILE]'"
                    : ""));
      }
      contentOf(stated).ifPresent(content -> contents.put(stated, content));
    }
    List<StatedFile> read = new ArrayList<>();
    contents.forEach((stated, content) ->
        read.add(
            isManifest(content)
                ? ofManifests(stated, content, beside(stated, contents))
                : ofSettings(stated, content)));
    return read;
  }

  private static boolean isManifest(ConfigFile content) {
    return content.documents().stream()
        .anyMatch(each ->
            each.find("kind").isPresent()
                && each.find("metadata.name").or(() -> each.find("apiVersion")).isPresent());
  }

  /** Returns all manifests that are named for the same applications and environment. */
  private KubernetesReader beside(
      RuntimeFacts.Configuration stated, Map<RuntimeFacts.Configuration, ConfigFile> contents) {
    KubernetesReader all = KubernetesReader.ofManifests(files);
    contents.forEach((other, content) -> {
      if (other.folder().equals(stated.folder())
          && other.environment().equals(stated.environment())) {
        content.documents().forEach(all::add);
      }
    });
    return all;
  }

  private static StatedFile ofSettings(RuntimeFacts.Configuration stated, ConfigFile content) {
    Map<String, Value> variables = new HashMap<>();
    content
        .entries()
        .filter(StatedFileReader::isVariable)
        .forEach(entry -> variables.put(entry.key(), Value.known(entry.value(), entry.site())));
    ConfigFile properties =
        content.mapEntries(
            entries -> entries.stream().filter(entry -> !isVariable(entry)).toList());
    return new StatedFile(
        stated,
        variables,
        attached(Folders.name(stated.file()), true, properties).toList(),
        Map.of());
  }

  /**
   * Without a workload that chooses among them, the application gets all that the ConfigMaps hold.
   */
  private StatedFile ofManifests(
      RuntimeFacts.Configuration stated, ConfigFile content, KubernetesReader beside) {
    KubernetesReader manifests = KubernetesReader.ofManifests(files);
    content.documents().forEach(manifests::add);
    if (manifests.hasPods()) {
      manifests.completeFrom(beside);
      Map<Workload, ApplicationModule> matched =
          ModuleMatching.matchTo(
              Workloads.assembled(manifests.workloads()), modules, applicationsOf(stated));
      if (matched.values().stream().noneMatch(stated::covers)) {
        refuse(
            stated,
            "none of its workloads is seen to run the application; name its variables as FILE#KEY instead");
      }
      return new StatedFile(stated, Map.of(), List.of(), matched);
    } else if (beside.hasPods()) {
      return new StatedFile(stated, Map.of(), List.of(), Map.of());
    }
    WorkloadContainer data = manifests.withAllData();
    return new StatedFile(
        stated,
        WorkloadVariables.of(List.of(data), true),
        data.files().stream()
            .flatMap(file ->
                attached(file.name(), !SpringEnvironment.reads(file.name()), file.content()))
            .toList(),
        Map.of());
  }

  /** Code loads a file by its name, while a framework can take it as its main file. */
  private static Stream<AttachedFile> attached(
      String name, boolean asMainFile, ConfigFile content) {
    return Stream.of(name, asMainFile ? "application.yml" : name)
        .distinct()
        .map(each -> new AttachedFile(each, "", AttachedFile.Loading.ALWAYS, content));
  }

  List<ApplicationModule> applicationsOf(RuntimeFacts.Configuration stated) {
    return modules.withSources().stream()
        .filter(stated::covers)
        .filter(module -> modules.applications().contains(module) || modules.isService(module))
        .toList();
  }

  /** Returns why files cannot be used, each at the place that names the file. */
  List<Notice> errors() {
    return List.copyOf(errors);
  }

  private static boolean isVariable(ConfigEntry entry) {
    return VARIABLE.matcher(entry.key()).matches();
  }

  private Optional<ConfigFile> contentOf(RuntimeFacts.Configuration stated) {
    Optional<String> path =
        stated.location().isPresent()
            ? Optional.of(stated.file())
            : Folders.resolve("", stated.file());
    Optional<ConfigFile> whole = path.flatMap(files::file).flatMap(files::read);
    Optional<ConfigFile> part =
        whole.map(file -> stated.key().isEmpty() ? file : partOf(file, stated.key()));
    Optional<Notice> damage =
        Stream.concat(whole.stream(), part.stream())
            .flatMap(file -> file.notices().stream())
            .filter(notice -> notice.level() == Notice.Level.INCOMPLETE)
            .findFirst();
    if (path.isEmpty()) {
      refuse(
          stated, "it is outside the project, so only the command line or the build may name it");
    } else if (part.isEmpty()) {
      refuse(stated, "it is missing or excluded, or is no YAML, JSON, properties or .env file");
    } else if (damage.isPresent()) {
      refuse(stated, "line %s is malformed".formatted(damage.get().site().startLine()));
    } else if (part.get().entries().findAny().isEmpty()) {
      refuse(
          stated,
          stated.key().isEmpty()
              ? "it is empty"
              : "it has nothing under '%s'".formatted(stated.key()));
    } else {
      return Optional.of(part.get().mapEntries(StatedFileReader::withNamedItems));
    }
    return Optional.empty();
  }

  private ConfigFile partOf(ConfigFile file, String key) {
    return file.entries()
        .filter(entry -> entry.key().equals(key))
        .findFirst()
        .map(text -> files.embedded(key, text))
        .orElseGet(() ->
            file.mapEntries(entries ->
                entries.stream()
                    .filter(entry -> FlatKeys.isBelow(entry.key(), key))
                    .map(entry ->
                        entry.withKey(entry.key().substring(key.length()).replaceFirst("^\\.", "")))
                    .toList()));
  }

  /** Platforms list variables as items with a name and a value, or as NAME=VALUE. */
  private static List<ConfigEntry> withNamedItems(List<ConfigEntry> entries) {
    Map<String, String> names = new HashMap<>();
    for (ConfigEntry entry : entries) {
      Matcher item = NAME_OF_ITEM.matcher(entry.key());
      if (item.matches()) {
        names.put(item.group(1) + ".value", entry.value());
      }
    }
    return entries.stream()
        .map(entry -> {
          String[] pair = entry.value().split("=", 2);
          return pair.length == 2 && ITEM.matcher(entry.key()).matches()
              ? entry.withKey(pair[0]).withValue(pair[1])
              : entry.withKey(names.getOrDefault(entry.key(), entry.key()));
        })
        .toList();
  }

  private void refuse(RuntimeFacts.Configuration stated, String reason) {
    errors.add(StatedFile.refusal(stated, reason));
  }
}
