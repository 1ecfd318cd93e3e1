package dev.eoslint.analyzer.lint;

import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Replaces each secret with the name that it came from. Different secrets get different masks, so
 * that topics which are compared after masking are equal only if they were before.
 */
final class SecretMask {

  static final SecretMask NONE = new SecretMask(Map.of(), Set.of());

  /** A shorter text can be a part of other words, and is masked only where it stands alone. */
  private static final int UNMISTAKABLE = 8;

  private final Map<String, String> masks = new HashMap<>();
  private final Optional<Pattern> pattern;

  /**
   * Creates a mask.
   *
   * @param namesBySecret the key or variable of each secret, in a stable order
   * @param wholes the values that have a secret as a part
   */
  SecretMask(Map<String, String> namesBySecret, Set<String> wholes) {
    Map<String, Integer> uses = new HashMap<>();
    namesBySecret.forEach((secret, name) -> {
      String shown = name.matches("[\\w.\\[\\]-]{1,80}") ? name : "a secret";
      int number = uses.merge(shown, 1, Integer::sum);
      masks.put(secret, "<value of %s%s>".formatted(shown, number == 1 ? "" : " #" + number));
    });
    if (!masks.isEmpty()) {
      Pattern anywhere = anyOf(masks.keySet(), Pattern::quote);
      Map<String, String> derived = new HashMap<>();
      wholes.forEach(whole -> derived.put(whole, replace(anywhere, whole)));
      // Some texts are masked twice, and a mask can contain its secret: <value of db.password>.
      masks.values().forEach(mask -> derived.put(mask, mask));
      masks.putAll(derived);
    }
    pattern =
        masks.isEmpty() ? Optional.empty() : Optional.of(anyOf(masks.keySet(), SecretMask::inText));
  }

  String applyTo(String text) {
    return pattern.map(secrets -> replace(secrets, text)).orElse(text);
  }

  private String replace(Pattern secrets, String text) {
    return secrets
        .matcher(text)
        .replaceAll(found -> Matcher.quoteReplacement(masks.getOrDefault(found.group(), "***")));
  }

  private static String inText(String secret) {
    return secret.length() >= UNMISTAKABLE
        ? Pattern.quote(secret)
        : "(?<!\\w|\\w[.-])" + Pattern.quote(secret) + "(?!\\w|[.-]\\w)";
  }

  private static Pattern anyOf(Collection<String> texts, Function<String, String> regex) {
    return Pattern.compile(
        texts.stream()
            .sorted(Comparator.comparing(String::length).reversed())
            .map(regex)
            .collect(Collectors.joining("|")));
  }
}
