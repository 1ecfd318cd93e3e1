package dev.eoslint.analyzer.lint.account;

import dev.eoslint.analyzer.knowledge.names.Folders;
import dev.eoslint.analyzer.model.CallUse;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.source.SourceText;
import dev.eoslint.analyzer.source.SourceTree;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.zip.CRC32;

/** Makes the marks that come from the code of a place. Users store them, so none may change. */
final class PlaceMarks {
  private static final Pattern WHITE_SPACE = Pattern.compile("\\s+");
  private static final Pattern VARIABLE =
      Pattern.compile("(\"(?:[^\"\\\\]++|\\\\.)*+\"|\\w++\\s*+\\()|\\w++");
  private static final int RADIX = 36;
  private static final int LENGTH = 4;
  private static final long DISTINCT_MARKS = 36L * 36 * 36 * 36;

  private final SourceTree sources;
  private final Map<String, SourceText> texts = new HashMap<>();
  private final Map<String, Integer> occurrences = new HashMap<>();

  PlaceMarks(SourceTree sources) {
    this.sources = sources;
  }

  /** Returns the mark of a place that is no call: that of its code without names of variables. */
  String ofCode(Site place) {
    return CallUse.hashOf(VARIABLE.matcher(codeAt(place)).replaceAll("$1"));
  }

  /**
   * Returns the mark that earlier releases gave a listener's next place. It depends on the names of
   * the listener and the file, and on the code. Equal calls are numbered.
   */
  String nextFormer(Site place, String listener) {
    String file = Folders.name(place.file());
    String identity = String.join("\n", listener, file, codeAt(place));
    CRC32 hash = new CRC32();
    hash.update(
        (identity + "\n" + occurrences.merge(identity, 1, Integer::sum))
            .getBytes(StandardCharsets.UTF_8));
    String digits = Long.toString(hash.getValue() % DISTINCT_MARKS, RADIX);
    return "0".repeat(LENGTH - digits.length()) + digits;
  }

  private String codeAt(Site place) {
    return sources
        .file(place.file())
        .map(file -> texts.computeIfAbsent(place.file(), _ -> sources.text(file).forChecksums()))
        .map(text ->
            text.inChecksum(
                text.withoutComments()
                    .content()
                    .substring(
                        text.offset(place.startLine(), place.startColumn()),
                        text.offset(place.endLine(), place.endColumn()))))
        .map(code -> WHITE_SPACE.matcher(code).replaceAll(""))
        .orElse("");
  }
}
