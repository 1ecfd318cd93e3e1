package dev.eoslint.analyzer.kotlin;

import dev.eoslint.analyzer.source.ResolvedModule;
import dev.eoslint.analyzer.source.SourceFile;
import dev.eoslint.analyzer.source.SourceText;
import dev.eoslint.analyzer.source.path.Disk;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What a run is told of compiled Kotlin.
 *
 * @param modules what a build tool knows
 * @param folders the folders that the user has named, which hold for all modules
 * @param unsaved the files whose text in an editor replaces that on disk
 */
public record ClassLocations(
    List<ResolvedModule> modules, List<Path> folders, Map<Path, String> unsaved) {

  public ClassLocations {
    modules = List.copyOf(modules);
    folders = List.copyOf(folders);
    unsaved = Map.copyOf(unsaved);
  }

  private Optional<ResolvedModule> resolved(Path module) {
    return modules.stream().filter(each -> each.folder().normalize().equals(module)).findFirst();
  }

  List<Path> foldersOf(Path module) {
    List<Path> told =
        resolved(module)
            .map(each -> each.classes().folders())
            .filter(list -> !list.isEmpty())
            .orElse(folders);
    return told.isEmpty()
        ? ClassFolders.defaultsOf(module, resolved(module).map(ResolvedModule::output))
        : told;
  }

  /** Returns whether the class files {@code compiled} can be those of the file as it is now. */
  boolean isCurrent(Path module, SourceFile file, SourceText text, List<Path> compiled) {
    try {
      if (unsaved.containsKey(file.location())
          && !SourceText.read(file.location()).content().equals(text.content())) {
        return false;
      }
      return resolved(module).filter(each -> each.classes().current()).isPresent()
          || compiled.stream()
              .anyMatch(each -> !Disk.isOlder(each, file.location(), Duration.ZERO));
    } catch (IOException neverSaved) {
      return false;
    }
  }
}
