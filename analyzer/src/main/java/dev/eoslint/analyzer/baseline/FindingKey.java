package dev.eoslint.analyzer.baseline;

import dev.eoslint.analyzer.source.path.FileNames;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Comparator;

/**
 * Identifies a finding without its position or message. Baselines store keys, so computing one
 * differently requires a new version of {@link BaselineFile}.
 *
 * @param file the path relative to the root
 * @param rule the name of the rule
 * @param symbol the enclosing Java member or the configuration key; empty if there is none
 * @param checksum four hex digits for the reported code: enough to tell neighbors apart, too few to
 *     recover a value
 */
public record FindingKey(String file, String rule, String symbol, String checksum)
    implements Comparable<FindingKey> {

  private static final Comparator<FindingKey> ORDER =
      Comparator.comparing(FindingKey::file)
          .thenComparing(FindingKey::rule)
          .thenComparing(FindingKey::symbol)
          .thenComparing(FindingKey::checksum);

  /** Returns the key of the same finding in a renamed file. */
  public FindingKey withFile(String renamed) {
    return new FindingKey(renamed, rule, symbol, checksum);
  }

  /** Returns whether the file was deleted or renamed. */
  public boolean isFileGone(Path root) {
    try {
      return !Files.exists(FileNames.resolve(root, file));
    } catch (InvalidPathException fromAnotherPlatform) {
      return true;
    }
  }

  @Override
  public int compareTo(FindingKey other) {
    return ORDER.compare(this, other);
  }
}
