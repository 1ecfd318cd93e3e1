package dev.eoslint.analyzer.source;

import dev.eoslint.analyzer.source.ignore.GitIgnores;
import dev.eoslint.analyzer.source.ignore.TreePath;
import dev.eoslint.analyzer.source.path.Disk;
import dev.eoslint.analyzer.source.path.FileNames;
import java.io.IOException;
import java.nio.file.LinkOption;
import java.nio.file.Path;

/**
 * A folder to look into.
 *
 * @param path its path inside the root
 * @param location its absolute path
 * @param ignores the rules of the folders above it
 */
record Folder(TreePath path, Path location, Scope scope, GitIgnores ignores) {

  Folder with(Scope other) {
    return new Folder(path, location, other, ignores);
  }

  /** Returns the name of the folder, empty for the root of the file system. */
  String name() {
    Path name = location.getFileName();
    return name == null ? "" : name.toString();
  }

  /** Compares names, since some file systems find {@code Build} when asked for {@code build}. */
  boolean exists() {
    try {
      return Disk.isDirectory(location, LinkOption.NOFOLLOW_LINKS)
          && Disk.subfolders(location.resolveSibling("")).stream()
              .map(FileNames::name)
              .anyMatch(name()::equals);
    } catch (IOException gone) {
      return false;
    }
  }
}
