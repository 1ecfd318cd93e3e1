package dev.eoslint.analyzer.source;

import dev.eoslint.analyzer.source.ignore.GitIgnores;
import dev.eoslint.analyzer.source.ignore.TreePath;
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
}
