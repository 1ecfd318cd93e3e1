package dev.eoslint.analyzer.dialect.flow;

import dev.eoslint.analyzer.checker.Violation;
import dev.eoslint.analyzer.checker.Violation.Cause;
import dev.eoslint.analyzer.checker.program.Container;
import dev.eoslint.analyzer.checker.program.Step;
import dev.eoslint.analyzer.dialect.delivery.Producers;
import dev.eoslint.analyzer.facts.ClientFact;
import dev.eoslint.analyzer.facts.Delivery;
import dev.eoslint.analyzer.facts.FactCollector;
import dev.eoslint.analyzer.facts.LoopFact;
import dev.eoslint.analyzer.facts.Operation;
import dev.eoslint.analyzer.facts.Transactions;
import dev.eoslint.analyzer.facts.Wording;
import dev.eoslint.analyzer.facts.Wording.Mistake;
import dev.eoslint.analyzer.model.ClientConfig;
import dev.eoslint.analyzer.model.ConsumerLoop;
import dev.eoslint.analyzer.model.DeliveryHazard;
import dev.eoslint.analyzer.model.DeliveryHazard.ProvenHarm;
import dev.eoslint.analyzer.model.DeliveryHazard.SwallowedFailure.Means;
import dev.eoslint.analyzer.model.Effect;
import dev.eoslint.analyzer.model.EffectKind;
import dev.eoslint.analyzer.model.Explanation;
import dev.eoslint.analyzer.model.Flow;
import dev.eoslint.analyzer.model.PollingFault;
import dev.eoslint.analyzer.model.SettingValue;
import dev.eoslint.analyzer.model.Site;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Turns the certain violations of a flow into the facts that rules report, one for each cause. */
record Findings(FlowCode code, Search search, FactCollector facts) {
  private static final Set<Cause> AT_COMMIT =
      Set.of(Cause.EARLY_COMMIT, Cause.COMMIT_AFTER_FAILURE, Cause.UNPROCESSED);

  /** They run a send after a commit that it announces, or retry it to make sure of it. */
  private static final Set<String> RELYING =
      Set.of("TransactionalEventListener", "Retryable", "Retry");

  void report() {
    Set<List<Object>> reported = new HashSet<>();
    for (Search.Part part : search.parts()) {
      part.violations()
          .filter(this::isWorthReporting)
          .filter(each -> !isExplained(each))
          .sorted(Comparator.comparing(Violation::cause))
          .filter(
              each ->
                  reported.add(
                      List.of(
                          AT_COMMIT.contains(each.cause()) ? AT_COMMIT : each.cause(),
                          each.cause() == Cause.MARKED_EARLY && isSend(each)
                              ? each.step().site()
                              : each.site())))
          .forEach(each -> report(each, part));
    }
  }

  private static boolean isSend(Violation violation) {
    return violation.step().action() instanceof Step.Send;
  }

  /** Unseen code may only compute, unless its result is dropped or it is all that a loop does. */
  private boolean isWork(Step.Unseen unseen, Violation violation) {
    boolean called = !unseen.failures().isEmpty();
    return unseen.command()
        ? !called || (violation.cause() != Cause.BUFFERED && violation.cause() != Cause.UNPROCESSED)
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
        && (violation.cause().loses() || isSend(violation) || defeatsGuard(violation));
  }

  /**
   * An effect without any guard has its own finding, and a remote one cannot share a transaction.
   */
  private boolean defeatsGuard(Violation violation) {
    return violation.step().action() instanceof Step.Access access
        && access.repetition() == Step.Repetition.ADDS
        && access.relational()
        && code.events(event -> Search.isAt(violation.step(), event))
            .flatMap(event -> Accesses.effectOf(event).stream())
            .anyMatch(
                effect ->
                    !effect.isUnguarded()
                        && effect.guardsElsewhere().isEmpty()
                        && effect.repetition() == Effect.Repetition.ADDS_ANOTHER_EFFECT);
  }

