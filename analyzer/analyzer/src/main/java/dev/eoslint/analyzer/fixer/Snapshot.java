package dev.eoslint.analyzer.fixer;

import dev.eoslint.analyzer.source.DecodedText;
import dev.eoslint.analyzer.source.index.FileBytes;
import dev.eoslint.analyzer.source.path.AtomicFiles;
import dev.eoslint.analyzer.source.path.DirectFileAccess;
import dev.eoslint.analyzer.source.path.FileNames;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.Charset;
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
  private final Charset charset;
  private final byte[] mark;

  private Snapshot(Path location, byte[] bytes) {
    FileBytes content = new FileBytes(bytes, bytes.length);
    DecodedText decoded = DecodedText.of(content);
    this.location = location;
    this.bytes = bytes;
    this.text = decoded.content();
    this.charset =
        content
            .utf16()
            .orElse(decoded.guessed() ? StandardCharsets.ISO_8859_1 : StandardCharsets.UTF_8);
    this.mark = Arrays.copyOf(bytes, content.mark());
  }

  /**
   * Reads a file.
   *
   * @param analyzed the text that the analysis saw
   * @throws IOException if it has another text now, or its text would not give the same bytes again
   */
  static Snapshot read(Path location, String analyzed) throws IOException {
    Snapshot snapshot = new Snapshot(location, Files.readAllBytes(location));
    if (!Arrays.equals(snapshot.encode(snapshot.text), snapshot.bytes)) {
      throw snapshot.refusal("it is not valid " + snapshot.charset);
    } else if (!snapshot.text.equals(analyzed)) {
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
    boolean latin = charset.equals(StandardCharsets.ISO_8859_1);
    String start = mark.length > 0 && charset.equals(StandardCharsets.UTF_8) ? BYTE_ORDER_MARK : "";
    return new FileChange(
        path, start + text, start + fixed, latin ? charset : StandardCharsets.UTF_8);
  }

  /**
   * Replaces the file atomically.
   *
   * @throws IOException if it changed since it was read or cannot be written; it is as it was then
   */
  void write(String fixed) throws IOException {
    byte[] wanted = encode(fixed);
    byte[] present = Files.readAllBytes(location);
    // Links can lead to one file under two names.
    if (Arrays.equals(present, wanted)) {
      return;
    } else if (!Arrays.equals(present, bytes)) {
      throw refusal(CHANGED);
    } else if (isReadOnly()) {
      throw refusal("it is read-only");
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

  private byte[] encode(String content) {
    ByteArrayOutputStream encoded = new ByteArrayOutputStream();
    encoded.writeBytes(mark);
    encoded.writeBytes(content.getBytes(charset));
    return encoded.toByteArray();
  }

  private IOException refusal(String reason) {
    return new FileSystemException(FileNames.toString(location), null, reason);
  }
}
