package dev.eoslint.analyzer.library;

import dev.eoslint.analyzer.source.path.Disk;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;
import org.jspecify.annotations.Nullable;

/**
 * A zip file whose entries are read up to a size. It is open between a read and {@link #close}.
 * Thread-safe.
 */
final class Archive implements AutoCloseable {
  static final int MAX_ENTRY_SIZE = 4 << 20;

  private final Path location;
  private @Nullable ZipFile open;

  Archive(Path location) {
    this.location = location;
  }

  synchronized Stream<? extends ZipEntry> entries() throws IOException {
    return zip().stream();
  }

  synchronized boolean has(String name) throws IOException {
    return zip().getEntry(name) != null;
  }

  /** Returns nothing for an entry that is absent. The size that an entry claims is not trusted. */
  synchronized Optional<byte[]> read(String name) throws IOException {
    ZipEntry entry = zip().getEntry(name);
    if (entry == null) {
      return Optional.empty();
    }
    try (InputStream in = zip().getInputStream(entry)) {
      byte[] content = in.readNBytes(MAX_ENTRY_SIZE + 1);
      CRC32 check = new CRC32();
      check.update(content);
      if (content.length != entry.getSize() || check.getValue() != entry.getCrc()) {
        throw new ZipException("The entry does not match its checksum: " + name);
      }
      return Optional.of(content);
    }
  }

  private ZipFile zip() throws IOException {
    ZipFile zip = open == null ? Disk.openArchive(location) : open;
    open = zip;
    return zip;
  }

  @Override
  public synchronized void close() {
    ZipFile zip = open;
    open = null;
    try {
      if (zip != null) {
        zip.close();
      }
    } catch (IOException ignored) {
      // Nothing was written, so nothing is lost.
    }
  }
}
