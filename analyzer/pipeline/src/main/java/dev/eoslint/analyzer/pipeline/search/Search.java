package dev.eoslint.analyzer.pipeline.search;

import dev.eoslint.analyzer.checker.Result;
import dev.eoslint.analyzer.checker.Violation;
import dev.eoslint.analyzer.checker.program.Container;
import dev.eoslint.analyzer.checker.program.Step;
import dev.eoslint.analyzer.checker.program.Step.Binding;
import dev.eoslint.analyzer.checker.program.Step.Completion;
import dev.eoslint.analyzer.dialect.effect.idempotency.WriteJudge;
import dev.eoslint.analyzer.facts.Event;
import dev.eoslint.analyzer.facts.Operation;
import dev.eoslint.analyzer.model.Effect;
import dev.eoslint.analyzer.model.IdempotencyEvidence;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.pipeline.program.Accesses;
import dev.eoslint.analyzer.pipeline.program.FlowCode;
import dev.eoslint.analyzer.pipeline.program.Programs;
import dev.eoslint.analyzer.source.Progress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The model checker's results for all programs of one pipeline. Later stages ask it which losses
 * and duplicates were found, whether a call was reached, and what guards it.
 */
public final class Search {
  private static final Set<Violation.Cause> OF_REDELIVERY =
      Set.of(Violation.Cause.RETRY_THROWS, Violation.Cause.OTHER_OUTCOME);

  private final FlowCode code;
  private final HazardGrounds hazards;
  private final List<Part> parts;
  private final boolean fits;

  /** A program, what its search has found, and any call that may use its clients unseen. */
  public record Part(
      Programs.Described described,
      Result result,
      Optional<Site> blind,
      boolean confirmsInCallback) {
    public Optional<Container> container() {
      return described.program().container();
    }

    /** Code that consumes nothing has no record to lose, so only its sends are judged. */
    private boolean isSender() {
      return container()
          .filter(it ->
              it.commit() == Container.Commit.CALLER || it.commit() == Container.Commit.SCHEDULE)
          .isPresent();
    }

    boolean isPipeline() {
      return described.role() == Programs.Role.PIPELINE;
    }

    /** Only the pipeline's own program knows when offsets are committed and records redelivered. */
    public Stream<Violation> violations() {
      return result.violations().stream()
          .filter(each ->
              isPipeline() || (each.cause().loses() && !OF_REDELIVERY.contains(each.cause())))
          .filter(each -> !isSender() || !(each.step().action() instanceof Step.Unseen))
          .filter(each -> !described.checkpoints() || each.cause() != Violation.Cause.BUFFERED)
          .filter(each -> !described.completesLater() || each.cause() != Violation.Cause.HAND_OFF)
          .filter(each -> !confirmsInCallback || each.cause() != Violation.Cause.UNCONFIRMED_SEND)
          .map(each ->
              blind.isEmpty()
                  ? each
                  : new Violation(
                      each.cause(),
                      each.step(),
                      each.site(),
                      each.other(),
                      blind,
                      each.counterexample(),
                      each.checkedCommit(),
                      each.ofFaults()));
    }
  }

  private Search(PreparedSearch prepared, List<Result> results, HazardGrounds hazards) {
    List<Programs.Described> programs = prepared.programs();
    this.code = prepared.code();
    this.hazards = hazards;
    this.fits = programs.size() == prepared.plans().size();
    Optional<Site> blind =
        code.events(event ->
                event.what() instanceof Event.Unseen unseen
                    && unseen.risk() == Event.Risk.HOLDS_CLIENT)
            .map(Event::site)
            .findFirst();
    this.parts =
        IntStream.range(0, programs.size())
            .mapToObj(index ->
                new Part(
                    programs.get(index),
                    results.get(index),
                    blind,
                    confirmsInCallback(code, programs.get(index))))
            .toList();
  }

