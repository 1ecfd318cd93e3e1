package dev.eoslint.analyzer.receiver;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The segments of a path. One with braces or a star is a variable. */
record UrlPath(List<String> segments) {

  /** Stands for a part of an address that is not known. */
  static final String UNKNOWN = "{}";

  private static final Pattern COMMON_PREFIX = Pattern.compile("api|rest|internal|v\\d+");

  /** Returns the path that some pieces add up to. */
  static UrlPath of(String... pieces) {
    return new UrlPath(
        Stream.of(pieces)
            .flatMap(piece -> Stream.of(piece.split("/", -1)))
            .filter(segment -> !segment.isEmpty())
            .toList());
  }

  boolean isOnlyVariables() {
    return segments.stream().allMatch(UrlPath::isVariable);
  }

  /** Returns whether every request for this path fits {@code mapping}, and not by chance alone. */
  boolean matches(UrlPath mapping) {
    return segments.size() == mapping.segments.size()
        && !mapping.isOnlyVariables()
        && IntStream.range(0, segments.size())
            .allMatch(index ->
                isVariable(mapping.segments.get(index))
                    || mapping.segments.get(index).equals(segments.get(index)));
  }

  /** Returns whether it matches {@code mapping} after a prefix such as "/api/v1". */
  boolean matchesAfterCommonPrefix(UrlPath mapping) {
    int missing = mapping.segments.size() - segments.size();
    return missing > 0
        && mapping.segments.stream().limit(missing).allMatch(COMMON_PREFIX.asMatchPredicate())
        && matches(new UrlPath(mapping.segments.subList(missing, mapping.segments.size())));
  }

  private static boolean isVariable(String segment) {
    return segment.contains("{") || segment.equals("*");
  }
}
