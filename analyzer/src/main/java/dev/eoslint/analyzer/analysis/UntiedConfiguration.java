package dev.eoslint.analyzer.analysis;

import dev.eoslint.analyzer.config.ConfigEntry;
import dev.eoslint.analyzer.config.ConfigFile;
import dev.eoslint.analyzer.config.EmbeddedFile;
import dev.eoslint.analyzer.config.microprofile.MicroProfileConfig;
import dev.eoslint.analyzer.config.spring.SpringEnvironment;
import dev.eoslint.analyzer.knowledge.names.LibraryName;
import dev.eoslint.analyzer.model.AssumedSettings;
import dev.eoslint.analyzer.model.Client;
import dev.eoslint.analyzer.model.CoverageGap;
import dev.eoslint.analyzer.model.Environments;
import dev.eoslint.analyzer.model.IgnoredSetting;
import dev.eoslint.analyzer.model.KafkaApplication;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.source.FileKind;
import dev.eoslint.analyzer.source.SourceFile;
import dev.eoslint.analyzer.source.SourceText;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Finds the files and scripts that name one of the three settings, and reach no application. The
 * reader of Dockerfiles has its own gaps.
 */
record UntiedConfiguration(Workspace workspace, KafkaApplication application) {
  private static final Set<FileKind> KINDS =
      Set.of(
          FileKind.PROPERTIES,
          FileKind.YAML,
          FileKind.JSON,
          FileKind.HOCON,
          FileKind.DOTENV,
          FileKind.SHELL);

  List<CoverageGap> gapsIn(List<SourceFile> files, List<CoverageGap> known) {
    Set<String> tied = new HashSet<>();
    known.forEach(gap -> tied.add(gap.site().file()));
    Stream.<Client>concat(
            application.clients().stream(),
            application.consuming().assumedSettings().stream().map(AssumedSettings::source))
        .flatMap(client -> client.configs().stream())
        .flatMap(
            config ->
                Stream.concat(
                    config.settings().stream(),
                    config.ignored().stream().map(IgnoredSetting::setting)))
        .filter(setting -> LibraryName.GUARANTEE_KEY.matches(setting.key()))
        .flatMap(
            setting -> Stream.concat(Stream.of(setting.site()), setting.value().origins().stream()))
        .forEach(site -> tied.add(site.file()));
    application.producers().stream()
        .flatMap(producer -> producer.identities().stream())
        .flatMap(id -> id.value().origins().stream())
        .forEach(site -> tied.add(site.file()));
    return files.stream()
        .filter(
            file ->
                !FileKind.isDockerfile(file.path())
                    && file.matters()
                    && !file.test()
                    && KINDS.contains(file.kind()))
        .filter(
            file ->
                !tied.contains(file.path())
                    && !isPackaged(file)
                    && !Environments.isDevelopment(file.name()))
        .flatMap(this::mentionsIn)
        .map(
            site ->
                new CoverageGap(
                    site,
                    CoverageGap.Kind.UNKNOWN_SETTING,
                    "The Kafka settings in this file were not checked: no client is seen to get them.",
                    "If production uses them, name the file, or its part as FILE#KEY, under 'configuration' in the settings."))
        .toList();
  }

  /** In a tree without pipelines, a file is judged by itself, unless it is embedded in another. */
  private Stream<Site> mentionsIn(SourceFile file) {
    Optional<Site> first = firstMention(workspace.configuration().text(file));
    List<Site> embedded =
        first.flatMap(any -> workspace.configuration().read(file)).stream()
            .flatMap(ConfigFile::entries)
            .filter(
                entry ->
                    EmbeddedFile.isNamed(entry.key())
                        && LibraryName.GUARANTEE_KEY.matches(entry.value()))
            .map(ConfigEntry::keySite)
            .toList();
    return embedded.isEmpty() && !application.flows().isEmpty()
        ? first.stream()
        : embedded.stream();
  }

  private boolean isPackaged(SourceFile file) {
    return (SpringEnvironment.reads(file.path()) || MicroProfileConfig.reads(file.path()))
        && workspace.modules().withSources().contains(workspace.modules().owning(file.path()));
  }

  private static Optional<Site> firstMention(SourceText text) {
    return IntStream.rangeClosed(1, text.lineCount())
        .filter(
            number ->
                !text.line(number).stripLeading().startsWith("#")
                    && LibraryName.GUARANTEE_KEY.matches(text.line(number)))
        .mapToObj(number -> new Site(text.path(), number, 1, number, 1))
        .findFirst();
  }
}
