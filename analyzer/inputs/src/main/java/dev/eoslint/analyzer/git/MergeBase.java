package dev.eoslint.analyzer.git;

import dev.eoslint.analyzer.source.git.Git;
import dev.eoslint.analyzer.source.git.GitException;
import dev.eoslint.analyzer.source.path.RunInput;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** The commit at which the checked-out history left another branch. */
public final class MergeBase {

  private static final String DEEPEN =
      "Run 'git fetch --unshallow' and fetch the branch, or set 'fetch-depth: 0' in GitHub Actions"
          + " or 'GIT_DEPTH: 0' in GitLab CI.";

  private final Path root;
  private final String commit;

  private MergeBase(Path root, String commit) {
    this.root = root;
    this.commit = commit;
  }

  /**
   * Finds the merge base of {@code HEAD} and {@code revision}.
   *
   * @param root a folder in a work tree; all paths are relative to it
   */
  public static MergeBase find(Path root, String revision) throws GitException {
    new RunInput(RunInput.Kind.MERGE_BASE, root, List.of(revision)).announce();
    Git git = new Git(root);
    Optional<String> other =
        revision.startsWith("-")
            ? Optional.empty()
            : git.query("rev-parse", "--verify", "--quiet", revision + "^{commit}");
    Optional<String> base = other.isEmpty() ? other : git.query("merge-base", "HEAD", other.get());
    if (base.isPresent()) {
      return new MergeBase(root, base.get());
    }
    if (git.query("rev-parse", "--is-shallow-repository").equals(Optional.of("true"))) {
      throw new GitException(
          "This shallow clone lacks the merge base with '%s'. %s".formatted(revision, DEEPEN));
    }
    throw new GitException(
        other.isEmpty()
            ? "Git knows no revision '%s'. Run 'git fetch', and name a remote branch in full, as in 'origin/main'."
                .formatted(revision)
            : "HEAD and '%s' share no history. Name the branch that this one started from."
                .formatted(revision));
  }

  /** Returns the new path of each file whose rename is committed or staged, by old path. */
  public Map<String, String> renames() throws GitException {
    List<String> records = changes("R", "--name-status");
    Map<String, String> renames = new HashMap<>();
    for (int status = 0; status + 2 < records.size(); status += 3) {
      renames.put(records.get(status + 1), records.get(status + 2));
    }
    return Map.copyOf(renames);
  }

  /**
   * Copies the {@code wanted} files of the commit into an empty folder, and returns their paths.
   */
  public List<String> exportTo(Path folder, Predicate<String> wanted)
      throws GitException, IOException {
    return new TreeExport(root, folder, wanted).export(commit);
  }

  /**
   * Returns the files, relative to the root, that Git tracks now and the merge base does not have.
   */
  public Set<String> added() throws GitException {
    return Set.copyOf(changes("A", "--name-only"));
  }

  /**
   * Returns a text that changes with the answer of any other method. The commit fixes its files.
   */
  public String state() throws GitException {
    return commit + String.join("\0", changes("AR", "--name-status"));
  }

  private List<String> changes(String kinds, String format) throws GitException {
    // Comparing with the working tree instead of the index would run the repository's filters.
    return new Git(root)
        .records(
            "diff-index",
            "--cached",
            "--relative",
            "--find-renames",
            "--diff-filter=" + kinds,
            format,
            "-z",
            commit,
            "--");
  }
}
