package dev.eoslint.analyzer.dialect.flow;

import dev.eoslint.analyzer.checker.Violation;
import dev.eoslint.analyzer.checker.Violation.Cause;
import dev.eoslint.analyzer.checker.program.Step;
import dev.eoslint.analyzer.facts.FactCollector;
import dev.eoslint.analyzer.facts.Operation;
import dev.eoslint.analyzer.model.DeliveryHazard.ProvenHarm;
import dev.eoslint.analyzer.model.Effect;
import dev.eoslint.analyzer.model.EffectKind;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Chooses the violations of a flow that are reported: the certain ones, one for each cause. */
record Findings(FlowCode code, Search search, FactCollector facts) {
  static final Set<Cause> AT_COMMIT =
      Set.of(Cause.EARLY_COMMIT, Cause.COMMIT_AFTER_FAILURE, Cause.UNPROCESSED);

  /** The loop goes on without the work of a record, so no setting makes its commits safe. */
  private static final Set<Cause> UNDER_ANY_COMMIT =
      Set.of(Cause.SWALLOWED, Cause.IGNORED_STATUS, Cause.UNCONFIRMED_SEND);

  void report() {
    Set<List<Object>> reported = new HashSet<>();
    boolean assumesCommits = assumesCommits();
    for (Search.Part part : search.parts()) {
      part.violations()
          .filter(this::isWorthReporting)
          .filter(each -> !(assumesCommits && part.isPipeline() && restsOnAutoCommit(each)))
          .filter(each -> !new OtherFindings(code, search, facts).explain(each))
          .sorted(Comparator.comparing(this::isSecondary).thenComparing(Violation::cause))
          .filter(
              each ->
                  reported.add(
                      List.of(
                          AT_COMMIT.contains(each.cause()) ? AT_COMMIT : each.cause(),
                          each.cause() == Cause.MARKED_EARLY && each.isOfSend()
                              ? each.step().site()
                              : each.site())))
          .forEach(each -> report(each, part));
    }
  }

  private boolean assumesCommits() {
    return code.loop()
        .map(loop -> AutoCommit.of(code, loop))
        .filter(it -> it.assumed() && it.isOn())
        .isPresent();
  }

  private static boolean restsOnAutoCommit(Violation violation) {
    return violation.cause().loses() && !UNDER_ANY_COMMIT.contains(violation.cause());
  }

  /**
   * Unseen code may only compute, unless its result is dropped or it is all that a loop does. A
   * handler that drops every failed record does harm either way.
   */
  private boolean isWork(Step.Unseen unseen, Violation violation) {
    boolean called = !unseen.failures().isEmpty();
    return violation.cause() == Cause.DROPPED
        ? called
        : unseen.command()
            ? !called
                || (violation.cause() != Cause.BUFFERED && violation.cause() != Cause.UNPROCESSED)
            : (violation.cause() == Cause.EARLY_COMMIT || violation.cause() == Cause.HAND_OFF)
                && code.loop().isPresent();
  }

  private boolean isWorthReporting(Violation violation) {
    Step.Action action = violation.step().action();
    // The finding on an unconfirmed send already asks for its exception to reach the container.
    boolean covered =
        violation.cause() == Cause.SWALLOWED
            && code.loop().isEmpty()
            && search
                .violations()
                .anyMatch(
                    other ->
                        other.step().equals(violation.step())
                            && other.cause() == Cause.UNCONFIRMED_SEND);
    return violation.doubt().isEmpty()
        && !covered
        && action != Step.Marker.OBSERVE
        && !(action instanceof Step.Unseen unseen && !isWork(unseen, violation))
        && (violation.cause().loses() || violation.isOfSend() || defeatsGuard(violation));
  }

  /**
   * An effect without any guard has its own finding, and a remote one cannot share a transaction.
   */
  private boolean defeatsGuard(Violation violation) {
    return violation.step().action() instanceof Step.Access access
        && access.repetition() == Step.Repetition.ADDS
        && access.relational()
        && code.events(event -> search.isAt(violation.step(), event))
            .anyMatch(
                event ->
                    Accesses.effectOf(event)
                        .filter(
                            effect ->
                                (!effect.isUnguarded()
                                        || search.guardOf(event).filter(search::isSeek).isPresent())
                                    && effect.guardsElsewhere().isEmpty()
                                    && effect.repetition() == Effect.Repetition.ADDS_ANOTHER_EFFECT)
                        .isPresent());
  }

  /** A mail, a cache eviction or an unknown call beside work that is safe is often best effort. */
  private boolean isSecondary(Violation violation) {
    boolean minor =
        violation.step().action() instanceof Step.Unseen
            || code.events(event -> event.site().equals(violation.step().site()))
                .flatMap(event -> Accesses.effectOf(event).stream())
                .anyMatch(Findings::isMinor);
    return minor
        && violation.cause().loses()
        && violation.cause() != Cause.DROPPED
        && !code.onlyProduces()
        && (hasOutputOfEngine()
            || code.has(
                event ->
                    (event.isSend() || event.is(Operation.Basic.DATABASE_WRITE))
                        && !event.frame().handlesException()
                        && search.reaches(event)
                        && search
                            .violationsOf(event)
                            .noneMatch(other -> other.cause() == violation.cause())));
  }

  private boolean hasOutputOfEngine() {
    return search.pipeline().isEmpty() && !code.flow().outputs().isEmpty();
  }

  private static boolean isMinor(Effect effect) {
    return effect.kind() == EffectKind.HTTP
        ? effect.call().endsWith(".delete")
        : effect.kind() == EffectKind.MAIL || effect.kind() == EffectKind.NOTIFICATION;
  }

  private void report(Violation violation, Search.Part part) {
    Harms harms = new Harms(code, search, facts);
    if (isSecondary(violation)) {
      harms.add(violation, ProvenHarm.Kind.SECONDARY_LOST);
    } else if (part.described().role() == Programs.Role.RECOVERER) {
      harms.add(violation, ProvenHarm.Kind.NOT_RECOVERED);
    } else if (code.onlyProduces()) {
      new SenderFindings(code, search, facts).report(violation);
    } else if (!(part.isPipeline() && reportInOwnTerms(violation))) {
      harms.add(violation);
    }
  }

  /** Returns whether the released model has a fact for this mistake of a loop or a listener. */
  private boolean reportInOwnTerms(Violation violation) {
    return code.loop().isPresent()
        ? !assumesCommits()
            && new LoopFindings(code, search, facts).report(violation, code.loop().get())
        : code.journal()
            .trace()
            .delivery()
            .filter(
                delivery -> new ListenerFindings(code, search, facts).report(violation, delivery))
            .isPresent();
  }
}
