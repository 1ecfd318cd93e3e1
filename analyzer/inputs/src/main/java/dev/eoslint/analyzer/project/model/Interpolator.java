package dev.eoslint.analyzer.project.model;

import dev.eoslint.analyzer.config.placeholder.BuildValues;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Expands {@code ${name}} recursively, with limits against properties that double themselves. */
public final class Interpolator {
  private static final Pattern REFERENCE = Pattern.compile("\\$\\{([^${}]++)}");
  private static final Pattern AT_SIGNS = Pattern.compile("@([\\w.-]++)@");
  private static final int MAX_LENGTH = 65_536;
  private static final int MAX_REFERENCES = 500;

  private final Function<String, Optional<String>> properties;
  private final StringBuilder result = new StringBuilder();
  private final Set<String> expanding = new HashSet<>();
  private int references;

  private Interpolator(Function<String, Optional<String>> properties) {
    this.properties = properties;
  }

  /**
   * Expands {@code text}. Unknown and circular references stay as written.
   *
   * @throws BuildFileException if the expansion is past a limit
   */
  public static String expand(String text, Function<String, Optional<String>> properties) {
    return text.indexOf('$') < 0 ? text : new Interpolator(properties).expanded(text, REFERENCE);
  }

  /**
   * Like {@link #expand}, for a text that has its references between at signs. Only a build reads
   * those, so an unknown one is marked as its value.
   */
  static String expandAtSigns(String text, Function<String, Optional<String>> properties) {
    return AT_SIGNS
        .matcher(new Interpolator(properties).expanded(text, AT_SIGNS))
        .replaceAll(unknown -> BuildValues.mark(unknown.group(1)));
  }

  private String expanded(String text, Pattern syntax) {
    append(text, syntax);
    return result.toString();
  }

  private void append(String text, Pattern syntax) {
    Matcher reference = syntax.matcher(text);
    int from = 0;
    while (reference.find()) {
      if (++references > MAX_REFERENCES) {
        throw new BuildFileException("a value expands more than " + MAX_REFERENCES + " properties");
      }
      String name = reference.group(1);
      Optional<String> value = properties.apply(name);
      if (value.isPresent() && expanding.add(name)) {
        appendLiteral(text.substring(from, reference.start()));
        append(value.get(), REFERENCE);
        expanding.remove(name);
        from = reference.end();
      }
    }
    appendLiteral(text.substring(from));
  }

  private void appendLiteral(String literal) {
    if (result.length() + literal.length() > MAX_LENGTH) {
      throw new BuildFileException("a value expands to more than " + MAX_LENGTH + " characters");
    }
    result.append(literal);
  }
}
