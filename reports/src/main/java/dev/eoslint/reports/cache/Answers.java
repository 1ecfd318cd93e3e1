package dev.eoslint.reports.cache;

import dev.eoslint.analyzer.git.MergeBase;
import dev.eoslint.analyzer.source.GeneratedFiles;
import dev.eoslint.analyzer.source.RelevantFiles;
import dev.eoslint.analyzer.source.git.GitException;
import dev.eoslint.analyzer.source.ignore.TrackedFiles;
import dev.eoslint.analyzer.source.path.DirectFileAccess;
import dev.eoslint.analyzer.source.path.Disk;
import dev.eoslint.analyzer.source.path.FileNames;
import dev.eoslint.analyzer.source.path.RunInput;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.zip.CRC32;
import java.util.zip.CRC32C;
import java.util.zip.Checksum;

/** Asks the questions of a run again. */
@DirectFileAccess("It reads the inputs in order to compare them.")
final class Answers {

  /** Larger files are data, which a run at most searches for a word. */
  private static final long LARGEST_HASHED = 16L << 20;

  /** Reading more would take longer than the run, which stops early in such a file. */
  private static final long LARGEST_READ = 1L << 30;

  private static final int CHUNK = 1 << 16;

  private Answers() {}

  /** Returns a text that changes with the answer; empty if the question cannot be asked twice. */
  static Optional<String> to(RunInput input) {
    Path path = input.path();
    List<String> arguments = input.arguments();
    try {
      return switch (input.kind()) {
        case TYPE -> Optional.of(type(path, /* withSize= */ false));
        case ATTRIBUTES -> Optional.of(type(path, /* withSize= */ true));
        case REAL_PATH -> Optional.of(FileNames.toString(path.toRealPath()));
        case CONTENT -> content(path, LARGEST_HASHED);
        case ARCHIVE -> content(path, 0);
        case ENTRIES -> Optional.of(names(Disk.list(path)));
        case SUBFOLDERS -> Optional.of(names(Disk.subfolders(path)));
        case RELEVANT_ENTRIES -> Optional.of(names(RelevantFiles.in(path)));
        case GENERATED_FILES ->
            Optional.of(
                Digest.of(
                    GeneratedFiles.in(path).stream()
                        .map(path::relativize)
                        .map(FileNames::toString)
                        .collect(Collectors.joining("\n"))));
        case MODIFICATION_TIME -> Optional.of(Files.getLastModifiedTime(path).toString());
        case OLDER -> {
          Path other = FileNames.resolve(Path.of(""), arguments.get(0));
          Duration margin = Duration.ofMillis(Long.parseLong(arguments.get(1)));
          yield Optional.of(Boolean.toString(Disk.isOlder(path, other, margin)));
        }
        case MERGE_BASE -> Optional.of(MergeBase.find(path, arguments.get(0)).state());
        case TRACKED_FILES -> Optional.of(Digest.of(TrackedFiles.below(path).state()));
        // It cannot change during a run, and CachedRun has its value among the options.
        case BUILD_PROPERTY -> Optional.of("");
        case SCRATCH_FOLDER -> Optional.empty();
      };
    } catch (FileSystemException missingOrDenied) {
      return Optional.of(missingOrDenied.getClass().getName());
    } catch (IOException | GitException failure) {
      return Optional.empty();
    }
  }

  /** Returns a value that changes whenever a file is written, even if its content is restored. */
  static Map<String, Object> writeStamp(Path file) {
    boolean unix = file.getFileSystem().supportedFileAttributeViews().contains("unix");
    try {
      return Files.readAttributes(file, unix ? "unix:size,ctime,ino" : "size,lastModifiedTime");
    } catch (IOException missing) {
      return Map.of();
    }
  }

  private static String type(Path path, boolean withSize) throws IOException {
    BasicFileAttributes own =
        Files.readAttributes(path, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
    if (!own.isSymbolicLink()) {
      return type(own, withSize);
    }
    return Files.exists(path)
        ? "link to " + type(Files.readAttributes(path, BasicFileAttributes.class), withSize)
        : "broken link";
  }

  private static String type(BasicFileAttributes attributes, boolean withSize) {
    if (attributes.isRegularFile()) {
      return withSize ? "file of " + attributes.size() : "file";
    }
    return attributes.isDirectory() ? "folder" : "other";
  }

  private static String names(List<Path> entries) {
    return entries.stream().map(FileNames::name).sorted().collect(Collectors.joining("/", "/", ""));
  }

  private static Optional<String> content(Path file, long largestHashed) throws IOException {
    BasicFileAttributes attributes = Files.readAttributes(file, BasicFileAttributes.class);
    // Reading a pipe or a descriptor, as in --classpath @/dev/stdin, would leave the run nothing.
    if (!attributes.isRegularFile()
        || file.startsWith("/dev/fd")
        || file.startsWith("/dev/stdin")
        || attributes.size() > LARGEST_READ) {
      return Optional.empty();
    }
    return Optional.of(
        attributes.size() > largestHashed
            ? checksums(file)
            : Digest.of((Object) Files.readAllBytes(file)));
  }

  /** Processors compute both in hardware, while SHA-256 of a class path would take a second. */
  private static String checksums(Path file) throws IOException {
    Checksum first = new CRC32();
    Checksum second = new CRC32C();
    byte[] chunk = new byte[CHUNK];
    long size = 0;
    try (InputStream in = Files.newInputStream(file)) {
      for (int count = in.read(chunk); count >= 0; count = in.read(chunk)) {
        first.update(chunk, 0, count);
        second.update(chunk, 0, count);
        size += count;
      }
    }
    return size + " " + first.getValue() + " " + second.getValue();
  }
}
