package dev.eoslint.analyzer.infra.workload;

import dev.eoslint.analyzer.knowledge.library.ApiTables;
import dev.eoslint.analyzer.source.SourceText;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Tells whether a text can hold a manifest that matters before it is parsed. Trees hold megabytes
 * of other YAML, resource definitions and interface descriptions above all.
 */
public final class ManifestScan {

  private static final Pattern KIND = Pattern.compile("kind:[ \\t\"']*+(\\p{L}*+)");

  private static final Set<String> KINDS = ApiTables.names("kubernetes-kinds");

  private ManifestScan() {}

  /** Returns whether a text names a kind of manifest that matters, or looks like a Compose file. */
  public static boolean mayMatter(SourceText text) {
    return mayMatter(text.content()) && mayMatter(text.withoutComments().content());
  }

  static boolean mayMatter(String text) {
    return text.startsWith("services:")
        || text.contains("\nservices:")
        || text.contains("serving.knative.dev")
        || KIND.matcher(text).results().anyMatch(kind -> KINDS.contains(kind.group(1)));
  }

  /** Returns the kind of manifest that matters which has these letters, in any letter case. */
  public static Optional<String> kindSpelled(String letters) {
    return KINDS.stream().filter(letters::equalsIgnoreCase).findFirst();
  }
}
