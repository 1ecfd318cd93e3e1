package dev.eoslint.analyzer.infra.deployment;

import dev.eoslint.analyzer.config.ConfigurationFiles;
import dev.eoslint.analyzer.config.spring.SpringEnvironment;
import dev.eoslint.analyzer.knowledge.names.Folders;
import dev.eoslint.analyzer.model.ApplicationModule;
import dev.eoslint.analyzer.model.Environments;
import dev.eoslint.analyzer.project.Modules;
import dev.eoslint.analyzer.source.SourceFile;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Finds the folder that a config server serves by the names of its files, where no server in the
 * repository tells. It may be a clone of the server's Git repository, or be mounted into its image.
 *
 * @param all the YAML and properties files that are in no application's jar as its own
 */
record ServedFolders(ConfigurationFiles files, Modules modules, List<SourceFile> all) {

  /**
   * Returns the folders with Spring's settings in a file that is called as one of {@code names}. A
   * folder of that name with an {@code application} file counts as the one around it.
   */
  List<String> naming(List<String> names) {
    return all.stream()
        .flatMap(file ->
            names.stream()
                .flatMap(name -> folderOf(file, name).stream())
                .filter(any -> hasSpringSettings(file.folder())))
        .distinct()
        .sorted()
        .toList();
  }

  private Optional<String> folderOf(SourceFile file, String name) {
    boolean ofFile = ServedConfiguration.isOf(name, file) && !SpringEnvironment.reads(file.name());
    boolean ofFolder =
        Folders.name(file.folder()).equals(name)
            && (ofFile || ServedConfiguration.isOf("application", file))
            && modules.withSources().stream().noneMatch(it -> it.root().equals(file.folder()));
    return ofFolder
        ? Optional.of(Folders.parent(file.folder()))
        : Optional.of(file.folder()).filter(any -> ofFile);
  }

  /** Returns false for manifests, workflows and the like, which are also named after services. */
  private boolean hasSpringSettings(String folder) {
    return all.stream()
        .filter(file -> file.folder().equals(folder))
        .flatMap(files::documents)
        .flatMap(document -> document.entries().stream())
        .anyMatch(entry -> entry.key().startsWith("spring."));
  }

  /**
   * Returns the folder that is nearest to a client, and of several stages that of production.
   * Returns nothing if that leaves a choice, or only a folder for development.
   */
  static Optional<String> choose(List<String> folders, ApplicationModule client) {
    return Folders.upwardsFrom(client.root()).stream()
        .map(around ->
            folders.stream()
                .filter(folder -> Folders.upwardsFrom(folder).contains(around))
                .map(folder -> new Candidate(folder, folder.substring(around.length())))
                .toList())
        .filter(near -> !near.isEmpty())
        .findFirst()
        .flatMap(near ->
            Stream.<Predicate<String>>of(
                    path -> !Environments.isDevelopment(path), Environments::isProduction)
                .map(test -> near.stream().filter(each -> test.test(each.below())).toList())
                .filter(left -> left.size() == 1)
                .findFirst())
        .map(left -> left.getFirst().folder());
  }

  /** A folder, and its path below the project that it shares with the client. */
  private record Candidate(String folder, String below) {}
}
