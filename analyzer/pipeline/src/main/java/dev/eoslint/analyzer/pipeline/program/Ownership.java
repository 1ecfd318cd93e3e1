package dev.eoslint.analyzer.pipeline.program;

import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.facts.Adviser;
import dev.eoslint.analyzer.facts.ClientFact;
import dev.eoslint.analyzer.facts.Event;
import dev.eoslint.analyzer.facts.FactCollector;
import dev.eoslint.analyzer.facts.FlowFact;
import dev.eoslint.analyzer.facts.FlowFacts;
import dev.eoslint.analyzer.facts.Operation;
import dev.eoslint.analyzer.facts.PipelineFact;
import dev.eoslint.analyzer.facts.ScopeFact;
import dev.eoslint.analyzer.facts.Trace;
import dev.eoslint.analyzer.facts.TracedStep;
import dev.eoslint.analyzer.knowledge.names.Folders;
import dev.eoslint.analyzer.model.Flow;
import dev.eoslint.analyzer.model.Framework;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.TransactionScope;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Divides the events that the interpreter has recorded among the pipelines ("flows"): poll loops,
 * listeners and code that only sends. It also registers the pipelines that no framework's dialect
 * has declared.
 */
public final class Ownership {

  private final FactCollector facts;
  private final Map<Site, FlowFact> stated = new HashMap<>();
  private final Set<Site> polls = new HashSet<>();
  private final Map<Trace, Set<Site>> pollLoops = new HashMap<>();

  public Ownership(FactCollector facts) {
    this.facts = facts;
    facts.flows().all().forEach(flow -> stated.putIfAbsent(flow.entry(), flow));
  }

  List<Adviser> advisers() {
    return facts.flows().advisers();
  }

  boolean isPollLoop(Trace trace, Site loop) {
    return pollLoops.getOrDefault(trace, Set.of()).contains(loop);
  }

  boolean isCommittedElsewhere(PollLoop loop) {
    return MissingCommit.madeElsewhere(loop, facts).findAny().isPresent();
  }

  public List<FlowCode> divide(Trace trace) {
    List<FlowCode> loops = loops(trace);
    Map<FlowFact, FlowCode> others = new LinkedHashMap<>();
    Function<FlowFact, FlowCode> codeOf =
        flow ->
            others.computeIfAbsent(flow, key -> new FlowCode(flow, trace, Optional.empty(), this));
    trace
        .listener()
        .ifPresent(flow -> others.put(flow, new FlowCode(flow, trace, Optional.empty(), this)));
    List<Event> unowned = new ArrayList<>();
    for (Event event : concerningKafka(trace)) {
      if (!assign(event, loops, codeOf)) {
        trace
            .listener()
            .filter(flow -> !event.frame().isIn(Frame.Background.class))
            .ifPresentOrElse(flow -> codeOf.apply(flow).add(event), () -> unowned.add(event));
      }
    }
    return Stream.of(loops.stream(), others.values().stream(), producer(unowned, trace).stream())
        .flatMap(Function.identity())
        .toList();
  }

  /** The functions of a job without Kafka are no pipelines, unless one has a client of its own. */
  private static List<Event> concerningKafka(Trace trace) {
    boolean usesClient =
        trace.events().stream()
            .anyMatch(event ->
                (event.isSend() || event.what() instanceof Event.ClientCall)
                    && isOutsideKafka(event));
    return trace.events().stream().filter(event -> usesClient || !isOutsideKafka(event)).toList();
  }

  private static boolean isOutsideKafka(Event event) {
    return Stream.concat(Stream.of(event.frame()), event.starters().stream())
        .flatMap(frame -> frame.innermost(PipelineFact.class).stream())
        .anyMatch(PipelineFact::isOutsideKafka);
  }

  /** Code on another thread belongs where the code that started it does. */
  private boolean assign(Event event, List<FlowCode> loops, Function<FlowFact, FlowCode> codeOf) {
    List<Frame> frames =
        Stream.concat(Stream.of(event.frame()), event.starters().stream()).toList();
    for (Frame frame : frames) {
      List<FlowCode> around =
          loops.stream().filter(code -> code.loop().orElseThrow().holds(event, frame)).toList();
      around.forEach(code -> code.add(event));
      Optional<FlowFact> enclosing = around.isEmpty() ? enclosing(frame) : Optional.empty();
      enclosing.ifPresent(flow -> codeOf.apply(flow).add(event));
      if (!around.isEmpty() || enclosing.isPresent()) {
        return true;
      }
    }
    return false;
  }

  private Optional<FlowFact> enclosing(Frame frame) {
    Optional<FlowFact> named =
        frame.scopes().stream()
            .filter(FlowFact.class::isInstance)
            .map(FlowFact.class::cast)
            .reduce((outer, inner) -> inner);
    if (named.isPresent()) {
      return named;
    }
    for (Frame.EnclosingScope scope : frame.scopes()) {
      if (scope instanceof PipelineFact pipeline) {
        return flowAt(
            pipeline.entry(),
            pipeline.consumer(),
            pipeline.framework().orElse(Framework.KAFKA_CLIENTS),
            frame);
      } else if (scope instanceof ScopeFact transaction
          && transaction.kind() == TransactionScope.Kind.LISTENER_CONTAINER) {
        return flowAt(transaction.begin(), Optional.empty(), Framework.KAFKA_CLIENTS, frame);
      }
    }
    return Optional.empty();
  }

