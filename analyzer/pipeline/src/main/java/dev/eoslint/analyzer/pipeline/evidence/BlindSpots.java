package dev.eoslint.analyzer.pipeline.evidence;

import dev.eoslint.analyzer.checker.program.Step;
import dev.eoslint.analyzer.dialect.spi.ClassPathHint;
import dev.eoslint.analyzer.facts.CallMeanings;
import dev.eoslint.analyzer.facts.Event;
import dev.eoslint.analyzer.facts.Event.Risk;
import dev.eoslint.analyzer.facts.FlowFact;
import dev.eoslint.analyzer.facts.FlowFacts;
import dev.eoslint.analyzer.facts.Operation;
import dev.eoslint.analyzer.model.Grounds;
import dev.eoslint.analyzer.model.Grounds.Doubt;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.pipeline.program.FlowCode;
import dev.eoslint.analyzer.pipeline.search.Search;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Records what a pipeline does that the analysis cannot follow, such as calls without source code
 * and unknown annotations or aspects. Each becomes a coverage gap or a stated assumption in the
 * verdict on its delivery guarantee.
 */
public record BlindSpots(FlowCode code, Search search, FlowFacts flows, ClassPathHint hint) {

  public void addTo(FlowFact flow) {
    Set<Site> understood =
        code.events(event ->
                event.what() instanceof Event.Judged
                    || event.isSend()
                    || event.is(Operation.Basic.ACKNOWLEDGE))
            .map(Event::site)
            .collect(Collectors.toCollection(HashSet::new));
    flow.outputs().forEach(output -> understood.add(output.site()));
    code.events(event -> !understood.contains(event.site()))
        .forEach(event -> event.as(Event.Unseen.class).ifPresent(call -> add(call, event, flow)));
  }

  /** Adds a gap or an assumption for each annotation, aspect or handler that was not run. */
  public static void addAttached(FlowCode code) {
    // Each answer scans all events, and a call has one for each way that leads to it.
    Map<Map.Entry<Event.Attached, Site>, Boolean> mattering = new HashMap<>();
    code.events(event -> true)
        .forEach(event ->
            event
                .as(Event.Attached.class)
                .filter(attached ->
                    mattering.computeIfAbsent(
                        Map.entry(attached, event.site()), first -> matters(attached, event, code)))
                .ifPresent(attached -> addAttached(attached, event, code)));
    code.events(event -> true)
        .flatMap(event -> event.as(Event.Attached.class).stream())
        .filter(attached -> attached.matters() == Event.Matters.NEVER)
        .forEach(attached -> code.flow().assumes(attached.place(), attached.reason()));
  }

  private static void addAttached(Event.Attached attached, Event event, FlowCode code) {
    SdkCall.around(event, code)
        .filter(call -> attached.place().library().isPresent() && call.answers())
        .ifPresentOrElse(
            call -> code.flow().noteUnseenWork(call.asIfUnread()),
            () -> code.flow().leavesOpen(attached.place(), attached.reason(), attached.remedy()));
  }

  /** Returns whether attached code leaves the verdict open. */
  static boolean matters(Event.Attached attached, Event event, FlowCode code) {
    return switch (attached.matters()) {
      case ALWAYS -> true;
      case NEVER -> false;
      case AROUND_WORK -> holdsWorkOrCheck(event.site(), code);
      case UNLESS_RUN ->
          !code.trace().recording().hasRun(attached.place())
              && code.trace().events().stream()
                  .noneMatch(other ->
                      !(other.what() instanceof Event.Attached)
                          && other.isWithin(attached.place()));
    };
  }

  private static boolean holdsWorkOrCheck(Site cached, FlowCode code) {
    CallMeanings meanings = code.trace().meanings();
    return code.has(event -> event.isWork() && event.isWithin(cached))
        || meanings
            .accesses()
            .filter(place ->
                cached.contains(place.site())
                    || place.path().stream().anyMatch(call -> cached.contains(call.site())))
            .flatMap(place -> meanings.checkAt(place).stream())
            .anyMatch(Step.Check::guards);
  }

