package dev.eoslint.analyzer.project.model;

import dev.eoslint.analyzer.model.CoverageGap;
import dev.eoslint.analyzer.source.FileKind;
import dev.eoslint.analyzer.source.SourceFile;
import dev.eoslint.analyzer.source.SourceTree;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;

/** Gives build readers their files, and records a gap for each file that they refuse. */
public final class BuildSources {

  /** How deeply elements or blocks of a build file can be nested. */
  public static final int MAX_DEPTH = 100;

  /** How many characters a build file can have. */
  public static final int MAX_LENGTH = 1_000_000;

  private static final int MAX_PATH_LENGTH = 1_000;

  private final SourceTree tree;
  private final Set<CoverageGap> gaps = new TreeSet<>();

  /** Creates a view of {@code tree} without gaps. */
  public BuildSources(SourceTree tree) {
    this.tree = tree;
  }

  /**
   * Returns a path as a build file writes it, if it is within the limits. Each folder around a path
   * is looked up by its whole name, which takes memory in the square of the path's length.
   *
   * @throws BuildFileException if it is too long or too deep
   */
  public static String boundedPath(String path) {
    if (path.length() > MAX_PATH_LENGTH) {
      throw new BuildFileException("a path is longer than " + MAX_PATH_LENGTH + " characters");
    } else if (path.chars().filter(each -> each == '/' || each == '\\' || each == ':').count()
        >= MAX_DEPTH) {
      throw new BuildFileException("a path is more than " + MAX_DEPTH + " deep");
    }
    return path;
  }

  /** Returns the folder that all paths start from. */
  public Path root() {
    return tree.root();
  }

  /** Returns the files of a kind that do not belong to tests, sorted by path. */
  public List<SourceFile> files(FileKind kind) {
    return tree.files(kind).stream().filter(file -> !file.test()).toList();
  }

  /** Parses a file; returns nothing if it is missing or too long, or the parser refuses it. */
  public <T> Optional<T> parse(String path, Function<String, T> parser) {
    try {
      return tree.file(path).map(this::content).map(parser);
    } catch (BuildFileException problem) {
      refuse(path, problem);
      return Optional.empty();
    }
  }

  private String content(SourceFile file) {
    String content = tree.text(file).content();
    if (content.length() > MAX_LENGTH) {
      throw new BuildFileException("it is longer than " + MAX_LENGTH + " characters");
    }
    return content;
  }

  /** Records that a file cannot be used. */
  public void refuse(String path, BuildFileException problem) {
    gaps.add(problem.gapIn(path));
  }

  /** Records a gap that leaves the file in use. */
  public void add(CoverageGap gap) {
    gaps.add(gap);
  }

  /** Returns the gaps so far, sorted by place. */
  public List<CoverageGap> gaps() {
    return List.copyOf(gaps);
  }
}
