package dev.eoslint.analyzer.fixer;

import dev.eoslint.analyzer.source.path.AtomicFiles;
import dev.eoslint.analyzer.source.path.DirectFileAccess;
import dev.eoslint.analyzer.source.path.FileNames;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Adds files and lines to a project, and never replaces any. */
@DirectFileAccess("A run that writes files is never reused.")
final class NewFiles {
  private final Path root;
  private final List<InboxOutcome.Written> written = new ArrayList<>();

  NewFiles(Path root) {
    this.root = root;
  }

  List<InboxOutcome.Written> written() {
    return List.copyOf(written);
  }

  boolean exists(String path) {
    return Files.exists(FileNames.resolve(root, path), LinkOption.NOFOLLOW_LINKS);
  }

  /** Returns the text of a file, if there is one. */
  Optional<String> read(String path) throws IOException {
    return exists(path)
        ? Optional.of(Snapshot.read(FileNames.resolve(root, path)).text())
        : Optional.empty();
  }

  /** Writes a file, and throws if it exists. */
  void create(String path, String text) throws IOException {
    if (exists(path)) {
      throw new FileSystemException(path, null, "'" + path + "' exists already");
    }
    AtomicFiles.write(
        FileNames.resolve(root, path), out -> out.write(text.getBytes(StandardCharsets.UTF_8)));
    written.add(new InboxOutcome.Written(path, /* isNew= */ true));
  }

  /** Inserts lines into a file, in its encoding and with its line endings. */
  void insert(String path, int offset, String lines) throws IOException {
    Snapshot file = Snapshot.read(FileNames.resolve(root, path));
    String before = file.text().substring(0, offset);
    String added = (before.isEmpty() || before.endsWith("\n") ? "" : "\n") + lines;
    file.write(
        before
            + (file.text().contains("\r\n") ? added.replace("\n", "\r\n") : added)
            + file.text().substring(offset));
    written.add(new InboxOutcome.Written(path, /* isNew= */ false));
  }
}
