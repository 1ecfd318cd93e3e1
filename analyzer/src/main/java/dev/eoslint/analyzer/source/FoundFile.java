package dev.eoslint.analyzer.source;

import dev.eoslint.analyzer.source.ignore.TreePath;
import java.nio.file.Path;
import java.util.Optional;

/**
 * A file of a kind that is read, found but not read yet.
 *
 * @param path its path inside the root
 * @param location its absolute path
 * @param kind what language it is written in
 * @param size its size in bytes
 * @param target for a symbolic link, the path of its target inside the root
 */
record FoundFile(
    TreePath path, Path location, FileKind kind, Scope scope, long size, Optional<String> target) {

  FoundFile with(Scope other) {
    return new FoundFile(path, location, kind, other, size, target);
  }

  boolean test() {
    return scope == Scope.TESTS;
  }
}
