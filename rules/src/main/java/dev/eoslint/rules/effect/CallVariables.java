package dev.eoslint.rules.effect;

import dev.eoslint.analyzer.model.Effect;
import dev.eoslint.analyzer.model.FixContext;
import dev.eoslint.analyzer.model.Site;

/** Names the variable of a call's snippet, so that the snippets of one method can all be pasted. */
record CallVariables(EventKey key, Effect call) {

  /** Returns {@code base}, with a number if earlier calls of the flow are in the same file. */
  String name(String base) {
    Site site = call.site();
    long earlier =
        key.context().calls().stream()
            .map(FixContext.Call::effect)
            .filter(other -> other.kind().domain() == call.kind().domain())
            .map(Effect::site)
            .filter(other -> other.file().equals(site.file()) && other.compareTo(site) < 0)
            .distinct()
            .count();
    return earlier == 0 ? base : base + (earlier + 1);
  }
}