  private void add(Event.Unseen unseen, Event event, FlowFact flow) {
    Site site = event.site();
    String call = unseen.call();
    Risk risk = unseen.risk();
    if (risk == Risk.HOLDS_CLIENT || hasEffect(unseen, site)) {
      noteLack(unseen, site);
    }
    String subject = subjectOf(unseen) + " " + unseen.obstacle().predicate();
    String remedy = unseen.obstacle().remedy();
    Optional<SdkCall> sdk =
        SdkCall.around(event, code).filter(outer -> outer.answers() || event.starters().isEmpty());
    if (sdk.isPresent() && (risk == Risk.PAST_A_LIMIT || hasEffect(unseen, site))) {
      flow.noteUnseenWork(sdk.get().asIfUnread().and(search.grounds().ofViolations(event)));
    } else if (risk == Risk.PAST_A_LIMIT) {
      flow.note(
          Grounds.open(
              unseen.obstacle().kind(),
              Doubt.LOSS_AND_DUPLICATE,
              site,
              subject + ", so it was not checked.",
              remedy));
    } else if (risk == Risk.HOLDS_CLIENT) {
      flow.note(
          Grounds.open(
              Grounds.GapKind.UNSEEN_CODE,
              Doubt.LOSS_AND_DUPLICATE,
              site,
              subject + " and can send or commit with what it is given.",
              hint.isKnown()
                  ? "Make these calls in the pipeline itself."
                  : "Include its sources, or make these calls in the pipeline itself.",
              hint.forCode(unseen.type(), flow.origin().qualifiedName())));
    } else if (risk == Risk.SENDS && code.trace().meanings().isDropped(site)) {
      flow.note(
          Grounds.open(
              Grounds.GapKind.UNDECIDED,
              Doubt.LOSS_AND_DUPLICATE,
              site,
              subject + " and may return before Kafka has the record.",
              hint.isKnown()
                  ? "Wait for its result if it has one, or send in the pipeline itself."
                  : "Wait for its result if it has one, or include its sources.",
              hint.forCode(unseen.type(), flow.origin().qualifiedName())));
    } else if (hasEffect(unseen, site)) {
      flow.noteUnseenWork(
          Grounds.open(
                  unseen.obstacle().kind(),
                  Doubt.DUPLICATE,
                  site,
                  subject + " and may have a side effect.",
                  remedy,
                  hint.forCode(unseen.type(), flow.origin().qualifiedName()))
              .and(Grounds.assumed(site, subjectOf(unseen) + " has done its work when it returns."))
              .and(search.grounds().of(event)));
    } else if (risk == Risk.COMPUTES || call.contains(".")) {
      flow.noteUnseenWork(
          Grounds.assumed(
              site,
              "'%s', which %s, has no effect.".formatted(call, unseen.obstacle().predicate())));
    }
  }

  /** The name of an anonymous class holds a line number, which no text of a verdict may. */
  private static String subjectOf(Event.Unseen unseen) {
    String call = unseen.call();
    return unseen.isFunction()
        ? "T" + call.substring(1)
        : "'" + call.replaceFirst("^\\(anonymous.*\\)\\.", "") + "'";
  }

  private boolean hasEffect(Event.Unseen call, Site site) {
    return call.risk().mayHaveEffect(code.trace().meanings().isDropped(site));
  }

  /**
   * Of a call whose receiver has no known type, the other calls of the pipeline tell the library.
   */
  private void noteLack(Event.Unseen call, Site site) {
    call.type()
        .map(Stream::of)
        .orElseGet(() ->
            code.events(event -> event.site().file().equals(site.file()))
                .flatMap(
                    event -> event.as(Event.Unseen.class).flatMap(Event.Unseen::type).stream()))
        .forEach(flows::lacks);
  }
}
