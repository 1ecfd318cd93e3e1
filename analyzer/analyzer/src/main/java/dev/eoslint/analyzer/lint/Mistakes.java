package dev.eoslint.analyzer.lint;

import dev.eoslint.analyzer.baseline.Extent;
import dev.eoslint.analyzer.lint.account.CallUses;
import dev.eoslint.analyzer.model.Effect;
import dev.eoslint.analyzer.model.Flow;
import dev.eoslint.analyzer.model.IdempotencyEvidence;
import dev.eoslint.analyzer.model.KafkaApplication;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.Suspect;
import dev.eoslint.analyzer.rule.Finding;
import dev.eoslint.analyzer.rule.Problem;
import dev.eoslint.analyzer.rule.Severity;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * What a run knows of the mistake at each place: its kind, its own severity, and the causes that it
 * shares with others.
 */
public final class Mistakes {

  /** Knows no kind and no cause. */
  public static final Mistakes NONE = new Mistakes();

  private record Place(String rule, Site site) {
    Place(Finding finding) {
      this(finding.rule(), finding.site());
    }
  }

  private record Cause(String rule, Object value) {}

  private final Map<Place, Set<Object>> causes = new HashMap<>();
  private final Map<Place, Integer> ranks = new HashMap<>();
  private final Map<Site, String> kinds = new HashMap<>();
  private final Map<Site, Set<Site>> safeCalls = new HashMap<>();
  private final Map<Place, Finding> byDefault = new HashMap<>();

  private final Predicate<String> lacksLibraries;
  private final CallUses calls;

  private Mistakes() {
    this.lacksLibraries = file -> false;
    this.calls = CallUses.NONE;
  }

  /**
   * Takes the problems of each rule, by its name, and the findings that they give without settings
   * and promises.
   */
  Mistakes(
      KafkaApplication application,
      Map<String, List<Problem>> problems,
      List<Finding> findings,
      SettingPlaces profiles,
      Predicate<String> lacksLibraries) {
    this.lacksLibraries = lacksLibraries;
    this.calls = CallUses.of(application);
    problems.forEach((rule, ofRule) -> {
      for (Problem problem : ofRule) {
        Place place = new Place(rule, problem.site());
        for (Object cause : problem.causes()) {
          ranks.putIfAbsent(place, ranks.size());
          add(place, cause);
        }
      }
    });
    for (Finding finding : findings) {
      byDefault.put(new Place(finding), finding);
      if (finding.severity() != Severity.ERROR) {
        profiles.choiceAt(finding.site()).ifPresent(choice -> add(new Place(finding), choice));
      }
    }
    Stream.concat(
            application.pipelines().stream().map(each -> each.effects()),
            application.transactions().stream().map(each -> each.effects()))
        .forEach(this::addEffects);
    application.flows().stream()
        .flatMap(flow -> flow.review().suspects().stream())
        .filter(suspect ->
            suspect.kind() != Suspect.Kind.CALL && suspect.kind() != Suspect.Kind.COUNTEREXAMPLE)
        .forEach(suspect -> kinds.putIfAbsent(suspect.site(), word(suspect.kind())));
    application.flows().stream()
        .filter(flow -> flow.origin().kind() == Flow.Kind.LISTENER && flow.isTransactional())
        .forEach(flow ->
            kinds.putIfAbsent(flow.entry(), flow.outputs().isEmpty() ? Extent.SINK : Extent.RELAY));
  }

  /** Returns whether a run that reads the project's jars may find more in a file. */
  public boolean mayHideInJars(String file) {
    return lacksLibraries.test(file);
  }

  /** Takes the effects of one pipeline or transaction. */
  private void addEffects(List<Effect> effects) {
    List<Effect> safe = effects.stream().filter(Mistakes::isSafeWrite).toList();
    for (Effect effect : effects) {
      kinds.putIfAbsent(effect.site(), word(effect.kind()));
      Set<Site> beside = safeCalls.computeIfAbsent(effect.site(), first -> new HashSet<>());
      safe.stream()
          .filter(other -> other.kind() == effect.kind() && !other.site().equals(effect.site()))
          .forEach(other -> beside.add(other.site()));
    }
  }

