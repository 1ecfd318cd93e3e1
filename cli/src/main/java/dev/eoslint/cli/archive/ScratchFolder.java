package dev.eoslint.cli.archive;

import dev.eoslint.analyzer.source.path.DirectFileAccess;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Comparator;
import java.util.stream.Stream;

/**
 * The folder in which an archive is drafted. One process at a time has one in a cache, so any other
 * that it finds there was left by a run that was interrupted.
 *
 * @param lock holds the cache's lock, which the system frees when the process ends
 */
@DirectFileAccess("It belongs to a program of its own.")
record ScratchFolder(Path path, FileChannel lock) implements AutoCloseable {

  private static final String PREFIX = ".archive";

  /**
   * Waits until no other process drafts in {@code cache}, and replaces the folders of earlier ones.
   */
  static ScratchFolder in(Path cache) throws IOException {
    FileChannel lock =
        FileChannel.open(
            cache.resolve("classes.lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    try {
      lock.lock();
      try (DirectoryStream<Path> leftovers = Files.newDirectoryStream(cache, PREFIX + "[0-9]*")) {
        for (Path leftover : leftovers) {
          delete(leftover);
        }
      }
      return new ScratchFolder(Files.createTempDirectory(cache, PREFIX), lock);
    } catch (IOException | RuntimeException failure) {
      lock.close();
      throw failure;
    }
  }

  @Override
  public void close() throws IOException {
    try (lock) {
      delete(path);
    }
  }

  /** Deletes what it can. Java writes archives read-only, which Windows does not delete. */
  private static void delete(Path folder) throws IOException {
    try (Stream<Path> tree = Files.walk(folder)) {
      for (Path each : tree.sorted(Comparator.reverseOrder()).toList()) {
        var unusedWritable = each.toFile().setWritable(true);
        var unusedDeleted = each.toFile().delete();
      }
    }
  }
}
