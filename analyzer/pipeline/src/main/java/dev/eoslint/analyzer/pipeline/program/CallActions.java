package dev.eoslint.analyzer.pipeline.program;

import dev.eoslint.analyzer.checker.program.Step;
import dev.eoslint.analyzer.checker.program.Step.Binding;
import dev.eoslint.analyzer.checker.program.Step.Client;
import dev.eoslint.analyzer.checker.program.Step.Completion;
import dev.eoslint.analyzer.dialect.kafka.api.KafkaTypes;
import dev.eoslint.analyzer.dialect.spring.bean.SpringTypes;
import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.exception.Failures;
import dev.eoslint.analyzer.facts.CallMeanings.Place;
import dev.eoslint.analyzer.facts.Event;
import dev.eoslint.analyzer.facts.LibraryCalls;
import dev.eoslint.analyzer.facts.LibraryCalls.Call;
import dev.eoslint.analyzer.facts.Operation;
import dev.eoslint.analyzer.facts.Trace;
import dev.eoslint.analyzer.knowledge.library.ApiTables;
import dev.eoslint.analyzer.knowledge.library.Exceptions;
import dev.eoslint.analyzer.knowledge.library.ReportingMethods;
import dev.eoslint.analyzer.model.Effect;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.pipeline.call.StateStores;
import dev.eoslint.analyzer.symbols.JavaType;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Classifies each call of a pipeline for the model checker: as a send, a call of the consumer or
 * producer, an acknowledgment, an access to another system or unknown work, or as irrelevant to
 * delivery.
 */
final class CallActions {
  private static final Map<String, String> OF_CONSUMER = ApiTables.pairs("consumer-steps");
  private static final Map<String, String> OF_PRODUCER = ApiTables.pairs("producer-steps");

  private final FlowCode code;
  private final Trace trace;
  private final Programs.Role role;
  private final boolean onlyObserves;
  private final boolean seesPositions;

  /** What a call does, and the event that shows it. */
  record Meaning(String name, Step.Action action, Optional<Event> event) {}

  CallActions(FlowCode code, Trace trace, Programs.Role role) {
    this.code = code;
    this.trace = trace;
    this.role = role;
    this.seesPositions =
        code.loop()
            .flatMap(PollLoop::consumer)
            .filter(consumer ->
                !consumer.keepsPositions()
                    || trace.events().stream().anyMatch(event -> event.calls("seek")))
            .isPresent();
    this.onlyObserves =
        role == Programs.Role.PIPELINE
            && !code.onlyProduces()
            && code.flow().outputs().isEmpty()
            && !code.has(event ->
                event.isWork()
                    || isUnseenWork(event)
                    || Accesses.effectOf(event)
                        .filter(effect -> effect.repetition() != Effect.Repetition.READS_ONLY)
                        .isPresent());
  }

  Optional<Meaning> at(Place place, List<Event> events) {
    Optional<Call> call = trace.calls().at(place);
    return first(events, Event::isSend)
        .map(send -> new SendActions(code, trace, role).of(send, call, events))
        .or(() -> call.flatMap(known -> client(known, place.site(), events)))
        .or(() -> acknowledgment(call, events))
        .or(() -> Accesses.at(place, call, events, trace.meanings(), seesPositions))
        .or(() -> call.flatMap(known -> stateStore(place.site(), known)))
        .or(() -> call.flatMap(known -> file(known.type(), known.method(), known.name())))
        .or(() -> call.flatMap(this::marker))
        .or(() -> unseen(call, events))
        .or(() -> call.flatMap(known -> rejecting(known, events)))
        .or(() ->
            call.filter(known ->
                    onlyObserves
                        && ReportingMethods.contains(known.method())
                        && !known.frame().handlesException())
                .filter(known ->
                    code.loop()
                        .flatMap(PollLoop::site)
                        .map(known.frame().loops()::contains)
                        .orElse(true))
                .map(known -> new Meaning(known.name(), Step.Marker.OBSERVE, Optional.empty())));
  }

