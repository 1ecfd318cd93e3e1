package dev.eoslint.analyzer.infra.deployment;

import dev.eoslint.analyzer.config.AttachedFile;
import dev.eoslint.analyzer.config.ConfigEntry;
import dev.eoslint.analyzer.config.ConfigFile;
import dev.eoslint.analyzer.config.ConfigurationFiles;
import dev.eoslint.analyzer.config.FlatKeys;
import dev.eoslint.analyzer.model.ApplicationModule;
import dev.eoslint.analyzer.model.RuntimeFacts;
import dev.eoslint.analyzer.model.Value;
import dev.eoslint.analyzer.project.Modules;
import dev.eoslint.analyzer.source.Folders;
import dev.eoslint.analyzer.source.Notice;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads the files that the user has named under {@code configuration}. */
public final class StatedConfiguration {
  private static final Pattern VARIABLE = Pattern.compile("[A-Z][A-Z0-9_]*");
  private static final Pattern NAME_OF_ITEM = Pattern.compile("(\\[\\d+])\\.name");
  private static final Pattern ITEM = Pattern.compile("\\[\\d+]");

  private final ConfigurationFiles files;
  private final Modules modules;
  private final List<Notice> errors = new ArrayList<>();

  public StatedConfiguration(ConfigurationFiles files, Modules modules) {
    this.files = files;
    this.modules = modules;
  }

  /** Returns {@code deployed} with each of the files over it, later ones winning. */
  public DeploymentEnvironment over(
      DeploymentEnvironment deployed, List<RuntimeFacts.Configuration> stated) {
    DeploymentEnvironment result = deployed;
    for (RuntimeFacts.Configuration each : stated) {
      List<ApplicationModule> applications =
          modules.withSources().stream()
              .filter(each::covers)
              .filter(
                  module -> modules.applications().contains(module) || modules.isService(module))
              .toList();
      if (applications.isEmpty()) {
        refuse(each, "there is no application in '%s'".formatted(each.folder()));
      }
      Optional<ConfigFile> content = read(each);
      if (content.isPresent()) {
        Map<String, Value> variables = new HashMap<>();
        content
            .get()
            .entries()
            .filter(StatedConfiguration::isVariable)
            .forEach(entry -> variables.put(entry.key(), Value.known(entry.value(), entry.site())));
        ConfigFile properties =
            content
                .get()
                .mapEntries(
                    entries -> entries.stream().filter(entry -> !isVariable(entry)).toList());
        // A framework takes it as its own file, and other code loads it by its name.
        List<AttachedFile> layers =
            Stream.of(Folders.name(each.file()), "application.yml")
                .distinct()
                .map(name -> new AttachedFile(name, properties))
                .toList();
        for (ApplicationModule application : applications) {
          result = result.with(application, layers, variables);
        }
      }
    }
    return result;
  }

  /** Returns why files cannot be used, each at the place that names the file. */
  public List<Notice> errors() {
    return List.copyOf(errors);
  }

  private static boolean isVariable(ConfigEntry entry) {
    return VARIABLE.matcher(entry.key()).matches();
  }

  private Optional<ConfigFile> read(RuntimeFacts.Configuration stated) {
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
      return Optional.of(part.get().mapEntries(StatedConfiguration::withNamedItems));
    }
    return Optional.empty();
  }

  private ConfigFile partOf(ConfigFile file, String key) {
    return file.entries()
        .filter(entry -> entry.key().equals(key))
        .findFirst()
        .map(text -> files.embedded(key, text))
        .orElseGet(
            () ->
                file.mapEntries(
                    entries ->
                        entries.stream()
                            .filter(entry -> FlatKeys.isBelow(entry.key(), key))
                            .map(
                                entry ->
                                    entry.withKey(
                                        entry
                                            .key()
                                            .substring(key.length())
                                            .replaceFirst("^\\.", "")))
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
        .map(
            entry -> {
              String[] pair = entry.value().split("=", 2);
              return pair.length == 2 && ITEM.matcher(entry.key()).matches()
                  ? entry.withKey(pair[0]).withValue(pair[1])
                  : entry.withKey(names.getOrDefault(entry.key(), entry.key()));
            })
        .toList();
  }

  private void refuse(RuntimeFacts.Configuration stated, String reason) {
    errors.add(
        new Notice(
            Notice.Level.INCOMPLETE,
            stated.site(),
            "The configuration '%s' cannot be used: %s.".formatted(stated.file(), reason)));
  }
}
