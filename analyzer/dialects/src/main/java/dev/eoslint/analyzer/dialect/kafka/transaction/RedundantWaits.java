package dev.eoslint.analyzer.dialect.kafka.transaction;

import dev.eoslint.analyzer.dialect.kafka.typestate.OpenTransactions;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.facts.FactCollector;
import dev.eoslint.analyzer.knowledge.library.ReportingMethods;
import dev.eoslint.analyzer.model.RedundantWait;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.Value;
import dev.eoslint.analyzer.symbols.JavaType;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Waits for records of a transaction that the same code commits afterwards. Where the commit is
 * left to somebody else, as with a commit in two phases, the wait is needed.
 *
 * <p>Source: {@code KafkaProducer.commitTransaction}, which waits until all records are sent.
 */
public final class RedundantWaits {

  private static final String WAITS = "waits in the transaction";

  /** Types whose calls have no effect that anybody outside could see. */
  private static final Set<String> HARMLESS =
      Set.of("org.apache.kafka.clients.", "org.apache.kafka.common.", "java.util.", "java.lang.");

  private static final Set<String> HARMFUL =
      Set.of(
          "org.apache.kafka.clients.admin.",
          "java.util.concurrent.",
          "java.util.function.",
          "java.util.Scanner",
          "java.lang.Runnable",
          "java.lang.System.in",
          "java.lang.Thread");

  private final FactCollector facts;
  private final Map<Site, RedundantWait> seen = new HashMap<>();
  private int execution;

  public RedundantWaits(FactCollector facts) {
    this.facts = facts;
  }

  /** Notes a wait in a transaction of {@code producer} that is certainly open. */
  public void waits(int producer, RedundantWait.Kind kind, Site site, State state, Frame frame) {
    if (execution != facts.execution()) {
      execution = facts.execution();
      seen.clear();
    }
    if (!OpenTransactions.of(producer, state).isEmpty()) {
      seen.put(site, new RedundantWait(site, kind, frame.path()));
      List<Site> sites = new ArrayList<>(sites(producer, state));
      if (!sites.contains(site)) {
        sites.add(site);
      }
      state.setAttribute(producer, WAITS, AbstractValue.of(new Value.Known("true", sites)));
    }
  }

  /** Something that happens between the wait and the commit may rely on the records. */
  public void called(Invocation invocation) {
    if (!seen.isEmpty() && execution == facts.execution() && !isHarmless(invocation)) {
      State state = invocation.state();
      state.objectsWithStatus().stream()
          .filter(id -> state.attribute(id, WAITS).isPresent())
          .forEach(id -> begins(id, state));
    }
  }

  private static boolean isHarmless(Invocation invocation) {
    if (ReportingMethods.contains(invocation.method()) || invocation.type().isEmpty()) {
      return ReportingMethods.contains(invocation.method());
    }
    JavaType type = invocation.type().get();
    String name = type.name();
    boolean accessor = type.symbol().isPresent() && invocation.arguments().isEmpty();
    // The code of a memoizing supplier is in view, and its calls are judged one by one.
    boolean followed =
        name.equals("java.util.function.Supplier") && !invocation.receivers().isEmpty();
    return accessor
        || followed
        || name.equals("java.util.concurrent.Future")
        || (HARMLESS.stream().anyMatch(name::startsWith)
            && HARMFUL.stream().noneMatch(name::startsWith));
  }

  /** Forgets what was seen in the last transaction of {@code producer}. */
  public static void begins(int producer, State state) {
    state.setAttribute(producer, WAITS, AbstractValue.of(Value.known("none")));
  }

  /** Notes that the transaction of {@code producer} is committed. */
  public void commits(int producer, State state) {
    sites(producer, state).stream().filter(seen::containsKey).map(seen::get).forEach(facts::see);
  }

  private static List<Site> sites(int producer, State state) {
    return state
        .attribute(producer, WAITS)
        .map(waits -> waits.asValue().origins())
        .orElseGet(List::of);
  }
}