  /** All resources of a {@code try} are closed at one site. */
  Optional<Meaning> closeOf(String type, List<Event> events) {
    Optional<JavaType> closed = Optional.of(JavaType.library(type));
    if (KafkaTypes.isProducer(closed)) {
      Optional<Event> close = first(events, event -> event.calls("close") && !isOfConsumer(event));
      return Optional.of(new Meaning("Producer.close", closing(close), close));
    } else if (BufferedFiles.markerOf(type, "close").isPresent()) {
      return file(type, "close", "close");
    }
    return first(
            events, event -> event.calls("close") && code.loop().isPresent() && isOfConsumer(event))
        .filter(event -> KafkaTypes.isConsumer(closed) || type.isEmpty())
        .map(event -> new Meaning("Consumer.close", Client.CLOSE, Optional.of(event)));
  }

  /** The search has one transactional producer, so only the close of this flow's own aborts. */
  private Client closing(Optional<Event> close) {
    return close
                .flatMap(event -> event.as(Event.ClientCall.class))
                .filter(producer ->
                    code.events(event -> event.calls("beginTransaction"))
                        .flatMap(begin -> begin.as(Event.ClientCall.class).stream())
                        .allMatch(begin -> begin.object() == producer.object()))
                .isPresent()
            && code.has(event -> event.calls("beginTransaction"))
        ? Client.CLOSE_TRANSACTIONAL
        : Client.FLUSH;
  }

  private static Optional<Event> first(List<Event> events, Predicate<Event> filter) {
    return events.stream().filter(filter).findFirst();
  }

  /** A listener is given its consumer, so one that its code creates is another. */
  private boolean isOfConsumer(Event event) {
    return code.loop()
        .map(loop -> loop.isOfConsumer(event))
        .orElseGet(() ->
            role == Programs.Role.PIPELINE
                && !code.onlyProduces()
                && event
                    .as(Event.ClientCall.class)
                    .flatMap(Event.ClientCall::client)
                    .filter(client ->
                        trace
                            .calls()
                            .at(client.creation())
                            .anyMatch(call -> call.method().equals("<init>")))
                    .isEmpty());
  }

  private Optional<Meaning> client(Call call, Site site, List<Event> events) {
    Optional<JavaType> type = Optional.of(JavaType.library(call.type()));
    Optional<Event> event = first(events, each -> each.calls(call.method()));
    Optional<Client> action = Optional.empty();
    if (KafkaTypes.isProducer(type)) {
      action =
          call.method().equals("close")
              ? Optional.of(closing(event))
              : Optional.ofNullable(OF_PRODUCER.get(call.method())).map(Client::valueOf);
    } else if (SpringTypes.isTemplate(call.type()) && call.method().equals("flush")) {
      action = Optional.of(Client.FLUSH);
    } else if (KafkaTypes.isConsumer(type) && call.method().equals("<init>")) {
      action =
          code.loop()
              .flatMap(PollLoop::consumer)
              .filter(own -> own.creation().equals(site))
              .map(own -> Client.OPEN);
    } else if (KafkaTypes.isConsumer(type)) {
      event = first(events, each -> each.calls(call.method()) && isOfConsumer(each));
      action =
          event.flatMap(own ->
              isStrayPoll(call)
                  ? Optional.of(Client.STRAY_POLL)
                  : Optional.ofNullable(OF_CONSUMER.get(call.method())).map(Client::valueOf));
      if (action.isEmpty() && call.method().equals("poll") && isBesideOwnPoll(call)) {
        action = Optional.of(Client.OTHER_POLL);
      }
    }
    return action.isPresent()
        ? Optional.of(new Meaning(call.name(), action.get(), event))
        : Optional.empty();
  }

  /** A poll in the processing of a record may wait for a reply. */
  private boolean isBesideOwnPoll(Call call) {
    return code.loop()
        .filter(loop -> loop.poll().frame().loops().equals(call.frame().loops()))
        .isPresent();
  }

  private boolean isStrayPoll(Call call) {
    return call.method().equals("poll")
        && code.loop()
            .flatMap(PollLoop::site)
            .filter(loop -> !call.frame().loops().contains(loop))
            .isPresent();
  }

  private Optional<Meaning> acknowledgment(Optional<Call> call, List<Event> events) {
    if (role != Programs.Role.PIPELINE || code.onlyProduces() || code.loop().isPresent()) {
      return Optional.empty();
    }
    String name = call.map(Call::name).orElse("acknowledge");
    return first(events, event -> event.is(Operation.Basic.ACKNOWLEDGE))
        .map(event -> new Meaning(name, Client.ACKNOWLEDGE, Optional.of(event)))
        .or(() ->
            first(events, event -> event.is(Operation.Basic.REPOSITION) && name.endsWith("nack"))
                .map(event -> new Meaning(name, nack(call), Optional.of(event))));
  }

