package dev.eoslint.analyzer.rule;

import dev.eoslint.analyzer.model.Effect;
import dev.eoslint.analyzer.model.EffectKind;
import dev.eoslint.analyzer.model.Internal;
import java.util.Optional;

/** Words the entry of the settings by which users say that an effect is safe to repeat. */
@Internal
public final class SettingsEntry {
  private SettingsEntry() {}

  /**
   * Returns a sentence with the entry for the narrowest method. Declaring a general client, a
   * repository's {@code save} or a shared adapter would hide all its other calls too.
   */
  public static String of(Effect effect) {
    Optional<String> own =
        effect
            .declarableType()
            .filter(
                any ->
                    effect.repetition() == Effect.Repetition.UNDECIDED || effect.kind().isRequest())
            .map(type -> entry(type, lastName(effect.call()), effect));
    return own.or(
            () ->
                BusinessCalls.of(effect)
                    .map(
                        call ->
                            entry(
                                lastName(call.substring(0, call.lastIndexOf('.'))),
                                lastName(call),
                                effect)))
        .orElseGet(
            () ->
                "If a repeat is safe, give the call a method of its own, and declare that in .eoslint.yml: effects: [{type: CLASS, kind: %s, repeats: [METHOD]}]"
                    .formatted(kindOf(effect)));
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

  private static String entry(String type, String method, Effect effect) {
    String keys =
        effect.kind() == EffectKind.HTTP || effect.kind() == EffectKind.REMOTE_CALL
            ? " (for a header or field of another name, use 'keys: [NAME]' in place of 'repeats')"
            : "";
    return "If a repeat is safe, declare that in .eoslint.yml%s: effects: [{type: %s, kind: %s, repeats: [%s]}]"
        .formatted(keys, type, kindOf(effect), method);
  }

  private static String lastName(String dotted) {
    return dotted.substring(dotted.lastIndexOf('.') + 1);
  }

  /** Returns that entry as code. */
  public static Remedy.Snippet snippetOf(Effect effect) {
    String all = of(effect);
    return new Remedy.Snippet("yaml", all.substring(all.indexOf("effects: [")));
  }
}
