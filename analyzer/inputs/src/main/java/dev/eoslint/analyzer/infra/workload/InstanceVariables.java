package dev.eoslint.analyzer.infra.workload;

import dev.eoslint.analyzer.config.placeholder.InstanceUniqueNames;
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
      Pattern.compile("(?<!\\$)\\$(?:\\{(\\w+)(?::?[-?][^${}]*)?}|(\\w+))");
  private static final Pattern KUBERNETES =
      Pattern.compile("(?<![$\\\\])\\$(?:\\((\\w+)\\)|\\{(\\w+)})");

  private InstanceVariables() {}

  /** Compose substitutes variables once, on the machine that reads the file. */
  public static String inCompose(String text) {
    return COMPOSE
        .matcher(text)
        .replaceAll(
            match -> {
              String name = match.group(match.group(1) == null ? 2 : 1);
              return InstanceUniqueNames.isInstanceUnique(name)
                  ? "<" + name + " of the Compose host>"
                  : "$0";
            });
  }

  /**
   * Escapes what Kubernetes passes on literally: <code>${NAME}</code>, and {@code $(NAME)} of an
   * undefined variable.
   */
  public static String inKubernetes(String text, Predicate<String> undefined) {
    return KUBERNETES
        .matcher(text)
        .replaceAll(
            match -> {
              String name = match.group(1);
              if (name == null) {
                return InstanceUniqueNames.isInstanceUnique(match.group(2)) ? "\\\\$0" : "$0";
              }
              return InstanceUniqueNames.isInstanceUnique(name) && undefined.test(name)
                  ? "\\$$0"
                  : "$0";
            });
  }

  /** Escapes each such {@code $(NAME)}, since Kubernetes expands none in a ConfigMap. */
  public static String inConfigMap(String text) {
    return KUBERNETES
        .matcher(text)
        .replaceAll(
            match ->
                match.group(1) != null && InstanceUniqueNames.isInstanceUnique(match.group(1))
                    ? "\\$$0"
                    : "$0");
  }
}
