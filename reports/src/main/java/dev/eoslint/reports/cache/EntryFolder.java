package dev.eoslint.reports.cache;

import dev.eoslint.analyzer.source.path.DirectFileAccess;
import dev.eoslint.analyzer.source.path.Disk;
import dev.eoslint.analyzer.source.path.FileNames;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.MessageDigest;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;

/**
 * A folder of entries by key, from which those that were used longest ago are dropped.
 *
 * <p>The folder can lie in a checkout, where a pull request could bring a forged entry. So names
 * and seals depend on a private file with random content, and on that file's identity and time,
 * which a checkout cannot choose.
 */
@DirectFileAccess("It reads only the cache.")
final class EntryFolder {

  static final int MAX_ENTRIES = 2048;
  static final int MAX_ENTRY_BYTES = 32 << 20;
  static final long MAX_BYTES = 128L << 20;

  private static final String IDENTITY = "eoslint-identity";
  private static final String ENDING = ".eoslint-entry";
  private static final int DIGEST_LENGTH = 64;

  private final Path folder;
  private final String identity;

  private EntryFolder(Path folder, String identity) {
    this.folder = folder;
    this.identity = identity;
  }

  /** Opens or creates the folder. */
  static EntryFolder open(Path folder) throws IOException {
    if (!Files.isDirectory(folder)) {
      Files.createDirectories(folder);
    }
    Path file = folder.resolve(IDENTITY);
    if (!isPrivate(file) || Files.size(file) != DIGEST_LENGTH) {
      replace(file, ascii(Digest.of(UUID.randomUUID().toString())));
    }
    BasicFileAttributes state = Files.readAttributes(file, BasicFileAttributes.class);
    return new EntryFolder(
        folder,
        Digest.of(
            Files.readAllBytes(file),
            String.valueOf(state.fileKey()),
            state.lastModifiedTime().to(TimeUnit.NANOSECONDS)));
  }

  /**
   * Returns what {@link #write} has stored under this key in this very folder.
   *
   * @throws IOException if the entry is missing or damaged
   */
  byte[] read(String key) throws IOException {
    Path file = fileOf(key);
    if (!isPrivate(file)) {
      throw new NoSuchFileException(file.toString());
    }
    try (InputStream in = Files.newInputStream(file)) {
      byte[] seal = in.readNBytes(DIGEST_LENGTH);
      byte[] content = in.readNBytes(MAX_ENTRY_BYTES);
      if (!MessageDigest.isEqual(seal, seal(key, content))) {
        throw new IOException("The entry is damaged: " + file);
      }
      Files.setLastModifiedTime(file, FileTime.from(Instant.now()));
      return content;
    }
  }

  /** Stores an entry unless it is too large. Of two concurrent writers, one wins whole. */
  void write(String key, byte[] content) throws IOException {
    if (content.length <= MAX_ENTRY_BYTES) {
      replace(fileOf(key), seal(key, content), content);
    }
  }

  /** Drops entries until the folder is within its bounds. Other files are left alone. */
  void trim() throws IOException {
    record Stored(Path file, BasicFileAttributes state) {}
    List<Stored> entries = new ArrayList<>();
    for (Path file : Disk.list(folder)) {
      if (FileNames.name(file).endsWith(ENDING)) {
        entries.add(
            new Stored(
                file,
                Files.readAttributes(file, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS)));
      }
    }
    entries.sort(Comparator.comparing((Stored each) -> each.state().lastModifiedTime()).reversed());
    long bytes = 0;
    for (int index = 0; index < entries.size(); index++) {
      bytes += entries.get(index).state().size();
      if (index >= MAX_ENTRIES || bytes > MAX_BYTES) {
        Files.deleteIfExists(entries.get(index).file());
      }
    }
  }

  private Path fileOf(String key) {
    return folder.resolve(Digest.of(identity, key) + ENDING);
  }

  private byte[] seal(String key, byte[] content) {
    return ascii(Digest.of(identity, key, content));
  }

  private static byte[] ascii(String digest) {
    return digest.getBytes(StandardCharsets.US_ASCII);
  }

  private static boolean isPrivate(Path file) throws IOException {
    return Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)
        && (!file.getFileSystem().supportedFileAttributeViews().contains("posix")
            || PosixFilePermissions.toString(Files.getPosixFilePermissions(file))
                .endsWith("------"));
  }

  /**
   * Unlike a report, the file is private, as temporary files are, and is never written through a
   * link.
   */
  private static void replace(Path file, byte[]... parts) throws IOException {
    Path unfinished = Files.createTempFile(file.resolveSibling(""), "unfinished-", ENDING);
    try {
      try (OutputStream out = Files.newOutputStream(unfinished)) {
        for (byte[] part : parts) {
          out.write(part);
        }
      }
      Files.move(unfinished, file, StandardCopyOption.ATOMIC_MOVE);
    } finally {
      Files.deleteIfExists(unfinished);
    }
  }
}
