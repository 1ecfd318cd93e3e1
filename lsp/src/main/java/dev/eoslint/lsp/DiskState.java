package dev.eoslint.lsp;

import dev.eoslint.analyzer.baseline.BaselineFile;
import dev.eoslint.analyzer.lint.LintSettings;
import dev.eoslint.analyzer.lint.peer.PeerPaths;
import dev.eoslint.analyzer.model.RuntimeFacts;
import dev.eoslint.analyzer.source.WatchedPaths;
import dev.eoslint.analyzer.source.path.Disk;
import dev.eoslint.analyzer.source.path.FileNames;
import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The sizes and times of the files of a project, to find the changes that no editor reports. */
final class DiskState {

  private final Map<Path, Stamp> stamps = new HashMap<>();

  private DiskState() {}

  static DiskState of(Path root) {
    DiskState state = new DiskState();
    try {
      // The root alone may be a link.
      for (Path entry : Disk.list(root)) {
        Files.walkFileTree(
            entry, state.new Visitor(WatchedPaths::isSkipped, DiskState::bearsOnRuns));
      }
    } catch (IOException gone) {
      state.stamps.clear();
    }
    return state;
  }

  /** Returns the state of these files, and of all files in these folders. */
  static DiskState ofTrees(List<Path> paths) {
    DiskState state = new DiskState();
    for (Path path : paths) {
      try {
        Files.walkFileTree(path, state.new Visitor(folder -> false, file -> true));
      } catch (IOException rebuilt) {
        // The next poll sees the rest, as a change.
      }
    }
    return state;
  }

  Set<Path> files() {
    return Set.copyOf(stamps.keySet());
  }

  /** Returns the state of the maps of peers, which may lie where no editor watches. */
  static DiskState ofPeers(Path root, LintSettings settings) {
    DiskState state = new DiskState();
    for (RuntimeFacts.PeerEntry entry : settings.runtime().peers()) {
      for (Path file : PeerPaths.find(root, entry)) {
        try {
          state.stamps.put(file, new Stamp(Files.size(file), Files.getLastModifiedTime(file)));
        } catch (IOException gone) {
          state.stamps.remove(file);
        }
      }
    }
    return state;
  }

  /** Returns whether a run, its settings or its baseline may come from a file of this name. */
  static boolean bearsOnRuns(Path file) {
    return WatchedPaths.mayBeRead(file) || BaselineFile.isNamed(FileNames.name(file));
  }

  /** Returns the files that were created, changed or deleted. */
  Set<Path> changesSince(DiskState earlier) {
    return Stream.concat(stamps.keySet().stream(), earlier.stamps.keySet().stream())
        .filter(file -> !Objects.equals(stamps.get(file), earlier.stamps.get(file)))
        .collect(Collectors.toUnmodifiableSet());
  }

  private record Stamp(long size, FileTime modified) {}

  private final class Visitor extends SimpleFileVisitor<Path> {

    private final Predicate<Path> skippedFolders;
    private final Predicate<Path> wantedFiles;

    Visitor(Predicate<Path> skippedFolders, Predicate<Path> wantedFiles) {
      this.skippedFolders = skippedFolders;
      this.wantedFiles = wantedFiles;
    }

    @Override
    public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes attributes) {
      return skippedFolders.test(folder) ? FileVisitResult.SKIP_SUBTREE : FileVisitResult.CONTINUE;
    }

    @Override
    public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
      if (wantedFiles.test(file)) {
        stamps.put(file, new Stamp(attributes.size(), attributes.lastModifiedTime()));
      }
      return FileVisitResult.CONTINUE;
    }

    @Override
    public FileVisitResult visitFileFailed(Path file, IOException unreadable) {
      return FileVisitResult.CONTINUE;
    }
  }
}
