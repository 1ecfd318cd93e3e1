package dev.eoslint.analyzer.fixer;

import dev.eoslint.analyzer.source.Encoding;
import dev.eoslint.analyzer.source.SourceFile;
import dev.eoslint.analyzer.source.SourceTree;
import dev.eoslint.analyzer.source.index.FileBytes;
import dev.eoslint.analyzer.source.path.AtomicFiles;
import dev.eoslint.analyzer.source.path.DirectFileAccess;
import dev.eoslint.analyzer.source.path.FileNames;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFilePermission;
import java.util.Arrays;

/** A file as it was before any fix, with what it takes to write other text the same way. */
@DirectFileAccess("A run that fixes files is never reused.")
final class Snapshot {

  private static final String CHANGED = "it changed after it was read";

  private static final String BYTE_ORDER_MARK = "\uFEFF";

  private final Path location;
  private final byte[] bytes;
  private final String text;
  private final Encoding encoding;

  private Snapshot(Path location, byte[] bytes, Encoding encoding) {
    this.location = location;
    this.bytes = bytes;
    this.text = encoding.decode(FileBytes.of(bytes));
    this.encoding = encoding;
  }

  /**
   * Reads a file of {@code sources}.
   *
   * @throws IOException if it has another text now, or its text would not give the same bytes again
   */
  static Snapshot read(SourceFile file, SourceTree sources) throws IOException {
    FileBytes content = FileBytes.of(Files.readAllBytes(file.location()));
    Encoding encoding = sources.encodingOf(file, content);
    encoding.requireRoundTrip(content);
    Snapshot snapshot = new Snapshot(file.location(), content.bytes(), encoding);
    if (!snapshot.text.equals(sources.text(file).content())) {
      throw snapshot.refusal(CHANGED);
    }
    return snapshot;
  }

  Path location() {
    return location;
  }

  String text() {
    return text;
  }

  /** Returns the change to {@code fixed}, with the byte order mark that a patch has to match. */
  FileChange changeTo(String path, String fixed) {
    // Git and patch find no lines in UTF-16 or UTF-32, so their diff is only for reading.
    if (encoding.charset().name().matches("UTF-(?:16|32).*")) {
      return new FileChange(path, text, fixed, StandardCharsets.UTF_8);
    }
    String start = encoding.markLength() > 0 ? BYTE_ORDER_MARK : "";
    return new FileChange(path, start + text, start + fixed, encoding.charset());
  }

  /**
   * Replaces the file atomically.
   *
   * @throws IOException if it changed since it was read or cannot be written; it is as it was then
   */
  void write(String fixed) throws IOException {
    byte[] wanted = encoding.encode(fixed);
    byte[] present = Files.readAllBytes(location);
    // Links can lead to one file under two names.
    if (Arrays.equals(present, wanted)) {
      return;
    } else if (!Arrays.equals(present, bytes)) {
      throw refusal(CHANGED);
    } else if (isReadOnly()) {
      throw refusal("it is read-only");
    } else if (!encoding.decode(FileBytes.of(wanted)).equals(fixed)) {
      throw refusal("the fix cannot be written in " + encoding.charset());
    }
    AtomicFiles.write(location, out -> out.write(wanted));
  }

  /** The superuser may write any file, but its permissions still say what is wanted. */
  private boolean isReadOnly() throws IOException {
    PosixFileAttributeView view =
        Files.getFileAttributeView(location, PosixFileAttributeView.class);
    return !Files.isWritable(location)
        || (view != null
            && !view.readAttributes().permissions().contains(PosixFilePermission.OWNER_WRITE));
  }

  private IOException refusal(String reason) {
    return new FileSystemException(FileNames.toString(location), null, reason);
  }
}
