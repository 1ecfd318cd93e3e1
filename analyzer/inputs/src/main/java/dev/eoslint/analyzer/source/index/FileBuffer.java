package dev.eoslint.analyzer.source.index;

import dev.eoslint.analyzer.source.path.Disk;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.Arrays;

/** Reads one file after the other into the same memory. For one thread. */
public final class FileBuffer {

  /** How many files are worth a thread, with a buffer of its own, that reads them. */
  public static final int FILES_PER_THREAD = 8;

  private static final int CHUNK = 1 << 16;

  private byte[] bytes = new byte[0];

  /**
   * Reads a file from its start.
   *
   * @param expected the likely size in bytes; a right guess saves a system call
   * @param limit how many bytes to read at most
   * @return what was read; it is gone with the next call
   */
  public FileBytes read(Path path, long expected, int limit) throws IOException {
    int likely = (int) Math.min(expected, limit);
    int length = 0;
    try (InputStream stream = Disk.newInputStream(path)) {
      while (length < limit) {
        // One byte more than expected, so that a shorter read shows the end of the file.
        int wanted = length <= likely ? likely + 1 - length : CHUNK;
        int requested = Math.min(wanted, limit - length);
        reserve(length + requested);
        int count = stream.read(bytes, length, requested);
        length += Math.max(count, 0);
        if (count < 0 || (length == likely && count < requested)) {
          break;
        }
      }
    }
    return new FileBytes(bytes, length);
  }

  private void reserve(int size) {
    if (bytes.length < size) {
      bytes = Arrays.copyOf(bytes, Math.max(size, 2 * bytes.length));
    }
  }
}