  /** Spring seeks back after a nack, while SmallRye applies its failure strategy. */
  private static Client nack(Optional<Call> call) {
    return call.filter(known -> known.type().equals(SpringTypes.ACKNOWLEDGMENT)).isPresent()
        ? Client.REDELIVER
        : Client.REJECT;
  }

  /** A transaction takes back the writes to a store with the output, so they need no search. */
  private Optional<Meaning> stateStore(Site site, Call call) {
    return StateStores.accessAt(site, call)
        .filter(any -> role == Programs.Role.USER_CODE && !code.isTransactional())
        .map(access -> new Meaning(call.name(), access, Optional.empty()));
  }

  private Optional<Meaning> file(String type, String method, String name) {
    return BufferedFiles.markerOf(type, method)
        .filter(any -> !code.onlyProduces())
        .map(marker -> new Meaning(name, marker, Optional.empty()));
  }

  private Optional<Meaning> marker(Call call) {
    Step.Action action;
    if (call.role() == LibraryCalls.Role.SETS_KEY) {
      action = Step.Marker.KEY;
    } else if (call.role() == LibraryCalls.Role.PARSES_RECORD) {
      action =
          new Step.Parse(
              call.frame().handled().stream()
                  .map(Exceptions::nameOf)
                  .filter(name -> Failures.isOfBadRecord(name) && !Failures.isOfDuplicate(name))
                  .sorted()
                  .findFirst()
                  .orElse(Exceptions.UNCHECKED));
    } else if (call.name().equals("ErrantRecordReporter.report")) {
      // Connect waits for the dead-letter topic before it commits.
      action = new Step.Unseen(true, List.of(), List.of());
    } else if (role == Programs.Role.USER_CODE && passesOn(call)) {
      action = new Step.Send("", Binding.NONE, Completion.BEFORE_COMMIT);
    } else {
      return Optional.empty();
    }
    return Optional.of(new Meaning(call.name(), action, Optional.empty()));
  }

  /** A handler shows that the unknown computations in its block can refuse a record. */
  private static Optional<Meaning> rejecting(Call call, List<Event> events) {
    boolean unknown =
        call.type().startsWith("java.util.function.")
            || events.stream().anyMatch(event -> event.what() instanceof Event.Unseen);
    return Failures.rejectionsAmong(call.frame().handled()).stream()
        .filter(exception -> unknown)
        .findFirst()
        .map(exception -> new Meaning(call.name(), new Step.Parse(exception), Optional.empty()));
  }

  private static boolean passesOn(Call call) {
    return call.method().equals("forward")
        ? call.type().isEmpty() || call.type().endsWith("Context")
        : call.method().equals("collect") && call.type().startsWith("org.apache.flink.");
  }

  private boolean isUnseenWork(Event event) {
    return event.what() instanceof Event.Unseen unseen
        && unseen.risk().mayHaveEffect(trace.meanings().isDropped(event.site()));
  }

  private Optional<Meaning> unseen(Optional<Call> call, List<Event> events) {
    boolean port = call.filter(known -> known.role() == LibraryCalls.Role.COMMAND).isPresent();
    Optional<Event> event = first(events, this::isUnseenWork);
    if (event.isEmpty() && !port) {
      return Optional.empty();
    }
    Optional<Event.Unseen> unseen = event.flatMap(each -> each.as(Event.Unseen.class));
    // A function that a collection is given may only print.
    boolean command =
        port
            || unseen
                .filter(each -> !each.isFunction())
                .filter(each ->
                    each.risk().isWork(trace.meanings().isDropped(event.orElseThrow().site())))
                .isPresent();
    Set<String> handled =
        event
            .map(Event::frame)
            .or(() -> call.map(Call::frame))
            .map(Frame::handled)
            .orElse(Set.of());
    return Optional.of(
        new Meaning(
            unseen.map(Event.Unseen::call).or(() -> call.map(Call::name)).orElse(""),
            new Step.Unseen(
                command,
                Outages.withOwn(
                    Outages.ofUnknown(unseen.flatMap(Event.Unseen::type).orElse(""), handled),
                    call),
                Failures.rejectionsAmong(handled)),
            event.or(() -> first(events, Event::isWork))));
  }
}
