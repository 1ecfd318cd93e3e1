package dev.eoslint.analyzer.source;

import dev.eoslint.analyzer.model.CoverageGap;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.source.ignore.Excludes;
import dev.eoslint.analyzer.source.ignore.TreePath;
import dev.eoslint.analyzer.source.path.Disk;
import dev.eoslint.analyzer.source.path.FileNames;
import java.io.IOException;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A file that uses Kafka and that a run did not read, such as a test or a file that Git ignores.
 *
 * @param path relative to the root
 * @param excluded whether the settings asked for that
 */
public record SkippedKafkaFile(String path, boolean excluded) {
  private static final Pattern NAME =
      Pattern.compile("(?i).*\\.(?:java|kt|scala|groovy|properties|ya?ml)(?:\\.\\w++)?");
  private static final Pattern KAFKA =
      Pattern.compile(
          "(?:apache|spring|springframework)\\.kafka|\\bkafka:|Kafka(?:Producer|Consumer|Template|Listener|Streams)|(?:Producer|Consumer)Record|bootstrap\\.servers|transactional\\.id|enable\\.auto\\.commit");

  /**
   * Returns the first such file of a request in whose tree nothing uses Kafka. Build output is not
   * searched.
   */
  static Optional<SkippedKafkaFile> first(SourceRequest request, SourceTree read) {
    Excludes excludes = new Excludes(request.excludes());
    Deque<Path> open = new ArrayDeque<>(request.inputs());
    while (!open.isEmpty()) {
      Path next = open.remove();
      TreePath path = TreePath.of(request.root(), next);
      if (next.equals(request.root()) || Disk.isDirectory(next, LinkOption.NOFOLLOW_LINKS)) {
        open.addAll(entries(next));
      } else if (isCandidate(next, read.file(path.toString()), request)
          && KAFKA.matcher(FileContents.of(next)).find()) {
        return Optional.of(
            new SkippedKafkaFile(
                path.toString(),
                excludes.excludesFile(path) || excludes.excludesFolderAbove(path)));
      }
    }
    return Optional.empty();
  }

  /** A HOCON file is in the tree, but is read only if code loads it. */
  private static boolean isCandidate(
      Path file, Optional<SourceFile> inTree, SourceRequest request) {
    return inTree
            .map(known -> known.kind() == FileKind.HOCON)
            .orElseGet(() ->
                request.inputs().contains(file) || NAME.matcher(FileNames.name(file)).matches())
        && isFileIn(request.root(), file);
  }

  private static boolean isFileIn(Path root, Path file) {
    try {
      return Disk.isRegularFile(file) && Disk.realPath(file).startsWith(Disk.realPath(root));
    } catch (IOException gone) {
      return false;
    }
  }

  private static List<Path> entries(Path folder) {
    try {
      return Disk.list(folder).stream()
          .filter(entry -> !WatchedPaths.isSkipped(entry))
          .sorted()
          .toList();
    } catch (IOException unreadable) {
      return List.of();
    }
  }

  /** Returns the gap that it leaves. To exclude a file is to accept that gap. */
  public Optional<CoverageGap> gap() {
    return excluded
        ? Optional.empty()
        : Optional.of(
            new CoverageGap(
                Site.startOf(path),
                CoverageGap.Kind.UNREACHED_CODE,
                "This file uses Kafka but was skipped: it is a test, generated, ignored by Git, or of a kind that is not read.",
                "To check Java or properties, name the file on the command line; for all tests, use --include-tests."));
  }
}
