package dev.eoslint.reports;

import dev.eoslint.analyzer.lint.LintResult;
import dev.eoslint.analyzer.source.SourceText;
import dev.eoslint.analyzer.source.path.AtomicFiles;
import dev.eoslint.analyzer.source.path.Disk;
import dev.eoslint.analyzer.source.path.FileNames;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Compares a map in Markdown that was written earlier with the sources as they are. */
public final class CommittedMap {

  private static final Pattern VERSION =
      Pattern.compile(Pattern.quote(MapMarkdownReport.MARKER) + "(\\d{1,9})");
  private static final int SHOWN_CHARACTERS = 200;

  private CommittedMap() {}

  /**
   * Returns printable lines on why {@code file} is not the map of {@code result}; empty if it is.
   * Encoding, line ends and trailing white space make no difference.
   */
  public static Optional<String> staleness(Path file, LintResult result) {
    return difference(file, result)
        .map(why -> Printable.lines("The map '" + FileNames.toString(file) + "' " + why));
  }

  private static Optional<String> difference(Path file, LintResult result) {
    if (!Disk.isRegularFile(file)) {
      return Optional.of(Disk.exists(file) ? "is not a file." : "does not exist.");
    }
    try {
      return difference(SourceText.read(file).content(), result);
    } catch (IOException unreadable) {
      return Optional.of("cannot be read: " + AtomicFiles.reason(unreadable) + ".");
    }
  }

  private static Optional<String> difference(String committed, LintResult result)
      throws IOException {
    Matcher version = VERSION.matcher(committed);
    if (!version.find()) {
      return Optional.of("was not written by 'eoslint map'.");
    }
    if (Integer.parseInt(version.group(1)) != MapMarkdownReport.FORMAT_VERSION) {
      return Optional.of(
          "has format %s, and this release of eoslint writes format %s."
              .formatted(version.group(1), MapMarkdownReport.FORMAT_VERSION));
    }
    ByteArrayOutputStream current = new ByteArrayOutputStream();
    new MapMarkdownReport().write(result, current);
    List<String> was = lines(committed);
    List<String> is = lines(current.toString(StandardCharsets.UTF_8));
    for (int index = 0; index < Math.max(was.size(), is.size()); index++) {
      if (index >= was.size() || index >= is.size() || !was.get(index).equals(is.get(index))) {
        return Optional.of(
            "is stale from line %s on.\n  committed: %s\n  current:   %s"
                .formatted(index + 1, shown(was, index), shown(is, index)));
      }
    }
    return Optional.empty();
  }

  private static List<String> lines(String text) {
    return text.stripTrailing().lines().map(String::stripTrailing).toList();
  }

  private static String shown(List<String> lines, int index) {
    if (index >= lines.size()) {
      return "(the end of the file)";
    }
    String line = lines.get(index).strip();
    return line.length() > SHOWN_CHARACTERS ? line.substring(0, SHOWN_CHARACTERS) + "…" : line;
  }
}
