package dev.eoslint.analyzer.infra.deployment;

import dev.eoslint.analyzer.config.ConfigDocument;
import dev.eoslint.analyzer.config.ConfigurationFiles;
import dev.eoslint.analyzer.config.placeholder.Placeholders;
import dev.eoslint.analyzer.config.spring.ProfileActivation;
import dev.eoslint.analyzer.config.spring.SpringEnvironment;
import dev.eoslint.analyzer.config.spring.SpringNames;
import dev.eoslint.analyzer.model.ApplicationModule;
import dev.eoslint.analyzer.model.Environments;
import dev.eoslint.analyzer.project.Modules;
import dev.eoslint.analyzer.source.FileKind;
import dev.eoslint.analyzer.source.SourceFile;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Tells what the files in a module's jar say, before any environment is known. */
public final class PackagedSettings {
  private final ConfigurationFiles files;
  private final Map<ApplicationModule, List<SourceFile>> packaged;

  public PackagedSettings(ConfigurationFiles files, Modules modules) {
    this.files = files;
    this.packaged =
        Stream.of(FileKind.YAML, FileKind.PROPERTIES)
            .flatMap(kind -> files.ofKind(kind).stream())
            .filter(
                file -> SpringEnvironment.reads(file.path()) && file.folder().endsWith("resources"))
            .collect(Collectors.groupingBy(file -> modules.owning(file.path())));
  }

  /** Returns the files that Spring Boot finds at the root of the jar by itself. */
  public List<SourceFile> filesOf(ApplicationModule module) {
    return packaged.getOrDefault(module, List.of());
  }

  /**
   * Returns the documents that production can run with. A profile for development is among them if
   * the jar activates it and has none for production.
   */
  public List<ConfigDocument> documentsOf(ApplicationModule module) {
    List<SourceFile> own = filesOf(module);
    List<String> active =
        own.stream().anyMatch(file -> Environments.isProduction(file.name()))
            ? List.of()
            : Stream.of(ProfileActivation.PROPERTY, ProfileActivation.DEFAULT_PROPERTY)
                .flatMap(property -> texts(documents(own, List.of()), property))
                .toList();
    return documents(own, active);
  }

  private List<ConfigDocument> documents(List<SourceFile> own, List<String> active) {
    return own.stream()
        .filter(file ->
            !Environments.isDevelopment(file.name())
                || active.stream().anyMatch(profile -> file.name().contains("-" + profile + ".")))
        .flatMap(files::documents)
        .toList();
  }

  /** Returns the items that these documents give a property below {@code spring}. */
  public Stream<String> texts(ApplicationModule module, String property) {
    return texts(documentsOf(module), property);
  }

  private static Stream<String> texts(List<ConfigDocument> documents, String property) {
    return documents.stream()
        .flatMap(document -> document.entries().stream())
        .filter(entry ->
            entry.key().startsWith("spring.")
                && SpringNames.same(property, entry.key().split("\\[", 2)[0]))
        .map(entry ->
            Placeholders.parse(entry.value(), entry.site()).textByDefault().orElse(entry.value()))
        .flatMap(list -> Stream.of(list.split(",")))
        .map(String::strip);
  }
}
