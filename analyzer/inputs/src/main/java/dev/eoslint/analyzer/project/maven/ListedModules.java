package dev.eoslint.analyzer.project.maven;

import dev.eoslint.analyzer.project.model.BuildFileException;
import dev.eoslint.analyzer.project.model.BuildSources;
import dev.eoslint.analyzer.source.SourceText;
import dev.eoslint.analyzer.source.path.Disk;
import dev.eoslint.analyzer.source.path.FileNames;
import java.io.IOException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;

/** The modules that a POM on disk lists, for finding a project before its tree is read. */
public final class ListedModules {
  private ListedModules() {}

  /**
   * Returns their folders; none if {@code folder} has no readable POM, which the analysis reports.
   */
  public static List<Path> of(Path folder) {
    Path file = folder.resolve(Pom.FILE_NAME);
    try {
      if (!Disk.isRegularFile(file) || Disk.size(file) > BuildSources.MAX_LENGTH) {
        return List.of();
      }
      String content = SourceText.read(file).content();
      return new Pom("", PomReader.read(content))
          .modules().stream().map(module -> FileNames.resolve(folder, module)).toList();
    } catch (IOException | BuildFileException | InvalidPathException unreadable) {
      return List.of();
    }
  }
}
