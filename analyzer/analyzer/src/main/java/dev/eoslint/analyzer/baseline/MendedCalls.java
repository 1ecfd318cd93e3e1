package dev.eoslint.analyzer.baseline;

import dev.eoslint.analyzer.frontend.java.scan.Tokens;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.source.FileKind;
import dev.eoslint.analyzer.source.SourceTree;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Finds the Java call of an earlier finding again after its usual fix: one more chained call, such
 * as {@code .header(...)} or {@code .get()}, one more argument, or a change to the code around it.
 * Another finding in that method is then no edit of it.
 */
final class MendedCalls {

  /** The work is cubic in the length of a chain. */
  private static final int MOST_LINKS = 16;

  /** The tokens from {@code start} up to, but without, {@code end}. */
  private record Range(int start, int end) {}

  private final Tokens tokens;

  private MendedCalls(Tokens tokens) {
    this.tokens = tokens;
  }

  /**
   * Returns whether the method of {@code earlier} has its call, mended and at none of the {@code
   * reported} places.
   */
  static boolean include(FindingKey earlier, List<Site> reported, SourceTree sources) {
    return sources
        .file(earlier.file())
        .filter(file -> file.kind() == FileKind.JAVA)
        .filter(file ->
            new MendedCalls(Tokens.of(sources.text(file).forChecksums()))
                .of(earlier.checksum())
                .filter(call ->
                    reported.stream().noneMatch(site -> site.contains(call) || call.contains(site)))
                .anyMatch(
                    call -> FindingKeys.symbolAt(call, file, sources).equals(earlier.symbol())))
        .isPresent();
  }

  private Stream<Site> of(String checksum) {
    return IntStream.range(0, tokens.count())
        .filter(token -> tokens.isWord(token) && tokens.kind(token - 1) != '.')
        .boxed()
        .flatMap(start -> mendedFrom(start, checksum).stream());
  }

  private Optional<Site> mendedFrom(int start, String checksum) {
    List<Range> additions = new ArrayList<>(List.of(new Range(start, start)));
    int end = start + 1;
    for (int link = 0; link < MOST_LINKS; link++) {
      if (tokens.kind(end) == '(') {
        int closing = tokens.partner(end, ')');
        if (end > start + 1) {
          additions.add(new Range(end - 2, closing + 1));
        }
        additions.addAll(arguments(end, closing));
        end = closing + 1;
        for (Range added : additions) {
          if (FindingKeys.checksumOf(code(start, added.start()) + code(added.end(), end))
              .equals(checksum)) {
            return Optional.of(tokens.source().site(tokens.start(start), tokens.end(closing)));
          }
        }
      }
      if (tokens.kind(end) != '.' || !tokens.isWord(end + 1)) {
        break;
      }
      end += 2;
    }
    return Optional.empty();
  }

  /** Returns the first and the last of several arguments, each with its comma. */
  private List<Range> arguments(int opening, int closing) {
    List<Integer> commas = new ArrayList<>();
    int depth = 0;
    for (int token = opening + 1; token < closing; token++) {
      char kind = tokens.kind(token);
      if (kind == '(' || kind == '{') {
        depth++;
      } else if (kind == ')' || kind == '}') {
        depth--;
      } else if (kind == ',' && depth == 0) {
        commas.add(token);
      }
    }
    return commas.isEmpty()
        ? List.of()
        : List.of(
            new Range(opening + 1, commas.get(0) + 1),
            new Range(commas.get(commas.size() - 1), closing));
  }

  private String code(int start, int end) {
    return tokens
        .source()
        .inChecksum(
            IntStream.range(start, end).mapToObj(tokens::text).collect(Collectors.joining()));
  }
}