  /**
   * Returns whether a rule on settings or on the protocol names the cause, which is reported once.
   */
  private boolean isExplained(Violation violation) {
    if (AT_COMMIT.contains(violation.cause())
        && facts.consuming().aheadOffsets().stream()
            .anyMatch(
                ahead ->
                    code.has(
                        event ->
                            event.site().equals(ahead.site())
                                || event.site().equals(ahead.other())))) {
      return true;
    } else if (AT_COMMIT.contains(violation.cause())
        || violation.cause() == Cause.COMMIT_IN_DATABASE_TRANSACTION
        || violation.cause() == Cause.SWALLOWED) {
      return code.has(event -> event.calls("beginTransaction"))
          && search
              .pipeline()
              .filter(
                  part ->
                      part.described().program().autoCommit()
                          || part.result().reached().stream()
                              .anyMatch(
                                  step ->
                                      step.action() == Step.Client.COMMIT
                                          || step.action() == Step.Client.COMMIT_ASYNC))
              .isPresent();
    } else if (violation.cause() == Cause.OFFSET_LEFT_OUT) {
      return !code.has(event -> event.calls("sendOffsetsToTransaction"))
          || facts.protocol().pollingFaults().stream()
              .anyMatch(
                  fault ->
                      fault.kind() == PollingFault.Kind.OFFSET_OF_LAST_RECORD
                          && code.has(
                              event ->
                                  event.site().equals(fault.site())
                                      || event.site().equals(fault.other())));
    }
    return violation.cause() == Cause.UNCONFIRMED_SEND
        && (isMeantToGoUnanswered(violation)
            || code.has(
                event ->
                    Search.isAt(violation.step(), event)
                        && !Transactions.around(event.frame()).kafka().isEmpty())
            || code.flow().origin().kind() == Flow.Kind.TOPOLOGY
            || facts.hazards().stream()
                .anyMatch(
                    hazard ->
                        hazard.site().equals(violation.site())
                            && ((hazard instanceof DeliveryHazard.SplitWrite && code.onlyProduces())
                                || hazard instanceof DeliveryHazard.StraySend
                                || hazard instanceof DeliveryHazard.SendWithoutTransaction)));
  }

  /** With acks=0 no answer is asked for, and an interceptor gets each one. */
  private boolean isMeantToGoUnanswered(Violation violation) {
    return producerOf(violation)
        .anyMatch(
            producer ->
                SettingValue.of(producer.configs(), "acks", "all", violation.site()).is("0")
                    || producer.configs().stream()
                        .anyMatch(config -> config.mentions("interceptor.classes")));
  }

  private Stream<ClientFact> producerOf(Violation violation) {
    return code.events(event -> event.isSend() && event.site().equals(violation.site()))
        .flatMap(event -> event.step().stream())
        .flatMap(send -> ((Operation.Send) send.operation()).producer().stream());
  }

  private void report(Violation violation, Search.Part part) {
    Optional<Delivery> delivery = code.journal().trace().delivery();
    if (isSecondary(violation)) {
      proven(violation, ProvenHarm.Kind.SECONDARY_LOST);
    } else if (part.described().role() == Programs.Role.RECOVERER) {
      proven(violation, ProvenHarm.Kind.NOT_RECOVERED);
    } else if (code.onlyProduces()) {
      ofProducer(violation);
    } else if (!(part.isPipeline()
        && (code.loop().isPresent()
            ? ofLoop(violation, code.loop().get())
            : delivery.filter(known -> ofListener(violation, known)).isPresent()))) {
      ofAnyFlow(violation);
    }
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
        && code.has(
            event ->
                (event.isSend() || event.is(Operation.Basic.DATABASE_WRITE))
                    && !event.frame().handlesException()
                    && search
                        .violationsOf(event)
                        .noneMatch(other -> other.cause() == violation.cause()));
  }

  private static boolean isMinor(Effect effect) {
    return effect.kind() == EffectKind.HTTP
        ? effect.call().endsWith(".delete")
        : effect.kind() == EffectKind.MAIL || effect.kind() == EffectKind.NOTIFICATION;
  }

  /** What a caller learns of a swallowed failure is not seen, so only silent sends are reported. */
  private void ofProducer(Violation violation) {
    if (violation.cause() == Cause.UNCONFIRMED_SEND
        && producerOf(violation)
            .anyMatch(producer -> producer.configs().stream().allMatch(ClientConfig::complete))) {
      boolean reliedOn =
          code.has(event -> event.is(Operation.Basic.DATABASE_WRITE))
              || code.journal().calls().all().anyMatch(Advices::retries)
              || code.events(event -> Search.isAt(violation.step(), event))
                  .flatMap(event -> event.frame().entered().stream().limit(1))
                  .anyMatch(
                      entry ->
                          entry.declaration().annotations().stream()
                              .anyMatch(each -> RELYING.contains(each.simpleName())));
      proven(
          violation, reliedOn ? ProvenHarm.Kind.UNCONFIRMED_SEND : ProvenHarm.Kind.UNOBSERVED_SEND);
    } else if (violation.cause() == Cause.RETRIED_IN_TRANSACTION) {
      proven(violation, ProvenHarm.Kind.RETRIED_IN_TRANSACTION);
    }
  }