  public static Search of(
      PreparedSearch prepared, List<Result> results, HazardGrounds hazards, Progress progress) {
    Search whole = new Search(prepared, results, hazards);
    return whole.polls() || prepared.isSkipped()
        ? whole
        : Programs.ofLoopAlone(prepared.code())
            .map(plan ->
                PreparedSearch.of(prepared.code(), List.of(plan), PreparedSearch.Extent.FULL))
            .map(alone -> new Search(alone, alone.run(progress), hazards))
            .filter(Search::polls)
            .orElse(whole);
  }

  private boolean polls() {
    return parts.stream()
        .flatMap(part -> part.result().reached().stream())
        .anyMatch(step -> step.action() == Step.Client.POLL);
  }

  /** A sender that stores the outcome of a send need not tell it to its caller. */
  private static boolean confirmsInCallback(FlowCode code, Programs.Described described) {
    return described
            .program()
            .container()
            .filter(it -> it.commit() == Container.Commit.CALLER)
            .isPresent()
        && code.events(Event::isSend)
            .anyMatch(send ->
                code.has(write ->
                    write.is(Operation.Basic.DATABASE_WRITE)
                        && write.order() > send.order()
                        && write.frame().detachments() > send.frame().detachments()));
  }

  public List<Part> parts() {
    return parts;
  }

  public Optional<Part> pipeline() {
    return parts.stream().filter(Part::isPipeline).findFirst();
  }

  public Stream<Violation> violations() {
    return parts.stream().flatMap(Part::violations);
  }

  public Stream<Violation> violationsOf(Event event) {
    return violations().filter(each -> isAt(each.step(), event));
  }

  /**
   * A step has the path of its call. Its event may have another: that of the subscriber to a
   * reactive call, or of the setter that changes an entity.
   */
  public boolean isAt(Step step, Event event) {
    return event.isAt(step.site(), step.path())
        || parts.stream()
            .map(part -> part.described().events().get(step))
            .anyMatch(seen -> seen != null && event.isAt(seen.site(), seen.frame().path()));
  }

  /** Returns the guard of an effect, unless some run repeats the effect for all that. */
  public Optional<Site> guardOf(Event effect) {
    boolean holds =
        violationsOf(effect)
            .allMatch(each ->
                each.cause().loses()
                    || (each.cause() == Violation.Cause.MARKED_LATE && each.doubt().isEmpty()));
    return pipeline()
        .filter(part -> holds && part.result().complete() && part.result().doubts().isEmpty())
        .stream()
        .flatMap(part -> part.result().guards().entrySet().stream())
        .filter(each -> isAt(each.getKey(), effect))
        .map(Map.Entry::getValue)
        .findFirst();
  }

  /** Returns the lookups and inserts that never keep a finished record from an effect. */
  Set<Site> checksRefutedFor(Event effect) {
    return pipeline().stream()
        .flatMap(part -> part.result().refutedChecks().entrySet().stream())
        .filter(each -> isAt(each.getKey(), effect))
        .flatMap(each -> each.getValue().stream())
        .collect(Collectors.toSet());
  }

  /** Returns whether a run has got to an effect, and none has repeated it for a finished record. */
  public boolean skipsRedelivery(Event effect) {
    return reaches(effect)
        && violationsOf(effect)
            .noneMatch(each -> each.cause() == Violation.Cause.REDELIVERED && !defeatsGuard(each));
  }

  /**
   * Returns whether a retry throws at an insert that nothing seems to guard, which has its own
   * finding.
   */
  public boolean failsOnUniqueKey(Violation violation) {
    return violation.cause() == Violation.Cause.RETRY_THROWS
        && reachedAt(violation.site())
            .anyMatch(step ->
                step.action() instanceof Step.Access access
                    && access.write() != null
                    && access.write().change() == Step.Change.INSERT_UNIQUE)
        && code.effectAt(violation.site())
            .filter(insert -> WriteJudge.runsAgain(insert.site(), insert.evidence()))
            .isPresent();
  }

  /** Returns the name of the call at {@code site}, for people. */
  public String nameAt(Site site) {
    return reachedAt(site).map(Step::name).findFirst().orElse("contains");
  }

