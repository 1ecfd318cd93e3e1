package dev.eoslint.analyzer.receiver;

import dev.eoslint.analyzer.knowledge.names.Words;
import java.util.List;
import java.util.regex.Pattern;

/**
 * The name of a header in any spelling, such as {@code idempotencyKey} for {@code
 * X-Idempotency-Key}.
 */
record HeaderName(Pattern spellings) {

  static HeaderName of(String header) {
    List<String> words = Words.of(header.replaceFirst("^[xX][-_]", ""));
    return new HeaderName(Pattern.compile(String.join("[-_.]?", words), Pattern.CASE_INSENSITIVE));
  }
}
