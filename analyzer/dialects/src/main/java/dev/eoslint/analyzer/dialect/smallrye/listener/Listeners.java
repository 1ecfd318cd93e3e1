package dev.eoslint.analyzer.dialect.smallrye.listener;

import dev.eoslint.analyzer.dialect.inject.ListenerCalls;
import dev.eoslint.analyzer.dialect.smallrye.channel.Channel;
import dev.eoslint.analyzer.dialect.smallrye.channel.Channels;
import dev.eoslint.analyzer.dialect.smallrye.channel.Direction;
import dev.eoslint.analyzer.dialect.smallrye.channel.Wiring;
import dev.eoslint.analyzer.engine.interpreter.Interpreter;
import dev.eoslint.analyzer.facts.Delivery;
import dev.eoslint.analyzer.facts.FactCollector;
import dev.eoslint.analyzer.facts.FlowFact;
import dev.eoslint.analyzer.facts.PipelineFact;
import dev.eoslint.analyzer.model.CoverageGap;
import dev.eoslint.analyzer.model.FailureHandler;
import dev.eoslint.analyzer.model.Framework;
import dev.eoslint.analyzer.model.Site;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Calls the {@code @Incoming} methods that the records of Kafka channels reach. */
public record Listeners(Channels channels, ListenerCalls calls, FactCollector facts) {

  /** Runs the listeners of every incoming Kafka channel. */
  public void run(Interpreter interpreter) {
    for (Channel channel : channels.all(Direction.INCOMING)) {
      List<Wiring.Endpoint> readers =
          channels.wiring().endpoints(Direction.INCOMING, channel.name());
      if (readers.isEmpty() && channels.platform().hasUnreadCode()) {
        Site site = channel.client().creation();
        IncomingSettings.autoCommit(channel, site).ifPresent(facts::addHazard);
        facts.addGap(
            notFollowed(
                site,
                CoverageGap.Kind.UNSUPPORTED_LANGUAGE,
                channel,
                "it is not in the Java sources"));
      } else if (!readers.isEmpty() && channels.wiring().readersOf(channel.name()).isEmpty()) {
        facts.addGap(
            notFollowed(
                readers.get(0).site(),
                CoverageGap.Kind.UNSUPPORTED_FRAMEWORK,
                channel,
                "it gets an injected stream"));
      }
      follow(channel, channel.name(), new HashSet<>(), interpreter);
    }
  }

  /** Messages keep their acknowledgment and their offset across channels in memory. */
  private void follow(Channel origin, String name, Set<String> seen, Interpreter interpreter) {
    if (!seen.add(name)) {
      return;
    }
    for (Wiring.Mediator mediator : channels.wiring().readersOf(name)) {
      Signature signature = new Signature(mediator);
      Site entry =
          mediator.inputs().stream()
              .filter(input -> input.channel().equals(name))
              .findFirst()
              .orElseThrow()
              .site();
      if (signature.takesNothing()) {
        facts.addGap(
            notFollowed(
                entry,
                CoverageGap.Kind.UNSUPPORTED_FRAMEWORK,
                origin,
                "it returns a subscriber or processor"));
        continue;
      }
      call(origin, signature, entry, name.equals(origin.name()), interpreter);
      mediator.outputs().stream()
          .map(Wiring.Endpoint::channel)
          .filter(output -> channels.outgoing(output).isEmpty())
          .filter(output ->
              channels.all(Direction.INCOMING).stream()
                  .noneMatch(each -> each.name().equals(output)))
          .forEach(output -> follow(origin, output, seen, interpreter));
    }
  }

  private static CoverageGap notFollowed(
      Site site, CoverageGap.Kind kind, Channel channel, String cause) {
    return new CoverageGap(
        site,
        kind,
        "The code that reads channel '%s' was not checked: %s.".formatted(channel.name(), cause),
        "Read the channel with an @Incoming method in Java that takes a parameter, or review the"
            + " code yourself.");
  }

  private void call(
      Channel channel, Signature signature, Site entry, boolean first, Interpreter interpreter) {
    calls.start(signature.method(), interpreter);
    FlowFact flow =
        facts.flows().listener(entry, signature.method(), Framework.SMALLRYE.displayName());
    PipelineFact pipeline = new PipelineFact(entry, Optional.of(channel.client()), List.of());
    facts.addPipeline(pipeline);
    ListenerRun run = new ListenerRun(channel, signature, pipeline, facts.trace());
    facts.trace().deliveredBy(delivery(run));
    interpreter.runRoot(signature.method(), List.of(pipeline, run));
    // Only the run shows whether the listener commits in a transaction, or rejects records.
    facts.trace().deliveredBy(delivery(run));
    // The result is subscribed to even where the acknowledgment does not wait for it.
    facts.trace().handling().awaitsResult(true);
    facts.trace().handling().retries(false);
    new IncomingSettings(run, channels).find().forEach(facts::addHazard);
    new ListenerClaims(run, flow).state();
    if (!first || signature.mediator().outputs().stream().anyMatch(this::staysInside)) {
      flow.leavesOpen(
          entry,
          "The record also passes through a channel that is not Kafka's.",
          "Do all processing of a record in the listener of its Kafka channel.");
    }
  }

  private boolean staysInside(Wiring.Endpoint output) {
    return channels.outgoing(output.channel()).isEmpty();
  }

  private static Delivery delivery(ListenerRun run) {
    Signature signature = run.signature();
    Channel channel = run.channel();
    boolean automatic =
        signature.acknowledgment() == Signature.Acknowledgment.POST_PROCESSING
            || signature.acknowledgment() == Signature.Acknowledgment.PRE_PROCESSING;
    return new Delivery(
        run.entry(),
        run.isTransactional(),
        automatic ? Delivery.Commit.ON_RETURN : Delivery.Commit.IMMEDIATELY,
        CommitStrategy.of(channel) != CommitStrategy.LATEST,
        run.awaitsResult() && run.forks(),
        Optional.empty(),
        run.droppingStrategy()
            .map(setting ->
                new Delivery.ErrorHandler(setting, FailureHandler.LOGGING_HANDLER, false)),
        Optional.empty(),
        SmallRyeWording.of(channel));
  }
}
