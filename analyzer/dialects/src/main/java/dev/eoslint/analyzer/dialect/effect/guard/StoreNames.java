package dev.eoslint.analyzer.dialect.effect.guard;

import dev.eoslint.analyzer.model.FailureDomain;
import java.util.HashMap;
import java.util.Map;

/** Gives each store one name, although code may refer to it by its entity or by its table. */
final class StoreNames {
  /** Leads from a name to an earlier one, in alphabetical order, of the same store. */
  private final Map<String, String> earlier = new HashMap<>();

  void add(Store store) {
    String first = of(store);
    for (String name : store.names()) {
      String other = firstOf(store, name);
      if (!other.equals(first)) {
        earlier.put(other, first);
      }
    }
  }

  String of(Store store) {
    return store.names().stream()
        .map(name -> firstOf(store, name))
        .min(String::compareTo)
        .orElseGet(() -> firstOf(store, ""));
  }

  private String firstOf(Store store, String name) {
    String found =
        store.domain().map(FailureDomain::name).orElse("") + ":" + Store.normalised(name);
    while (earlier.containsKey(found)) {
      found = earlier.get(found);
    }
    return found;
  }
}
