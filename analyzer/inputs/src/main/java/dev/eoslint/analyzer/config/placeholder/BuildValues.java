package dev.eoslint.analyzer.config.placeholder;

import java.util.regex.Pattern;

/**
 * Stands in for a text that the build writes into a resource and the sources do not show, such as a
 * commit id. Nothing at run time can set it, so all replicas have the same.
 *
 * <p>It becomes a variable named <code>&#64;name&#64;</code>, a {@code LibraryName.BUILD_TOKEN}.
 * Without a name, two uses of it would no longer be the same topic or cluster.
 */
public final class BuildValues {
  static final Pattern MARK = Pattern.compile("@\\{([^{}]++)}");

  private BuildValues() {}

  /** Returns what takes the place of the build's property {@code name} in a filtered value. */
  public static String mark(String name) {
    return "@{" + name + "}";
  }

  static String variable(String name) {
    return "@" + name + "@";
  }
}
