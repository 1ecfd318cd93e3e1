package dev.eoslint.analyzer.source.ignore;

import dev.eoslint.analyzer.source.path.Disk;
import dev.eoslint.analyzer.source.path.FileNames;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;

/**
 * The files that Git tracks. They come from its index rather than from the command, which a run
 * needs only to compare revisions.
 *
 * @see <a href="https://git-scm.com/docs/index-format">The index format in the documentation of
 *     Git</a>
 */
public final class TrackedFiles {
  private static final TrackedFiles NONE = new TrackedFiles("", new TreeSet<>());
  private static final int SIGNATURE = 0x44495243;
  private static final int STAT_LENGTH = 40;
  private static final int EXTENDED = 0x4000;
  private static final int NAME_LENGTH = 0xFFF;
  private static final String LINK = "gitdir:";

  private final String prefix;
  private final NavigableSet<String> paths;

  private TrackedFiles(String prefix, NavigableSet<String> paths) {
    this.prefix = prefix;
    this.paths = paths;
  }

  /** Returns those of the repository around a folder; none if its index cannot be read. */
  public static TrackedFiles around(Path root) {
    for (Path top = root; top != null; top = top.getParent()) {
      Path git = top.resolve(".git");
      if (Disk.exists(git)) {
        try {
          return new TrackedFiles(
              top.equals(root) ? "" : TreePath.of(top, root) + "/",
              pathsIn(Disk.readAllBytes(folderOf(git).resolve("index"))));
        } catch (IOException | InvalidPathException unreadable) {
          return NONE;
        }
      }
    }
    return NONE;
  }

  /** Returns whether a file is tracked, or a folder holds one that is. */
  public boolean has(TreePath path) {
    String folder = prefix + path + "/";
    String next = paths.ceiling(folder);
    return paths.contains(prefix + path) || (next != null && next.startsWith(folder));
  }

  /** Returns Git's folder, which a linked work tree or a submodule names in a file. */
  private static Path folderOf(Path git) throws IOException {
    return Disk.isDirectory(git)
        ? git
        : FileNames.resolve(
            git.resolveSibling(""),
            new String(Disk.readAllBytes(git), StandardCharsets.UTF_8).replace(LINK, "").strip());
  }

  /** Returns the paths in an index, which does not say whether its hashes are SHA-1 or SHA-256. */
  private static NavigableSet<String> pathsIn(byte[] index) {
    return pathsIn(index, 20).or(() -> pathsIn(index, 32)).orElseGet(TreeSet::new);
  }

  private static Optional<NavigableSet<String>> pathsIn(byte[] index, int hashLength) {
    NavigableSet<String> paths = new TreeSet<>();
    ByteBuffer in = ByteBuffer.wrap(index);
    try {
      if (in.getInt() != SIGNATURE) {
        return Optional.empty();
      }
      boolean compressed = in.getInt() >= 4;
      byte[] name = {};
      for (int left = in.getInt(); left > 0; left--) {
        int start = in.position();
        int flags = in.position(start + STAT_LENGTH + hashLength).getShort();
        if ((flags & EXTENDED) != 0) {
          in.getShort();
        }
        name = withRest(name, compressed ? name.length - number(in) : 0, in);
        if (Math.min(name.length, NAME_LENGTH) != (flags & NAME_LENGTH)) {
          return Optional.empty();
        } else if (!compressed) {
          in.position(start + (in.position() - start + 7) / 8 * 8);
        }
        paths.add(new String(name, StandardCharsets.UTF_8));
      }
      return Optional.of(paths);
    } catch (BufferUnderflowException
        | IllegalArgumentException
        | IndexOutOfBoundsException damaged) {
      return Optional.empty();
    }
  }

  /** Returns the first bytes of the previous name, followed by those up to the next NUL. */
  private static byte[] withRest(byte[] previous, int kept, ByteBuffer in) {
    ByteArrayOutputStream name = new ByteArrayOutputStream();
    name.write(previous, 0, kept);
    for (byte next = in.get(); next != 0; next = in.get()) {
      name.write(next);
    }
    return name.toByteArray();
  }

  /** Returns a number in Git's encoding of variable length. */
  private static int number(ByteBuffer in) {
    byte next = in.get();
    int number = next & 0x7F;
    while (next < 0) {
      next = in.get();
      number = ((number + 1) << 7) | (next & 0x7F);
    }
    return number;
  }
}
