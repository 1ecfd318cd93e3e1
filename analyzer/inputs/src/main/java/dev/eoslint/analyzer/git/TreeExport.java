package dev.eoslint.analyzer.git;

import dev.eoslint.analyzer.knowledge.names.Folders;
import dev.eoslint.analyzer.source.SourceTree;
import dev.eoslint.analyzer.source.git.Git;
import dev.eoslint.analyzer.source.git.GitException;
import dev.eoslint.analyzer.source.path.Disk;
import dev.eoslint.analyzer.source.path.FileNames;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Copies the files of a commit out of the object database. Unlike {@code git archive} and {@code
 * git worktree}, this runs no filter or hook, ignores {@code export-ignore} and leaves no trace in
 * the repository.
 */
final class TreeExport {

  private static final String SYMBOLIC_LINK = "120000";
  private static final String SUBMODULE = "160000";

  /** As in Linux, which takes a longer chain for a loop. */
  private static final int MOST_LINKS = 40;

  private final Path workTree;
  private final Path target;
  private final Predicate<String> wanted;
  private final Set<String> folders = new HashSet<>();
  private final Map<Path, String> links = new LinkedHashMap<>();
  private final List<String> exported = new ArrayList<>();

  /** The files that no run reads by their own name. A link may still lead to one. */
  private final Map<Path, TreeEntry> skipped = new HashMap<>();

  private record TreeEntry(String mode, String object, String path, String repository) {
    /** Parses {@code <mode> <type> <object> TAB <path>}. */
    static TreeEntry parse(String line, String folder) {
      String[] fields = line.split("[ \t]", 4);
      return new TreeEntry(fields[0], fields[2], Folders.child(folder, fields[3]), folder);
    }
  }

  TreeExport(Path workTree, Path target, Predicate<String> wanted) {
    this.workTree = workTree;
    this.target = target;
    this.wanted = wanted;
  }

  List<String> export(String commit) throws GitException, IOException {
    exportRepository("", commit);
    for (Path link : List.copyOf(links.keySet())) {
      TreeEntry linked = wanted.test(FileNames.name(link)) ? skipped.remove(resolve(link)) : null;
      if (linked != null) {
        export(linked.repository(), List.of(linked));
      }
    }
    // Links come last, so that no file is written through one.
    for (Map.Entry<Path, String> link : links.entrySet()) {
      createLink(link.getKey(), link.getValue());
    }
    return List.copyOf(exported);
  }

  private void exportRepository(String folder, String commit) throws GitException, IOException {
    Git git = new Git(FileNames.resolve(workTree, folder));
    List<TreeEntry> files = new ArrayList<>();
    for (String line : git.records("ls-tree", "-r", "-z", commit)) {
      TreeEntry entry = TreeEntry.parse(line, folder);
      if (!isWritable(entry.path())) {
        continue;
      }
      // Folders without a wanted file still show where modules and tests are.
      if (folders.add(Folders.parent(entry.path()))) {
        Files.createDirectories(FileNames.resolve(target, Folders.parent(entry.path())));
      }
      if (entry.mode().equals(SUBMODULE)) {
        exportSubmodule(entry);
      } else if (entry.mode().equals(SYMBOLIC_LINK) || wanted.test(entry.path())) {
        files.add(entry);
      } else {
        skipped.put(FileNames.resolve(target, entry.path()), entry);
      }
    }
    export(folder, files);
  }

  /** Returns where a path leads once the links exist, also through links to folders. */
  private Path resolve(Path path) {
    Path resolved = path;
    for (int step = 0; step < MOST_LINKS; step++) {
      Optional<Path> link = links.keySet().stream().filter(resolved::startsWith).findFirst();
      if (link.isEmpty()) {
        break;
      }
      try {
        Path destination = FileNames.resolve(Path.of(""), links.getOrDefault(link.get(), ""));
        resolved =
            link.get()
                .resolveSibling(destination)
                .resolve(link.get().relativize(resolved))
                .normalize();
      } catch (InvalidPathException fromAnotherPlatform) {
        break;
      }
    }
    return resolved;
  }

  private void export(String repository, List<TreeEntry> files) throws GitException, IOException {
    new Git(FileNames.resolve(workTree, repository))
        .pipe(
            files.stream().map(TreeEntry::object).toList(),
            blobs -> {
              for (TreeEntry file : files) {
                write(file, nextBlob(blobs, file));
              }
            },
            "cat-file",
            "--batch",
            "--buffer");
  }

  private void exportSubmodule(TreeEntry submodule) throws GitException, IOException {
    Path checkout = FileNames.resolve(workTree, submodule.path());
    if (!Disk.exists(checkout.resolve(".git"))) {
      return;
    }
    if (new Git(checkout).query("cat-file", "-e", submodule.object()).isEmpty()) {
      throw new GitException(
          "The submodule '%s' lacks commit %s, which the merge base uses. Fetch its full history."
              .formatted(submodule.path(), submodule.object()));
    }
    exportRepository(submodule.path(), submodule.object());
  }

  /** A tree can hold names that Git would refuse to check out, such as {@code ..}. */
  private boolean isWritable(String path) {
    try {
      Path location = FileNames.resolve(target, path);
      return location.startsWith(target) && location.equals(location.normalize());
    } catch (InvalidPathException fromAnotherPlatform) {
      return false;
    }
  }

  private void write(TreeEntry file, byte[] content) throws IOException {
    Path location = FileNames.resolve(target, file.path());
    if (file.mode().equals(SYMBOLIC_LINK)) {
      links.put(location, new String(content, StandardCharsets.UTF_8));
    } else {
      Files.write(location, content);
      exported.add(file.path());
    }
  }

  /** Like Git, writes a plain file where the platform allows no link. */
  private static void createLink(Path link, String destination) throws IOException {
    try {
      Files.createSymbolicLink(link, FileNames.resolve(Path.of(""), destination));
    } catch (FileSystemException
        | UnsupportedOperationException
        | InvalidPathException unsupported) {
      Files.writeString(link, destination, StandardOpenOption.CREATE_NEW);
    }
  }

  /**
   * Reads {@code <object> blob <size> LF <content> LF}, cut off where the analysis refuses a file.
   */
  private static byte[] nextBlob(InputStream blobs, TreeEntry file) throws IOException {
    StringBuilder header = new StringBuilder();
    for (int next = blobs.read(); next >= 0 && next != '\n'; next = blobs.read()) {
      header.append((char) next);
    }
    String prefix = file.object() + " blob ";
    if (header.indexOf(prefix) != 0) {
      throw new IOException(
          "the content of '%s' is missing. Use a full clone.".formatted(file.path()));
    }
    long size = Long.parseLong(header.substring(prefix.length()));
    byte[] content = blobs.readNBytes((int) Math.min(size, SourceTree.MAXIMAL_SIZE + 1));
    blobs.skipNBytes(size - content.length + 1);
    return content;
  }
}