  private boolean ofLoop(Violation violation, PollLoop loop) {
    Site site = violation.site();
    Step step = violation.step();
    LoopFact fact = facts.loops().loop(loop.consumer(), loop.poll().site());
    boolean plain = !code.has(event -> event.calls("beginTransaction")) && !fact.keepsPositions();
    boolean automatic = search.pipeline().orElseThrow().described().program().autoCommit();
    Optional<Site> commit =
        code.events(event -> event.calls("commitSync", "commitAsync")).map(Event::site).findFirst();
    if (violation.cause() == Cause.NOT_REWOUND
        && !code.has(event -> event.calls("seek", "seekToEnd"))) {
      facts
          .protocol()
          .addPollingFault(
              new PollingFault(
                  PollingFault.Kind.POLLS_ON_AFTER_ABORT,
                  site,
                  violation.other(),
                  loop.poll().frame().path()));
    } else if (violation.cause() == Cause.EARLY_COMMIT && plain && commit.isPresent()) {
      boolean between =
          code.events(event -> event.site().equals(site))
              .anyMatch(
                  event ->
                      event.frame().iterations().size() > loop.poll().frame().iterations().size());
      fact.add(new ConsumerLoop.EarlyCommit(site, step.site(), between, step.path()));
    } else if (violation.cause() == Cause.SWALLOWED && plain && (automatic || commit.isPresent())) {
      fact.add(new ConsumerLoop.SkippedFailure(site, violation.other(), commit, step.path()));
    } else if (violation.cause() == Cause.HAND_OFF && plain) {
      fact.add(new ConsumerLoop.HandOver(site, step.site(), step.path()));
      if (!automatic) {
        facts
            .protocol()
            .addPollingFault(
                new PollingFault(
                    PollingFault.Kind.COMMITS_BEFORE_TASKS_END,
                    violation.other(),
                    site,
                    step.path()));
      }
    } else if (violation.cause() == Cause.UNPROCESSED
        && !code.isTransactional()
        && code.journal().isDropped(violation.other())) {
      facts
          .protocol()
          .addPollingFault(
              new PollingFault(
                  PollingFault.Kind.COMMITS_DISCARDED_RECORDS,
                  site,
                  violation.other(),
                  step.path()));
    } else {
      return false;
    }
    return true;
  }

  private boolean ofListener(Violation violation, Delivery delivery) {
    Site site = violation.site();
    Step step = violation.step();
    Wording wording = delivery.wording();
    boolean byContainer =
        search.pipeline().flatMap(Search.Part::container).orElseThrow().commit()
            == Container.Commit.BEFORE_CALL;
    boolean acknowledges =
        code.has(event -> event.is(Operation.Basic.ACKNOWLEDGE) && event.site().equals(site));
    switch (violation.cause()) {
      case SWALLOWED ->
          swallowed(violation, Means.CATCH, false, wording.of(Mistake.SWALLOWED_FAILURE));
      case SWALLOWED_IN_TRANSACTION ->
          swallowed(
              violation,
              Means.CATCH,
              sendsInTransaction(),
              wording.of(
                  sendsInTransaction()
                      ? Mistake.SWALLOWED_FAILURE_IN_TRANSACTION
                      : Mistake.SWALLOWED_FAILURE));
      case COMMIT_AFTER_FAILURE -> {
        if (!acknowledges) {
          return false;
        }
        acknowledgedFailure(violation, wording);
      }
      case EARLY_COMMIT -> {
        if (acknowledges) {
          facts.addHazard(
              new DeliveryHazard.EarlyAcknowledgment(
                  site,
                  step.site(),
                  Optional.empty(),
                  wording.of(Mistake.ACKNOWLEDGED_BEFORE_WORK)));
        }
        return acknowledges || byContainer;
      }
      case COMMIT_IN_DATABASE_TRANSACTION ->
          facts.addHazard(
              new DeliveryHazard.EarlyAcknowledgment(
                  site,
                  step.site(),
                  Optional.of(violation.other()),
                  wording.of(Mistake.ACKNOWLEDGED_BEFORE_DATABASE_COMMIT)));
      case HAND_OFF ->
          facts.addHazard(
              new DeliveryHazard.HandOff(site, step.site(), false, wording.of(Mistake.HANDED_OFF)));
      case OUT_OF_ORDER ->
          facts.addHazard(
              new DeliveryHazard.HandOff(
                  site, step.site(), true, wording.of(Mistake.ACKNOWLEDGED_OUT_OF_ORDER)));
      case UNCONFIRMED_SEND ->
          code.events(event -> event.isSend() && event.site().equals(site))
              .flatMap(event -> event.step().stream())
              .filter(send -> !delivery.transactional() && new Producers(facts).isPlain(send))
              .findFirst()
              .ifPresent(
                  send ->
                      facts.addHazard(
                          new DeliveryHazard.UnconfirmedSend(
                              site,
                              send.topic(),
                              delivery.listener(),
                              false,
                              step.path(),
                              ((Operation.Send) send.operation())
                                  .template()
                                  .map(template -> template.wording().of(Mistake.UNCONFIRMED_SEND))
                                  .orElse(Explanation.NONE))));
      case DROPPED, HANDLED_IN_TRANSACTION ->
          delivery
              .errorHandler()
              .filter(
                  handler ->
                      violation.cause() != Cause.DROPPED
                          || (handler.means() != Means.RECOVERER
                              && handler.means() != Means.RETRY_TOPIC))
              .ifPresent(
                  handler -> {
                    boolean commitsOutput = violation.cause() == Cause.HANDLED_IN_TRANSACTION;
                    Mistake mistake =
                        !commitsOutput
                            ? Mistake.DROPPED_RECORD
                            : handler.means() == Means.RETRY_TOPIC
                                ? Mistake.RETRY_TOPIC_IN_TRANSACTION
                                : Mistake.HANDLED_FAILURE_IN_TRANSACTION;
                    facts.addHazard(
                        new DeliveryHazard.SwallowedFailure(
                            handler.site(),
                            handler.means(),
                            step.site(),
                            commitsOutput,
                            wording.of(mistake)));
                  });
      default -> {
        return false;
      }
    }
    return true;
  }

