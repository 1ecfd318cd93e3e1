package dev.eoslint.analyzer.checker.library;

import dev.eoslint.analyzer.checker.value.Data;
import dev.eoslint.analyzer.checker.value.Val;
import dev.eoslint.analyzer.model.Site;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A map or set that other code fills, as with the requests that wait for an answer. It may have an
 * entry for any key until the program removes that, and no abort puts the entry back.
 */
final class WaitingEntries implements Model {
  private final Data content;
  private final Map<Val, Site> removals = new HashMap<>();

  WaitingEntries(Data content) {
    this.content = content;
  }

  @Override
  public @Nullable Val answer(LibraryCall call) {
    String method = call.method();
    Val key = Operands.key(call.argument(0));
    if (!Set.of("get", "remove", "contains", "containsKey").contains(method)
        || Data.of("", key).records() == 0) {
      return Unknowns.call(content, call);
    }
    Data entry = content.and(key).with(Data.ANSWER);
    Site removal = removals.get(key);
    if (removal != null) {
      call.host().misses(key, removal, call.op());
      return entry.with(Data.NO);
    } else if (method.equals("remove")) {
      removals.put(key, call.op().site());
    }
    return entry;
  }
}
