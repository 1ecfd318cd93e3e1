package dev.eoslint.analyzer.pipeline.evidence;

import dev.eoslint.analyzer.checker.Violation;
import dev.eoslint.analyzer.facts.Event;
import dev.eoslint.analyzer.facts.FactCollector;
import dev.eoslint.analyzer.facts.FlowFact;
import dev.eoslint.analyzer.facts.OffsetsFact;
import dev.eoslint.analyzer.model.Claim;
import dev.eoslint.analyzer.model.ConcurrentTransaction;
import dev.eoslint.analyzer.model.Grounds;
import dev.eoslint.analyzer.model.Grounds.Doubt;
import dev.eoslint.analyzer.model.Grounds.Harm;
import dev.eoslint.analyzer.model.GroupReference;
import dev.eoslint.analyzer.model.SettingValue;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.SpanningTransaction;
import dev.eoslint.analyzer.pipeline.program.AutoCommit;
import dev.eoslint.analyzer.pipeline.program.FlowCode;
import dev.eoslint.analyzer.pipeline.program.MissingCommit;
import dev.eoslint.analyzer.pipeline.program.PollLoop;
import dev.eoslint.analyzer.pipeline.search.Search;
import java.util.List;
import java.util.Optional;

/**
 * Adds to the evidence for a verdict how a hand-written poll loop commits its offsets: in a
 * transaction, automatically, by a call, or never. It also states what the consumer's settings and
 * group add to the results of the model checker.
 *
 * <p>Source: {@code KafkaConsumer}, KIP-98 and KIP-447.
 */
public record LoopEvidence(FlowCode code, PollLoop loop, Search search, FactCollector facts) {
  public void addTo(FlowFact flow) {
    Site poll = loop.poll().site();
    code.events(event -> true)
        .flatMap(event -> event.as(Event.ClientCall.class).stream())
        .forEach(call -> flow.note(call.grounds()));
    flow.note(structure());
    LoopModes.withoutCommit(code, loop)
        .ifPresent(mode -> facts.loops().loop(loop.consumer(), poll).markModeWithoutCommit(mode));
    flow.state(
        Claim.Failure.REDELIVERED,
        poll,
        "A failure that no handler ends stops the loop, and the next consumer starts at the committed offsets.");
    if (code.isTransactional()) {
      stateTransaction(flow);
      return;
    }
    AutoCommit automatic = AutoCommit.of(code, loop);
    SettingValue autoCommit = automatic.setting();
    if (automatic.assumed()) {
      flow.note(autoCommit.caveats());
    }
    List<Event> commits = code.events(loop::isCommit).toList();
    commits.forEach(commit -> stateCommit(commit, flow));
    if (autoCommit.is("true")) {
      flow.note(autoCommit.caveats());
      flow.state(
          Claim.Commit.AFTER_PROCESSING,
          autoCommit.site(),
          "With enable.auto.commit, a poll commits the records of earlier polls.");
    } else if (commits.isEmpty()
        && search.pipeline().filter(part -> part.result().commits()).isPresent()) {
      flow.state(
          Claim.Commit.AFTER_PROCESSING, poll, "The code keeps its own offsets and seeks to them.");
    } else if (commits.isEmpty()
        && MissingCommit.madeElsewhere(loop, facts).findAny().isPresent()) {
      flow.leavesOpen(
          poll,
          "Code outside the loop commits the offsets, and it is not known whether it waits for the records.",
          "Commit in the loop, after the records are processed.");
    } else if (commits.isEmpty()) {
      Optional<MissingCommit> missing = MissingCommit.of(code, loop, facts);
      missing.map(MissingCommit::hazard).ifPresent(facts::addHazard);
      flow.note(
          autoCommit.text().isEmpty()
              ? autoCommit.caveats()
              : missing.isPresent()
                  ? missing.get().grounds()
                  : Grounds.open(
                      Doubt.LOSS_AND_DUPLICATE,
                      poll,
                      "The loop commits no offsets, so auto.offset.reset or a seek decides where a restart begins.",
                      "If a restart must go on where the loop stopped, commit after the records are processed."));
    }
  }

  private Grounds structure() {
    Site poll = loop.poll().site();
    if (search.pipeline().isEmpty()) {
      return Grounds.open(
          Doubt.LOSS,
          poll,
          "No loop was found that repeats this poll, so what follows a failure is not known.",
          "Poll, process and commit in one loop.");
    } else if (code.has(
        event -> event.calls("poll") && !loop.isOfConsumer(event) && !isApart(event))) {
      return Grounds.open(
          Doubt.LOSS_AND_DUPLICATE,
          poll,
          "Another consumer polls in the same loop.",
          "Give each consumer a loop of its own.");
    } else if (!code.has(
        event -> PollLoop.isOnRecords(event) || event.what() instanceof Event.Unseen)) {
      return Grounds.open(
          Doubt.LOSS,
          poll,
          "The records are not processed in the loop that polls them.",
          "Process them before the next poll.");
    }
    return Grounds.NONE;
  }