  /** Several handlers of a class share one entry, so the listener of the execution comes first. */
  private Optional<FlowFact> flowAt(
      Site entry, Optional<ClientFact> consumer, Framework framework, Frame frame) {
    FlowFact known = stated.get(entry);
    if (known != null) {
      return Optional.of(known).filter(flow -> !facts.flows().ownsExecution(flow));
    }
    return frame.entered().stream()
        .findFirst()
        .map(method ->
            add(
                entry,
                FlowFacts.origin(Flow.Kind.LISTENER, framework.displayName(), method),
                consumer));
  }

  private FlowFact add(Site entry, Flow.Origin origin, Optional<ClientFact> consumer) {
    FlowFact flow = facts.flows().add(entry, origin);
    consumer.ifPresent(flow::readBy);
    stated.putIfAbsent(entry, flow);
    return flow;
  }

  private static String frameworkOf(Optional<ClientFact> client) {
    return client.map(ClientFact::framework).orElse(Framework.KAFKA_CLIENTS).displayName();
  }

  private List<FlowCode> loops(Trace trace) {
    List<PollLoop> found = new ArrayList<>();
    // A poll that only keeps the consumer in its group does not stand for its loop.
    List<Event> usedFirst =
        trace.events().stream()
            .filter(event -> event.calls("poll"))
            .sorted(Comparator.comparing(poll -> trace.meanings().isDropped(poll.site())))
            .toList();
    for (Event poll : usedFirst) {
      polls.add(poll.site());
      PollLoop loop = PollLoop.around(poll, trace.events());
      IntStream.range(0, found.size())
          .filter(
              index -> found.get(index).isSameCode(loop) && found.get(index).hasSameConsumer(loop))
          .findFirst()
          .ifPresentOrElse(
              index -> found.set(index, found.get(index).with(poll)), () -> found.add(loop));
    }
    List<FlowCode> flows = new ArrayList<>();
    for (PollLoop loop : found) {
      if (loop.site().isPresent()
          ? !onlyJoins(loop, found, trace)
          : processesAlone(loop, found, trace)) {
        loop.site().ifPresent(pollLoops.computeIfAbsent(trace, first -> new HashSet<>())::add);
        loop.origin()
            .map(origin -> add(loop.poll().site(), origin, loop.consumer()))
            .ifPresent(flow -> flows.add(new FlowCode(flow, trace, Optional.of(loop), this)));
      }
    }
    return flows;
  }

  /**
   * A loop waits for an assignment or for metadata if it drops every poll, or leaves the records
   * alone while another loop of its consumer, which may lie inside it, works on them.
   */
  private static boolean onlyJoins(PollLoop loop, List<PollLoop> all, Trace trace) {
    return loop.polls().stream().allMatch(poll -> trace.meanings().isDropped(poll.site()))
        || all.stream()
            .anyMatch(other ->
                !other.equals(loop)
                    && other.isOfConsumer(loop.poll())
                    && usesRecords(other, trace)
                    && (!usesRecords(loop, trace) || isAround(loop, other)));
  }

  private static boolean isAround(PollLoop outer, PollLoop inner) {
    return inner.site().isPresent()
        && !inner.site().equals(outer.site())
        && outer.holds(inner.poll(), inner.poll().frame());
  }

  private static boolean usesRecords(PollLoop loop, Trace trace) {
    return trace.events().stream()
        .anyMatch(event ->
            (PollLoop.isOnRecords(event) || event.what() instanceof Event.Unseen)
                && loop.holds(event, event.frame()));
  }

  /** A poll outside any loop may only join the group, or look at a few records. */
  private static boolean processesAlone(PollLoop single, List<PollLoop> all, Trace trace) {
    return all.stream()
            .noneMatch(other -> other.site().isPresent() && other.isOfConsumer(single.poll()))
        && trace.events().stream()
            .anyMatch(event -> event.isWork() && single.holds(event, event.frame()));
  }

  private Optional<FlowCode> producer(List<Event> events, Trace trace) {
    Optional<Event> first = events.stream().filter(Event::isSend).findFirst();
    return first
        .flatMap(send -> send.frame().entered().stream().findFirst())
        .map(root -> {
          Flow.Origin origin =
              FlowFacts.origin(
                  Flow.Kind.PRODUCER, frameworkOf(first.get().step().orElseThrow()), root);
          FlowCode code =
              new FlowCode(
                  facts.flows().add(root.declaration().nameSite(), origin),
                  trace,
                  Optional.empty(),
                  this);
          events.forEach(code::add);
          return code;
        });
  }

  private static String frameworkOf(TracedStep send) {
    Operation.Send operation = (Operation.Send) send.operation();
    return operation.producer().isEmpty() && operation.template().isPresent()
        ? "unknown"
        : frameworkOf(operation.producer());
  }

  /** A pipeline whose dialect states nothing is still shown, as {@code unknown}. */
  public void addUnstatedPipelines() {
    for (PipelineFact pipeline : facts.pipelines()) {
      Site entry = pipeline.entry();
      if (!stated.containsKey(entry) && !polls.contains(entry)) {
        String file = Folders.name(entry.file()).replaceFirst("\\.java$", "");
        add(
            entry,
            new Flow.Origin(
                Flow.Kind.LISTENER, frameworkOf(pipeline.consumer()), file, file, entry),
            pipeline.consumer());
      }
    }
  }
}
