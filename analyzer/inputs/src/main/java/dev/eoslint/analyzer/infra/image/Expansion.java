package dev.eoslint.analyzer.infra.image;

import dev.eoslint.analyzer.config.placeholder.PlaceholderSyntax;
import dev.eoslint.analyzer.config.placeholder.Placeholders;
import dev.eoslint.analyzer.config.placeholder.PropertyLookup;
import dev.eoslint.analyzer.infra.workload.CommandLines;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Removes the quotes of a word and fills in its variables, as Docker and shells do. */
final class Expansion {
  private static final int MAX_LENGTH = 10_000;
  private static final int MAX_ORIGINS = 64;
  private static final Pattern PART =
      Pattern.compile(
          "\\$\\{(?:[^{}]++|\\{[^{}]*+})*+}|\\$\\w++|\\$\\([^)]*+\\)?|`[^`]*+`?|\\\\?.",
          Pattern.DOTALL);
  private static final Pattern ONLY_VARIABLE =
      Pattern.compile("[\"']?\\$\\{?(\\w++)(?::?-)?}?[\"']?");

  private Expansion() {}

  static Value of(String word, Site site, PropertyLookup variables) {
    if (word.length() > MAX_LENGTH) {
      return Value.unknown(site);
    }
    List<Value> parts = new ArrayList<>();
    StringBuilder literal = new StringBuilder();
    String quote = "";
    for (String part : PART.matcher(word).results().map(MatchResult::group).toList()) {
      if (part.equals(quote)) {
        quote = "";
      } else if (quote.isEmpty() && (part.equals("'") || part.equals("\""))) {
        quote = part;
      } else if (quote.equals("'") || part.codePointCount(0, part.length()) == 1) {
        literal.append(part);
      } else if (part.startsWith("\\")) {
        literal.append(part.substring(1));
      } else {
        if (!literal.isEmpty()) {
          parts.add(Value.known(literal.toString(), site));
          literal.setLength(0);
        }
        parts.add(substituted(part, site, variables));
      }
    }
    if (!literal.isEmpty() || parts.isEmpty()) {
      parts.add(Value.known(literal.toString(), site));
    }
    Value value = Value.concatenation(parts);
    // A variable that repeats itself can double with each line.
    return value.display().length() > MAX_LENGTH || value.origins().size() > MAX_ORIGINS
        ? Value.unknown(site)
        : value;
  }

  /** Returns the variable that a word consists of. */
  static Optional<String> onlyVariable(String word) {
    return Optional.of(ONLY_VARIABLE.matcher(word))
        .filter(Matcher::matches)
        .map(found -> found.group(1));
  }

  private static Value substituted(String reference, Site site, PropertyLookup variables) {
    Value value =
        reference.startsWith("`") || reference.startsWith("$(")
            ? Value.unknown(site)
            : Placeholders.resolve(reference, site, PlaceholderSyntax.SHELL, variables);
    if (value instanceof Value.Unknown unknown
        && unknown.common().isEmpty()
        && CommandLines.readsOwnName(reference)) {
      return new Value.PerInstance("host name", List.of(site));
    }
    // The arguments of a script, such as $1, are no placeholders.
    return value.text().equals(Optional.of(reference)) ? Value.unknown(site) : value;
  }
}
