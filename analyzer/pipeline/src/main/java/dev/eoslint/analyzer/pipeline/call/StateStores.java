package dev.eoslint.analyzer.pipeline.call;

import dev.eoslint.analyzer.checker.program.Step;
import dev.eoslint.analyzer.engine.query.Syntax;
import dev.eoslint.analyzer.facts.LibraryCalls.Call;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.knowledge.names.LibraryName;
import dev.eoslint.analyzer.model.Grounds;
import dev.eoslint.analyzer.model.Site;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Describes the calls of a Kafka Streams state store to the model checker, for a topology without
 * transactions. A write can reach the changelog before the output of its record reaches Kafka, so
 * it outlasts a crash like one to a database.
 *
 * <p>Source: KIP-129, and KAFKA-12508, which withdrew emit-on-change for this reason.
 */
public final class StateStores {

  private static final String PREFIX = "state store:";
  private static final Set<String> LOOKUPS = Set.of("get", "fetch", "putIfAbsent");
  private static final Map<String, Step.Change> WRITES =
      Map.of("put", Step.Change.PUT, "putIfAbsent", Step.Change.PUT, "delete", Step.Change.DELETE);

  private StateStores() {}

  static boolean isStore(String type) {
    return LibraryName.STATE_STORE.matches(type);
  }

  /**
   * A replayed record that finds its own write can give another output than the one that was lost.
   */
  public static Grounds ofReplay(Collection<Step> reached) {
    Set<String> read = new HashSet<>();
    Map<Site, String> written = new TreeMap<>();
    for (Step step : reached) {
      if (step.action() instanceof Step.Access access) {
        Optional.ofNullable(access.check()).ifPresent(it -> read.add(it.store()));
        Optional.ofNullable(access.write()).ifPresent(it -> written.put(step.site(), it.store()));
      }
    }
    written.values().removeIf(store -> !store.startsWith(PREFIX) || !read.contains(store));
    String text =
        "The output may differ after a crash: the replayed record can find its own write in the state store, in place of the previous value.";
    return Grounds.all(written.keySet().stream().limit(1).map(it -> Grounds.assumed(it, text)));
  }

  public static Optional<Step.Access> accessAt(Site site, Call call) {
    boolean looksUp = LOOKUPS.contains(call.method());
    Step.Change change = WRITES.get(call.method());
    if (!isStore(call.type()) || (!looksUp && change == null)) {
      return Optional.empty();
    }
    String store =
        PREFIX + Syntax.receiverAt(site, call.frame()).flatMap(Expression::variableName).orElse("");
    return Optional.of(
        new Step.Access(
            change == null ? "the lookup" : "the write to the state store",
            change == null ? Step.Repetition.READS : Step.Repetition.ABSORBED,
            /* relational= */ false,
            /* database= */ "",
            /* failures= */ List.of(),
            /* returnsStatus= */ false,
            looksUp ? new Step.Check(store, false, false, false, "", false) : null,
            change == null ? null : new Step.Write(store, change)));
  }
}
