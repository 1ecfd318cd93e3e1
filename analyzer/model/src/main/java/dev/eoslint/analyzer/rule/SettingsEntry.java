package dev.eoslint.analyzer.rule;

import dev.eoslint.analyzer.knowledge.names.Words;
import dev.eoslint.analyzer.model.Effect;
import dev.eoslint.analyzer.model.EffectKind;
import dev.eoslint.analyzer.model.IdempotencyEvidence;
import java.util.Optional;

/** Words the entry of the settings by which users say that an effect is safe to repeat. */
public final class SettingsEntry {
  private SettingsEntry() {}

  /** Returns the sentence that introduces {@link #snippetOf}. */
  public static String stepFor(Effect effect) {
    if (methodOf(effect).isEmpty()) {
      return "If a repeat is safe, give the call a method of its own, and declare that in .eoslint.yml.";
    }
    return effect.kind() == EffectKind.HTTP || effect.kind() == EffectKind.REMOTE_CALL
        ? "If a repeat is safe, declare that in .eoslint.yml, or name the request's idempotency key there with 'keys: [NAME]'."
        : "If a repeat is safe, declare that in .eoslint.yml.";
  }

  /**
   * Returns the entry that declares an effect safe to repeat; none if the listener makes the call
   * itself, since declaring the listener would also hide what is added to it later.
   */
  public static Optional<FixDetails.Snippet> snippetOf(Effect effect) {
    return methodOf(effect)
        .map(method -> entry(effect, method, "repeats", Words.afterLastDot(method)));
  }

  /** Returns the entry that declares the header of a request to be its idempotency key. */
  public static Optional<FixDetails.Snippet> keySnippetOf(Effect effect) {
    return effect.evidence().stream()
        .filter(IdempotencyEvidence::accepted)
        .flatMap(key -> key.header().stream())
        .findFirst()
        .flatMap(header -> methodOf(effect).map(method -> entry(effect, method, "keys", header)));
  }

  /**
   * Returns the narrowest method to declare, as {@code Type.method}. Declaring a general client, a
   * repository's {@code save} or a shared adapter would hide all its other calls too.
   */
  public static Optional<String> methodOf(Effect effect) {
    boolean undecided = effect.repetition() == Effect.Repetition.UNDECIDED;
    Optional<String> own =
        effect.declarableType().map(type -> type + "." + Words.afterLastDot(effect.call()));
    Optional<String> caller =
        BusinessCalls.of(effect)
            .map(call -> Words.afterLastDot(typeOf(call)) + "." + Words.afterLastDot(call));
    return switch (effect.kind()) {
      case ENTITY -> caller.or(() -> own.filter(any -> undecided));
      case DOCUMENT -> caller.or(() -> own);
      default -> own.filter(any -> undecided || effect.kind().isRequest()).or(() -> caller);
    };
  }

  private static FixDetails.Snippet entry(
      Effect effect, String method, String list, String element) {
    return new FixDetails.Snippet(
        "yaml",
        "effects: [{type: %s, kind: %s, %s: [%s]}]"
            .formatted(typeOf(method), kindOf(effect), list, element));
  }

  private static String kindOf(Effect effect) {
    return switch (effect.kind().domain()) {
      case RELATIONAL_DATABASE -> "database";
      case NOSQL_DATABASE -> "nosql-database";
      case KEY_VALUE_STORE -> "key-value-store";
      case SEARCH_INDEX -> "search-index";
      case OBJECT_STORE -> "object-store";
      case MESSAGE_BROKER -> "message-broker";
      case FILE_SYSTEM -> "file";
      case MACHINE -> "process";
      case REMOTE_SERVICE -> "remote-service";
    };
  }

  private static String typeOf(String method) {
    return method.substring(0, method.lastIndexOf('.'));
  }
}