  static boolean isSafeWrite(Effect effect) {
    return effect.repetition() != Effect.Repetition.READS_ONLY
        && (effect.repetition() == Effect.Repetition.SAME_END_STATE
            || effect.basis() == Effect.Basis.SEEMS_REPEATABLE
            || effect.evidence().stream().anyMatch(IdempotencyEvidence::accepted));
  }

  private void add(Place place, Object cause) {
    causes
        .computeIfAbsent(place, first -> new LinkedHashSet<>())
        .add(new Cause(place.rule(), cause));
  }

  private static String word(Enum<?> kind) {
    return kind.name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /**
   * Returns the kind of effect, suspect or transactional listener at a finding, such as {@code
   * http} or {@code hand-off}; empty if there is none.
   */
  public String kindOf(Finding finding) {
    return kinds.getOrDefault(finding.site(), "");
  }

  /** Returns what the calls of the run do. */
  public CallUses calls() {
    return calls;
  }

  /**
   * Returns how many other effects of the finding's kind its pipelines have that are safe to
   * repeat; empty if it is not at an effect.
   */
  public OptionalInt safeCallsBeside(Finding finding) {
    Set<Site> beside = safeCalls.get(finding.site());
    return beside == null ? OptionalInt.empty() : OptionalInt.of(beside.size());
  }

  /**
   * Returns the causes of a finding, which are only good for comparing: those that its rule has
   * named, and a setting that several profiles repeat.
   */
  public List<Object> causesOf(Finding finding) {
    return List.copyOf(causes.getOrDefault(new Place(finding), Set.of()));
  }

  /**
   * Returns the severity that a finding has without promises and without the severities of the
   * settings.
   */
  public Severity defaultSeverityOf(Finding finding) {
    return byDefault.getOrDefault(new Place(finding), finding).severity();
  }

  /** Returns the same for a strict run. */
  public Severity strictSeverityOf(Finding finding) {
    return byDefault.getOrDefault(new Place(finding), finding).strictSeverity();
  }

  /**
   * Returns whether a finding shares a cause with {@code first}, and is less severe or comes after
   * it.
   */
  public boolean repeats(Finding finding, Finding first) {
    return !Collections.disjoint(causesOf(finding), causesOf(first))
        && order(Comparator.comparing(this::strictSeverityOf).reversed()).compare(first, finding)
            < 0;
  }

  private Comparator<Finding> order(Comparator<Finding> worstFirst) {
    return worstFirst
        .thenComparing(Finding::rule)
        .thenComparing(each -> ranks.getOrDefault(new Place(each), Integer.MAX_VALUE))
        .thenComparing(Comparator.naturalOrder());
  }

  /**
   * Groups findings by their causes. A group starts with the most severe one that its rule has
   * named first. Only that one's causes count, so a helper that two listeners share does not join
   * all their findings.
   */
  List<List<Finding>> byCause(List<Finding> findings) {
    List<Finding> ordered = findings.stream().sorted(order(Finding.WORST_FIRST)).toList();
    Map<Object, Finding> heads = new HashMap<>();
    Map<Place, List<Finding>> groups = new LinkedHashMap<>();
    for (Finding finding : ordered) {
      List<Object> own = causesOf(finding);
      Optional<Finding> head =
          own.stream().flatMap(cause -> Stream.ofNullable(heads.get(cause))).findFirst();
      if (head.isEmpty()) {
        own.forEach(cause -> heads.put(cause, finding));
      }
      groups
          .computeIfAbsent(new Place(head.orElse(finding)), first -> new ArrayList<>())
          .add(finding);
    }
    return groups.values().stream().map(List::copyOf).toList();
  }
}