  /** Inside a transaction of the listener's own, the rule on offsets names the acknowledgment. */
  private void acknowledgedFailure(Violation violation, Wording wording) {
    Event ack =
        code.events(
                event ->
                    event.is(Operation.Basic.ACKNOWLEDGE) && event.site().equals(violation.site()))
            .findFirst()
            .orElseThrow();
    if (code.events(event -> Search.isAt(violation.step(), event))
        .allMatch(work -> work.order() > ack.order())) {
      facts.addHazard(
          new DeliveryHazard.EarlyAcknowledgment(
              ack.site(),
              violation.step().site(),
              Optional.empty(),
              wording.of(Mistake.ACKNOWLEDGED_BEFORE_WORK)));
    } else if (Transactions.around(ack.frame()).kafka().isEmpty()) {
      swallowed(violation, Means.ACKNOWLEDGMENT, false, wording.of(Mistake.ACKNOWLEDGED_FAILURE));
    }
  }

  private boolean sendsInTransaction() {
    return code.isTransactional() && code.has(Event::isSend);
  }

  private void swallowed(
      Violation violation, Means means, boolean commitsOutput, Explanation explanation) {
    facts.addHazard(
        new DeliveryHazard.SwallowedFailure(
            violation.site(), means, violation.other(), commitsOutput, explanation));
  }

  private void ofAnyFlow(Violation violation) {
    if (!violation.cause().loses() && !isSend(violation)) {
      proven(violation, ProvenHarm.Kind.GUARD_DEFEATED);
      return;
    }
    Optional<ProvenHarm.Kind> kind =
        Arrays.stream(ProvenHarm.Kind.values())
            .filter(each -> each.name().equals(violation.cause().name()))
            .findFirst();
    kind.ifPresent(
        known ->
            proven(
                violation,
                known == ProvenHarm.Kind.EARLY_COMMIT && code.isTransactional() && isSend(violation)
                    ? ProvenHarm.Kind.UNPROCESSED
                    : known == ProvenHarm.Kind.MARKED_EARLY && isSend(violation)
                        ? ProvenHarm.Kind.SEND_SKIPPED
                        : known));
  }

  private void proven(Violation violation, ProvenHarm.Kind kind) {
    Step step = violation.step();
    boolean atStep = kind == ProvenHarm.Kind.SEND_SKIPPED;
    facts.addHazard(
        new ProvenHarm(
            atStep ? step.site() : violation.site(),
            kind,
            atStep ? violation.site() : violation.other(),
            step.site(),
            step.action() instanceof Step.Send send ? send.topic() : "",
            step.path(),
            violation.counterexample()));
  }
}
