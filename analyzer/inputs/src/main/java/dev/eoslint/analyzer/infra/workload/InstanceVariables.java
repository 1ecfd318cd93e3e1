package dev.eoslint.analyzer.infra.workload;

import dev.eoslint.analyzer.config.placeholder.InstanceUniqueNames;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.Value;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * Rewrites references to variables such as {@code HOSTNAME} that look as if they differed between
 * replicas, but that the platform does not expand per replica.
 *
 * <p>Sources: Compose specification, "Interpolation"; Kubernetes, "Define Dependent Environment
 * Variables".
 */
public final class InstanceVariables {
  private static final Pattern COMPOSE =
      Pattern.compile("\\$(?:[$(]|\\{(\\w++)(?::?[-?](?:[^{}]++|\\{[^{}]*+})*+)?}|(\\w++))");
  private static final Pattern KUBERNETES =
      Pattern.compile("(?<![$\\\\])\\$(?:\\((\\w+)\\)|\\{(\\w+)})");

  private static final Pattern DOLLAR =
      Pattern.compile(Pattern.quote(EntryValues.UNRENDERED) + "|\\$\\$|\\$\\(([\\w.-]++)\\)|\\$");

  private InstanceVariables() {}

  /**
   * Returns a text without such references, and with each {@code $(} escaped. Compose substitutes
   * variables once, on the machine that reads the file, and runs no command.
   */
  public static String inCompose(String text) {
    return COMPOSE
        .matcher(text)
        .replaceAll(match -> {
          String name = match.group(match.group(1) == null ? 2 : 1);
          if (name == null) {
            return match.group().equals("$(") ? "\\$$0" : "$0";
          }
          return InstanceUniqueNames.isInstanceUnique(name)
              ? "<" + name + " of the Compose host>"
              : "$0";
        });
  }

  /** Returns the host name of an instance that has its machine's, as other instances may. */
  public static Value sharedHostName(Site cause) {
    return new Value.External("HOSTNAME", Optional.of(Value.unknown(cause)), List.of(cause));
  }

  /**
   * Escapes what Kubernetes passes on literally: <code>${NAME}</code>, and {@code $(NAME)} of an
   * undefined variable.
   */
  public static String inKubernetes(String text, Predicate<String> undefined) {
    return KUBERNETES
        .matcher(text)
        .replaceAll(match -> {
          String name = match.group(1);
          if (name == null) {
            return InstanceUniqueNames.isInstanceUnique(match.group(2)) ? "\\\\$0" : "$0";
          }
          return InstanceUniqueNames.isInstanceUnique(name) && undefined.test(name)
              ? "\\$$0"
              : "$0";
        });
  }

  /**
   * Returns a command line of a pod in the syntax of Compose: each {@code $} that Kubernetes passes
   * on is doubled. What follows it is left to a shell, if one reads it, or to the application.
   */
  public static String inPodCommand(String text, Predicate<String> undefined) {
    return DOLLAR
        .matcher(text)
        .replaceAll(match ->
            match.group().equals("$") || (match.group(1) != null && undefined.test(match.group(1)))
                ? "\\$$0"
                : "$0");
  }
}
