package dev.eoslint.analyzer.lint.account;

import dev.eoslint.analyzer.knowledge.names.Folders;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.source.SourceText;
import dev.eoslint.analyzer.source.SourceTree;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.zip.CRC32;

/**
 * Makes the short hashes by which a comment at a listener lists the places that were reviewed. A
 * mark depends on the name of the listener, and on the name of the place's file and its code
 * without comments and white space. Users store marks, so that must never change.
 */
final class PlaceMarks {
  private static final Pattern WHITE_SPACE = Pattern.compile("\\s+");
  private static final int RADIX = 36;
  private static final int LENGTH = 4;
  private static final long DISTINCT_MARKS = 36L * 36 * 36 * 36;

  private final SourceTree sources;
  private final Map<String, SourceText> texts = new HashMap<>();
  private final Map<String, Integer> occurrences = new HashMap<>();

  PlaceMarks(SourceTree sources) {
    this.sources = sources;
  }

  /**
   * Returns the mark of a listener's next place. Equal calls are numbered, so a copy gets its own.
   */
  String next(Site place, String listener) {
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
