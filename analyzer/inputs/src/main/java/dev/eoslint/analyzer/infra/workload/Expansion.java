package dev.eoslint.analyzer.infra.workload;

import dev.eoslint.analyzer.config.placeholder.PlaceholderSyntax;
import dev.eoslint.analyzer.config.placeholder.Placeholders;
import dev.eoslint.analyzer.config.placeholder.PropertyLookup;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Removes the quotes of a word and fills in its variables, as Docker and shells do. */
public final class Expansion {
  private static final int MAX_LENGTH = 10_000;
  private static final int MAX_ORIGINS = 64;
  private static final Pattern PART =
      Pattern.compile(
          "\\$\\{(?:[^{}]++|\\{[^{}]*+})*+}|\\$\\w++|\\$\\([^)]*+\\)?|`[^`]*+`?|\\\\?.",
          Pattern.DOTALL);
  private static final Pattern ONLY_VARIABLE =
      Pattern.compile("[\"']?\\$\\{?(\\w++)(?::?-)?}?[\"']?");

  /** A variable, or the command that prints the name of the host. */
  private static final Pattern SOURCE =
      Pattern.compile("\\$\\{?+([A-Za-z_]\\w*+)|(?:\\$\\(|`)\\s*+hostname\\b");

  private static final String HOST_NAME = "HOSTNAME";

  private final Site site;
  private final PropertyLookup variables;
  private final boolean runsCommands;
  private final List<Value> parts = new ArrayList<>();
  private String quote = "";

  private Expansion(Site site, PropertyLookup variables, boolean runsCommands) {
    this.site = site;
    this.variables = variables;
    this.runsCommands = runsCommands;
  }

  /** Returns what a shell makes of a word, of which the platform may have filled in some parts. */
  public static Value byShell(Value word, Site site, PropertyLookup variables) {
    return new Expansion(site, variables, /* runsCommands= */ true).of(word);
  }

  /** Returns what Docker makes of a word of an instruction, where {@code $(command)} is text. */
  public static Value byDocker(String word, Site site, PropertyLookup variables) {
    return new Expansion(site, variables, /* runsCommands= */ false).of(Value.known(word, site));
  }

  /** Returns the variable that a word consists of. */
  public static Optional<String> onlyVariable(String word) {
    return Optional.of(ONLY_VARIABLE.matcher(word))
        .filter(Matcher::matches)
        .map(found -> found.group(1));
  }

  private Value of(Value word) {
    if (word.display().length() > MAX_LENGTH) {
      return Value.unknown(site);
    }
    for (Value part : word instanceof Value.Composite whole ? whole.parts() : List.of(word)) {
      if (part instanceof Value.Known text) {
        add(text);
      } else {
        parts.add(part);
      }
    }
    Value value = parts.isEmpty() ? Value.known("", site) : Value.concatenation(parts);
    // A variable that repeats itself can double with each line.
    return value.display().length() > MAX_LENGTH || value.origins().size() > MAX_ORIGINS
        ? Value.unknown(site)
        : value;
  }

  private void add(Value.Known text) {
    StringBuilder literal = new StringBuilder();
    for (String part : PART.matcher(text.literal()).results().map(MatchResult::group).toList()) {
      if (part.equals(quote)) {
        quote = "";
      } else if (quote.isEmpty() && (part.equals("'") || part.equals("\""))) {
        quote = part;
      } else if (quote.equals("'")
          || part.codePointCount(0, part.length()) == 1
          || (isCommand(part) && !runsCommands)) {
        literal.append(part);
      } else if (part.startsWith("\\")) {
        literal.append(part.substring(1));
      } else {
        flush(literal, text);
        parts.add(substituted(part));
      }
    }
    flush(literal, text);
  }

  private void flush(StringBuilder literal, Value.Known source) {
    if (!literal.isEmpty()) {
      parts.add(new Value.Known(literal.toString(), source.origins()));
      literal.setLength(0);
    }
  }

  private static boolean isCommand(String part) {
    return part.startsWith("`") || part.startsWith("$(");
  }

  private Value substituted(String reference) {
    Value value = isCommand(reference) ? Value.unknown(site) : resolved(reference);
    if (value instanceof Value.Unknown unknown && unknown.common().isEmpty()) {
      return ownNameIn(reference).orElse(value);
    }
    // The arguments of a script, such as $1, are no placeholders.
    return value.text().equals(Optional.of(reference)) ? Value.unknown(site) : value;
  }

  /** Returns the name of the host or pod if a reference takes it, in whatever way it cuts it. */
  private Optional<Value> ownNameIn(String reference) {
    return SOURCE
        .matcher(reference)
        .results()
        .map(source -> resolved("$" + Objects.requireNonNullElse(source.group(1), HOST_NAME)))
        .flatMap(value ->
            value instanceof Value.Composite whole ? whole.parts().stream() : Stream.of(value))
        .filter(Value.PerInstance.class::isInstance)
        .map(Value.PerInstance.class::cast)
        .findFirst()
        .map(name -> new Value.PerInstance("host name", false, List.of(site), name.guessedFrom()));
  }

  private Value resolved(String reference) {
    return Placeholders.resolve(reference, site, PlaceholderSyntax.SHELL, variables);
  }
}
