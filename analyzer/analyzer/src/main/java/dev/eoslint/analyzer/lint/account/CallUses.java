package dev.eoslint.analyzer.lint.account;

import dev.eoslint.analyzer.model.CallUse;
import dev.eoslint.analyzer.model.Flow;
import dev.eoslint.analyzer.model.KafkaApplication;
import dev.eoslint.analyzer.model.Site;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The marks by which comments and the baseline accept calls. A call has one for each time that a
 * transactional pipeline gets to it.
 */
public final class CallUses {
  /** Knows no call. */
  public static final CallUses NONE = new CallUses(List.of(), List.of());

  /** Keeps a comment on one line, however many ways lead to a helper. */
  private static final int MOST_TIMES = 9;

  private final Map<Site, List<CallUse>> bySite;
  private final Set<Site> transactional;

  private CallUses(List<CallUse> uses, List<Flow> flows) {
    this.bySite = uses.stream().collect(Collectors.groupingBy(CallUse::site));
    this.transactional =
        flows.stream().filter(Flow::isTransactional).map(Flow::entry).collect(Collectors.toSet());
  }

  public static CallUses of(KafkaApplication application) {
    return new CallUses(application.transactionWork().callUses(), application.flows());
  }

  /** Returns the marks of a place for one listener; none if the place is no call. */
  List<String> marksOf(Site place, Site listener) {
    List<CallUse> own = at(place).stream().filter(use -> use.entry().equals(listener)).toList();
    return own.isEmpty() ? distinctMarksOf(place) : repeated(own);
  }

  /**
   * Returns the marks of a place for all pipelines. The uses outside transactions are not counted,
   * since a run that asks for less may not see them all.
   */
  public List<String> marksOf(Site place) {
    List<String> counted =
        inTransactions(place).stream()
            .collect(Collectors.groupingBy(CallUse::entry))
            .values()
            .stream()
            .flatMap(uses -> repeated(uses).stream())
            .sorted()
            .toList();
    return counted.isEmpty() ? distinctMarksOf(place) : counted;
  }

  /**
   * Returns the known tables and addresses of a place, each as often as any one transactional
   * pipeline gets to it.
   */
  public List<String> targetsOf(Site place) {
    Map<String, Integer> times = new TreeMap<>();
    inTransactions(place).stream()
        .filter(use -> !use.target().isEmpty())
        .forEach(use -> times.merge(use.target(), use.times(), Math::max));
    return spread(times);
  }

  private List<CallUse> inTransactions(Site place) {
    return at(place).stream().filter(use -> transactional.contains(use.entry())).toList();
  }

  private List<CallUse> at(Site place) {
    return bySite.getOrDefault(place, List.of());
  }

  private List<String> distinctMarksOf(Site place) {
    return at(place).stream().map(CallUse::mark).distinct().sorted().toList();
  }

  /** Takes the uses of one pipeline, which each of its environments states again. */
  private static List<String> repeated(List<CallUse> uses) {
    Map<String, Integer> times = new TreeMap<>();
    uses.forEach(use -> times.merge(use.mark(), use.times(), Math::max));
    return spread(times);
  }

  private static List<String> spread(Map<String, Integer> times) {
    return times.entrySet().stream()
        .flatMap(
            it -> Collections.nCopies(Math.min(it.getValue(), MOST_TIMES), it.getKey()).stream())
        .toList();
  }
}
