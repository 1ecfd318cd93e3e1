package dev.eoslint.analyzer.receiver;

import dev.eoslint.analyzer.knowledge.names.Words;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Where a request goes, as far as that is known.
 *
 * @param host in lower case; if it is not known, a part of the path may be missing too
 */
record Address(Optional<String> host, Optional<String> port, UrlPath path) {

  private static final Pattern ABSOLUTE = Pattern.compile("\\w+://([^/:]*)(?::([^/]*))?(.*)");
  private static final Pattern UNKNOWN_START = Pattern.compile("^(?:\\{}:?){1,8}");
  private static final Pattern INTERNAL =
      Pattern.compile("[^.]+|[\\d.]+|.*\\.(local|svc|internal|consul)");

  /** The words that many services have in their names. */
  private static final Set<String> COMMON_WORDS =
      Set.of("api", "app", "application", "server", "service", "services", "svc", "ms");

  /** Returns the address of a request for {@code url} by a client with the address {@code base}. */
  static Address of(String base, String url) {
    boolean whole = ABSOLUTE.matcher(url).matches() || url.startsWith(UrlPath.UNKNOWN);
    String text = (whole ? url : base + "/" + url).split("[?#]", 2)[0].replaceFirst("\\{$", "");
    Matcher absolute = ABSOLUTE.matcher(text);
    return absolute.matches()
        ? new Address(
            known(absolute.group(1)).map(host -> host.toLowerCase(Locale.ROOT)),
            Optional.ofNullable(absolute.group(2)).flatMap(Address::known),
            UrlPath.of(absolute.group(3)))
        : new Address(
            Optional.empty(),
            Optional.empty(),
            UrlPath.of(UNKNOWN_START.matcher(text).replaceFirst("")));
  }

  private static Optional<String> known(String part) {
    return Optional.of(part).filter(text -> !text.isEmpty() && !text.contains("{"));
  }

  /** Returns whether its path fits {@code mapping}, perhaps with what an unknown base adds. */
  boolean mayMean(UrlPath mapping) {
    return path.matches(mapping) || (host.isEmpty() && path.matchesAfterCommonPrefix(mapping));
  }

  /** Returns whether the host starts with a module's name, as "ledger-svc.prod" for "ledger". */
  boolean isNamed(String module) {
    List<String> words = tellingWords(module);
    return !words.isEmpty()
        && host.filter(name -> tellingWords(name.split("\\.", 2)[0]).equals(words)).isPresent();
  }

  private static List<String> tellingWords(String name) {
    return Words.of(name).stream().filter(word -> !COMMON_WORDS.contains(word)).toList();
  }

  boolean isLoopback() {
    return host.filter(name -> name.equals("localhost") || name.startsWith("127.")).isPresent();
  }

  /** Returns whether the host has no public name, which would most likely be a third party's. */
  boolean isInternal() {
    return host.filter(INTERNAL.asMatchPredicate()).isPresent();
  }
}
