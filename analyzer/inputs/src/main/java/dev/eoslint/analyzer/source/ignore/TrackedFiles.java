package dev.eoslint.analyzer.source.ignore;

import dev.eoslint.analyzer.source.git.Git;
import dev.eoslint.analyzer.source.git.GitException;
import dev.eoslint.analyzer.source.path.Disk;
import dev.eoslint.analyzer.source.path.RunInput;
import java.nio.file.Path;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;

/** The files that Git tracks below a folder. */
public final class TrackedFiles {

  /** No files. */
  public static final TrackedFiles NONE = new TrackedFiles(List.of());

  private final NavigableSet<String> paths;

  private TrackedFiles(List<String> paths) {
    this.paths = new TreeSet<>(paths);
  }

  /** Asks Git for the files below {@code root}. Outside a repository there are none. */
  public static TrackedFiles below(Path root) throws GitException {
    for (Path top = root; top != null; top = top.getParent()) {
      if (Disk.exists(top.resolve(".git"))) {
        new RunInput(RunInput.Kind.TRACKED_FILES, root).announce();
        return new TrackedFiles(new Git(root).records("ls-files", "-z"));
      }
    }
    return NONE;
  }

  /** Returns whether a file is tracked, or a folder holds one that is. */
  public boolean has(TreePath path) {
    String folder = path + "/";
    String next = paths.ceiling(folder);
    return paths.contains(path.toString()) || (next != null && next.startsWith(folder));
  }

  /** Returns a text that changes whenever the files do. */
  public String state() {
    return String.join("\0", paths);
  }
}
