package dev.eoslint.analyzer.check;

import dev.eoslint.analyzer.lint.LintRequest;
import dev.eoslint.analyzer.lint.LintResult;
import dev.eoslint.analyzer.source.SourceFile;
import dev.eoslint.analyzer.source.ignore.TreePath;
import dev.eoslint.analyzer.source.path.Disk;
import dev.eoslint.analyzer.source.path.FileNames;
import java.io.IOException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The file or line that the command, goal or task {@code why} is asked about.
 *
 * @param path as the user has written it
 * @param line empty for the whole file
 */
public record AskedPlace(String path, OptionalInt line) {

  /** The answer includes the findings that a baseline accepts. */
  public static final Comparison COMPARISON = new Comparison(false, Optional.empty());

  private static final Pattern WITH_LINE = Pattern.compile("(.+?):\\[?(\\d{1,9})(?:[:,]\\d+)?]?");

  /**
   * Reads {@code FILE}, {@code FILE:LINE}, or a position as the console or Maven's log prints it.
   */
  public static AskedPlace parse(String text) {
    Matcher parts = WITH_LINE.matcher(text);
    return parts.matches()
        ? new AskedPlace(parts.group(1), OptionalInt.of(Integer.parseInt(parts.group(2))))
        : new AskedPlace(text, OptionalInt.empty());
  }

  /**
   * Returns the request of a build, narrowed to this file.
   *
   * @param folder what a relative path starts from
   * @throws CheckException when the project has no such file
   */
  public LintRequest narrow(LintRequest build, Path folder) throws CheckException {
    Path file;
    try {
      file = Disk.realPath(FileNames.resolve(folder, path));
    } catch (IOException | InvalidPathException missing) {
      throw new CheckException(
          "There is no file '%s'. Give FILE or FILE:LINE, absolute or relative to '%s'."
              .formatted(path, FileNames.toString(folder)));
    }
    if (!Disk.isRegularFile(file)) {
      throw new CheckException("'%s' is not a file.".formatted(path));
    }
    if (!file.startsWith(build.root())) {
      throw new CheckException(
          "'%s' is outside the project '%s'.".formatted(path, FileNames.toString(build.root())));
    }
    return new LintRequest(build.root(), List.of(file), build.settings(), build.modules())
        .withHome(build.home());
  }

  /**
   * Returns the path from the root, after a run whose only input was this file.
   *
   * @throws CheckException when the place was never read: to say that nothing reaches it would
   *     mislead
   */
  public String analyzedPath(LintRequest request, LintResult result) throws CheckException {
    String inTree = TreePath.of(request.root(), request.inputs().get(0)).toString();
    SourceFile file =
        result
            .sources()
            .file(inTree)
            .orElseThrow(() ->
                new CheckException(
                    "'%s' is not analyzed: it is excluded, or of a kind that eoslint does not read."
                        .formatted(inTree)));
    long lines = result.sources().text(file).content().lines().count();
    if (line.isPresent() && (line.getAsInt() < 1 || line.getAsInt() > lines)) {
      throw new CheckException("'%s' has no line %s.".formatted(inTree, line.getAsInt()));
    }
    return inTree;
  }
}
