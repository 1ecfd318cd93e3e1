package dev.eoslint.analyzer.receiver;

import dev.eoslint.analyzer.knowledge.names.Words;
import java.util.List;
import java.util.regex.Pattern;

/**
 * The name of a header.
 *
 * @param exact matches it in any case, which is all that HTTP takes for the same header
 * @param spellings also matches look-alikes, such as {@code idempotencyKey} for {@code
 *     X-Idempotency-Key}
 */
record HeaderName(Pattern exact, Pattern spellings) {

  static HeaderName of(String header) {
    List<String> words = Words.of(header.replaceFirst("^[xX][-_]", ""));
    return new HeaderName(
        Pattern.compile(
            "(?<![\\w-])" + Pattern.quote(header) + "(?![\\w-])", Pattern.CASE_INSENSITIVE),
        Pattern.compile(String.join("[-_.]?", words), Pattern.CASE_INSENSITIVE));
  }

  boolean is(String other) {
    return exact.matcher(other).matches();
  }
}
