package dev.eoslint.analyzer.pipeline.program;

import dev.eoslint.analyzer.facts.ClientFact;
import dev.eoslint.analyzer.facts.Event;
import dev.eoslint.analyzer.facts.FactCollector;
import dev.eoslint.analyzer.facts.LibraryCalls.Call;
import dev.eoslint.analyzer.model.DeliveryHazard;
import dev.eoslint.analyzer.model.Explanation;
import dev.eoslint.analyzer.model.Grounds;
import dev.eoslint.analyzer.model.SettingValue;
import dev.eoslint.analyzer.model.SideWork;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.Value;
import dev.eoslint.analyzer.model.gap.SecondaryGaps;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Detects a poll loop that does lasting work but never commits an offset for its group. With {@code
 * auto.offset.reset=latest}, each restart then skips to the end of the topic and loses the records
 * in between.
 *
 * <p>Source: {@code ConsumerConfig} ({@code auto.offset.reset}).
 */
public record MissingCommit(Site poll, Site autoCommit, SettingValue reset) {

  /**
   * A loop that starts at the earliest offset, or in a new group, may do so on purpose. Beside a
   * transactional producer, the rules on transactional loops say where the offsets belong.
   */
  public static Optional<MissingCommit> of(FlowCode code, PollLoop loop, FactCollector facts) {
    Site poll = loop.poll().site();
    AutoCommit automatic = AutoCommit.of(code, loop);
    return loop.consumer()
        .filter(any -> loop.site().isPresent() && automatic.setting().is("false"))
        .filter(consumer -> hasLastingGroup(consumer) && !mayKeepPlace(consumer, facts))
        .filter(any ->
            code.events(Event::isWorkOrUnseenWork)
                .anyMatch(work -> code.effectAt(work.site()).flatMap(SideWork::of).isEmpty()))
        .map(it -> SettingValue.assuming(it.configs(), "auto.offset.reset", "latest", poll))
        .filter(reset -> reset.is("latest") || reset.text().isEmpty())
        .map(reset -> new MissingCommit(poll, automatic.setting().site(), reset));
  }

  /**
   * Returns the commits that other code, such as a timer or a second thread, makes for the loop.
   */
  public static Stream<Call> madeElsewhere(PollLoop loop, FactCollector facts) {
    return facts.traces().stream()
        .flatMap(trace ->
            trace.events().stream()
                .filter(event -> event.calls("commitSync", "commitAsync") && isFor(loop, event))
                .flatMap(commit -> trace.calls().at(commit.site())));
  }

  private static boolean isFor(PollLoop loop, Event commit) {
    Optional<ClientFact> client =
        commit.as(Event.ClientCall.class).flatMap(Event.ClientCall::client);
    return client.isPresent()
        && client.map(ClientFact::creation).equals(loop.consumer().map(ClientFact::creation));
  }

  private static boolean hasLastingGroup(ClientFact consumer) {
    return consumer.subscribes()
        && consumer.settings("group.id").findAny().isPresent()
        && consumer.settings("group.id").noneMatch(group -> isNew(group.value()));
  }

  /** An unknown part that is appended to a name is mostly there to make it unique. */
  private static boolean isNew(Value group) {
    return group.hasPart(Value.Random.class)
        || group.hasPart(Value.PerInstance.class)
        || (group instanceof Value.Composite && group.hasPart(Value.Unknown.class));
  }

  /** Code outside the loop can commit too, such as a worker, a callback or a shutdown hook. */
  private static boolean mayKeepPlace(ClientFact consumer, FactCollector facts) {
    return consumer.keepsPositions()
        || facts.loops().passedOn().contains(consumer.creation())
        || facts.traces().stream()
            .flatMap(trace -> trace.events().stream())
            .anyMatch(event -> mayCommit(event, consumer));
  }

  private static boolean mayCommit(Event event, ClientFact consumer) {
    return event.calls("beginTransaction", "sendOffsetsToTransaction")
        || (event.calls("commitSync", "commitAsync")
            && event
                .as(Event.ClientCall.class)
                .flatMap(Event.ClientCall::client)
                .filter(other -> !other.creation().equals(consumer.creation()))
                .isEmpty());
  }

  public Grounds grounds() {
    String text = "The loop commits no offsets, so a restart begins at the end of the topic.";
    return reset.is("latest")
        ? Grounds.broken(Grounds.Harm.LOSS, poll, text)
        : SecondaryGaps.ofFinding(
            Grounds.Doubt.LOSS_AND_DUPLICATE, poll, "The loop commits no offsets.");
  }

  public DeliveryHazard hazard() {
    String why =
        "With auto.offset.reset=latest, each restart or rebalance skips the records that are not processed yet.";
    return new DeliveryHazard.AcknowledgmentMismatch(
        poll,
        "manual",
        true,
        Optional.of(autoCommit),
        false,
        Explanation.of(
            "Auto-commit is off, but the poll loop never commits its offsets.",
            reset.is("latest") ? why : why + " With earliest, it repeats the whole topic.",
            "Call commitSync() after the records of each poll are processed."));
  }
}
