package dev.eoslint.analyzer.source;

import dev.eoslint.analyzer.source.ignore.GitIgnore;
import dev.eoslint.analyzer.source.path.Disk;
import dev.eoslint.analyzer.source.path.FileNames;
import java.io.IOException;
import java.nio.file.Path;

/** Tells whoever watches a tree which of its changes can bear on a run. */
public final class WatchedPaths {

  private WatchedPaths() {}

  /** Returns whether a run may read a file of this name. */
  public static boolean mayBeRead(Path file) {
    String name = FileNames.name(file);
    return FileKind.inTree(name).isPresent() || name.equals(GitIgnore.FILE_NAME);
  }

  /** Returns whether a folder belongs to a tool or holds the output of a build. */
  public static boolean isSkipped(Path folder) {
    String name = FileNames.name(folder);
    return ProjectLayout.isNeverRead(name)
        || (ProjectLayout.isBuildOutput(name) && liesInModule(folder));
  }

  private static boolean liesInModule(Path folder) {
    Path parent = folder.getParent();
    try {
      return parent != null
          && ProjectLayout.isModule(Disk.list(parent).stream().map(FileNames::name).toList());
    } catch (IOException gone) {
      return false;
    }
  }
}