  /**
   * Returns the commit of the consumer that causes a violation, if the poll loop does not hold it.
   */
  public Optional<Step> consumerCommitOutsideLoop(Violation violation) {
    return reachedAt(violation.site())
        .filter(step ->
            step.action() == Step.Client.COMMIT || step.action() == Step.Client.COMMIT_ASYNC)
        .filter(step ->
            violation.cause().loses() && !code.has(event -> event.site().equals(step.site())))
        .findFirst();
  }

  /**
   * Returns whether the call at {@code site} deletes from a store, or from a collection in memory.
   */
  public boolean removesAt(Site site) {
    return !code.trace().recording().visits(site, "remove").isEmpty()
        || reachedAt(site)
            .anyMatch(step ->
                step.action() instanceof Step.Access access
                    && access.write() != null
                    && access.write().change() == Step.Change.DELETE);
  }

  private boolean isSeek(Site site) {
    return reachedAt(site).anyMatch(step -> step.action() == Step.Client.SEEK);
  }

  private Stream<Step> reachedAt(Site site) {
    return parts.stream()
        .flatMap(part -> part.result().reached().stream())
        .filter(step -> step.site().equals(site));
  }

  /** Returns whether only its future or its callback confirms {@code send}. */
  public boolean returnsFuture(Event send) {
    return reachedAt(send.site())
        .flatMap(step -> step.action() instanceof Step.Send how ? Stream.of(how) : Stream.empty())
        .anyMatch(how -> how.binding() == Binding.NONE && how.completion() == Completion.FUTURE);
  }

  /** Returns whether the code reacts when a send fails; nothing if no run shows either. */
  public Optional<Boolean> noticesFailure(Site send) {
    return parts.stream()
        .flatMap(part -> part.result().noticed().entrySet().stream())
        .filter(each -> each.getKey().site().equals(send))
        .map(Map.Entry::getValue)
        .reduce(Boolean::logicalAnd);
  }

  public boolean reaches(Event event) {
    return reachedAt(event.site()).findAny().isPresent();
  }

  /** Returns what the results mean for verdicts. */
  public SearchGrounds grounds() {
    return new SearchGrounds(code, this, hazards);
  }

  /** Returns whether every program has been searched to its end. */
  boolean isComplete() {
    return fits && parts.stream().allMatch(part -> part.result().complete());
  }

  /**
   * Returns whether a repetition passes the guard of an effect. An effect without any guard has its
   * own finding.
   */
  public boolean defeatsGuard(Violation violation) {
    return violation.step().action() instanceof Step.Access access
        && access.repetition() == Step.Repetition.ADDS
        && pipeline()
            .filter(part -> part.result().guards().containsKey(violation.step()))
            .isPresent()
        && code.events(event -> isAt(violation.step(), event))
            .anyMatch(event ->
                Accesses.effectOf(event)
                    .filter(effect ->
                        access.relational()
                            || (event.frame().detachments() == 0
                                && passesLookups(violation, effect)))
                    .filter(effect ->
                        (!effect.isUnguarded() || guardOf(event).filter(this::isSeek).isPresent())
                            && effect.guardsElsewhere().isEmpty()
                            && effect.basis() != Effect.Basis.UNKNOWN_GUARD
                            && effect.repetition() == Effect.Repetition.ADDS_ANOTHER_EFFECT)
                    .isPresent());
  }

  /**
   * A remote effect cannot share a transaction with its guard, so only the repetition for a
   * finished record counts, past lookups whose tables the search has kept.
   */
  private boolean passesLookups(Violation violation, Effect effect) {
    return violation.cause() == Violation.Cause.REDELIVERED
        && effect.evidence().stream()
            .filter(IdempotencyEvidence::accepted)
            .allMatch(guard ->
                reachedAt(guard.site())
                    .anyMatch(step ->
                        step.action() instanceof Step.Access lookup
                            && lookup.check() != null
                            && !lookup.check().claims()
                            && lookup.check().hasNamedStore()));
  }
}
