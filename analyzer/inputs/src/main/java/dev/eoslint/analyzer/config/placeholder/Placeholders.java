package dev.eoslint.analyzer.config.placeholder;

import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.Value;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Turns texts with placeholders into values.
 *
 * <ul>
 *   <li><code>${name}</code> becomes the value of the property if it is known, else {@link
 *       Value.PerInstance} for a name that tells instances apart, {@link Value.Random} for <code>
 *       ${random.uuid}</code> and its like, else {@link Value.External}. A name that tells
 *       instances apart and has a default of its own stays {@code External}, since nobody knows
 *       whether it is set; only {@code HOSTNAME} always is.
 *   <li><code>#{...}</code> (Spring's expression language) becomes known only if it is a literal
 *       string, and an environment variable if it does nothing but read one.
 *   <li><code>$(NAME)</code> (Kubernetes), <code>%NAME%</code> (Windows) and <code>@name@</code>
 *       (Maven's resource filtering) become {@code External} or {@code PerInstance}.
 *   <li><code>{{ expression }}</code> (Helm, Jinja, Camel) becomes {@code External}, named after
 *       the expression: {@code .Values.replicaCount}; a literal default of the expression is kept.
 * </ul>
 *
 * <p>Parts in a row become a {@link Value.Composite}.
 */
public final class Placeholders {

  /** A longer text is a document of its own; taking it apart could take long. */
  private static final int MAXIMUM_LENGTH = 2_000;

  private static final Pattern OF_KUBERNETES = Pattern.compile("(?<![$\\\\])\\$\\((\\w++)\\)");

  private Placeholders() {}

  /**
   * Returns the value of a text in {@link PlaceholderSyntax#PROPERTIES} syntax of which no property
   * is known.
   *
   * @param text as the file states it, without quotes and escapes of the file
   * @param site where it stands
   */
  public static Value parse(String text, Site site) {
    return resolve(text, site, PlaceholderSyntax.PROPERTIES, PropertyLookup.NONE);
  }

  /**
   * Returns the value of a text of which no property is known.
   *
   * @param text as the file states it, without quotes and escapes of the file
   * @param site where it stands
   * @param syntax what <code>${...}</code> means there
   */
  public static Value parse(String text, Site site, PlaceholderSyntax syntax) {
    return resolve(text, site, syntax, PropertyLookup.NONE);
  }

  /**
   * Returns the value of a text whose placeholders may name known properties. A text with
   * placeholders of more than 2,000 characters is not looked at and gives {@link Value.Unknown}.
   *
   * @param text as the file states it, without quotes and escapes of the file
   * @param site where it stands
   * @param syntax what <code>${...}</code> means there
   * @param properties the known properties, asked by the names that the placeholders hold
   */
  public static Value resolve(
      String text, Site site, PlaceholderSyntax syntax, PropertyLookup properties) {
    if (!mayHoldPlaceholder(text)) {
      return Value.known(text, site);
    }
    List<String> alternatives = Alternatives.in(text);
    if (alternatives.size() > 1) {
      return Value.oneOf(
          alternatives.stream().map(each -> resolve(each, site, syntax, properties)).toList());
    }
    return text.length() > MAXIMUM_LENGTH
        ? Value.unknown(site)
        : PlaceholderParser.parse(text, syntax, new PlaceholderEvaluator(site, properties));
  }

  /**
   * Escapes each {@code $(NAME)} of a name that tells instances apart. Kubernetes expands it only
   * in the description of a pod, and neither in a ConfigMap nor in an application's own files.
   */
  public static String outsideOfPod(String text) {
    return !text.contains("$(")
        ? text
        : OF_KUBERNETES
            .matcher(text)
            .replaceAll(
                match -> InstanceUniqueNames.isInstanceUnique(match.group(1)) ? "\\$$0" : "$0");
  }

  private static boolean mayHoldPlaceholder(String text) {
    return text.chars().anyMatch(character -> "$#{%@".indexOf(character) >= 0);
  }
}