  /**
   * Without a transaction to share, a consumer that is created in view keeps its records to itself.
   */
  private boolean isApart(Event poll) {
    return !code.isTransactional()
        && loop.consumer().isPresent()
        && poll.as(Event.ClientCall.class).flatMap(Event.ClientCall::client).isPresent();
  }

  private void stateCommit(Event commit, FlowFact flow) {
    boolean early =
        search
            .violations()
            .anyMatch(each ->
                each.cause() == Violation.Cause.EARLY_COMMIT
                    && each.site().equals(commit.site())
                    && each.doubt().isEmpty());
    if (!early) {
      flow.state(
          Claim.Commit.AFTER_PROCESSING,
          commit.site(),
          "The loop commits the offsets of its records.");
    } else if (commit.calls("commitSync")
        && search.violations().allMatch(each -> each.cause().loses())) {
      flow.state(
          Claim.Commit.BEFORE_PROCESSING,
          commit.site(),
          "The loop commits before it processes the records.");
    } else {
      flow.state(
          Claim.Commit.REGARDLESS_OF_PROCESSING,
          commit.site(),
          commit.calls("commitSync")
              ? "The commit after some records covers the whole poll."
              : "The loop starts an asynchronous commit before it processes the records.");
    }
  }

  private void stateTransaction(FlowFact flow) {
    for (Event offsets : code.events(event -> event.calls("sendOffsetsToTransaction")).toList()) {
      flow.state(
          Claim.Commit.IN_TRANSACTION, offsets.site(), "The offsets are sent to the transaction.");
      facts.seen(OffsetsFact.class).stream()
          .filter(fact -> offsets.isAt(fact.site(), fact.path()))
          .map(LoopEvidence::group)
          .forEach(flow::note);
    }
    new TransactionSize(code)
        .beginForEachRecord()
        .ifPresent(begin -> flow.transactsPerRecord(begin.site()));
    // The search has one consumer, and so no zombie whose commit only the transaction would fence.
    code.events(loop::isCommit)
        .forEach(commit ->
            flow.leavesLossOpen(
                commit.site(),
                "The consumer also commits offsets outside the transaction.",
                "Remove this commit.",
                "consumer-commit-in-transactional-loop"));
    facts.seen(SpanningTransaction.class).stream()
        .filter(open -> code.has(event -> event.site().equals(open.poll())))
        .forEach(open ->
            flow.leavesOpen(
                open.poll(),
                "A transaction is open at this poll, where the group can rebalance.",
                "Commit before each poll.",
                "transaction-across-rebalance"));
    facts.seen(ConcurrentTransaction.class).stream()
        .filter(shared -> code.has(event -> event.site().equals(shared.begin())))
        .forEach(shared ->
            flow.leavesOpen(
                shared.begin(),
                "Several threads run transactions on one producer.",
                "Give each thread its own producer."));
  }

  private static Grounds group(OffsetsFact offsets) {
    Site site = offsets.site();
    String remedy =
        "Pass consumer.groupMetadata(), read after the poll. It exists since Kafka 2.5.";
    if (offsets.foreign()) {
      return Grounds.broken(
          Harm.DUPLICATE, site, "The offsets are committed for the group of another consumer.");
    } else if (offsets.group() instanceof GroupReference.OfConsumer metadata) {
      return metadata.outdated()
          ? Grounds.open(
                  Doubt.DUPLICATE,
                  metadata.call(),
                  "The group metadata is read before the loop, so it misses rebalances.",
                  remedy)
              .reportedBy("cached-group-metadata")
          : Grounds.shown(
              metadata.call(),
              "The consumer's group metadata fences a member that has lost its partitions.");
    } else if (offsets.group() instanceof GroupReference.Bare && offsets.fromGroup()) {
      return Grounds.broken(
          Harm.DUPLICATE,
          site,
          "The group id alone does not fence a consumer that has lost its partitions.");
    }
    return Grounds.open(
            Doubt.DUPLICATE,
            site,
            "The sources do not show that a consumer that has lost its partitions is fenced.",
            remedy)
        .reportedBy("send-offsets-overload-removed", "bare-consumer-group-metadata");
  }
}
