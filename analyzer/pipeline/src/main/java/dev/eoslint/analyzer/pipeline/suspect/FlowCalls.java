package dev.eoslint.analyzer.pipeline.suspect;

import dev.eoslint.analyzer.dialect.kafka.api.KafkaTypes;
import dev.eoslint.analyzer.dialect.spring.bean.SpringTypes;
import dev.eoslint.analyzer.engine.record.Visit;
import dev.eoslint.analyzer.facts.Event;
import dev.eoslint.analyzer.facts.LibraryCalls;
import dev.eoslint.analyzer.facts.Operation;
import dev.eoslint.analyzer.facts.Trace;
import dev.eoslint.analyzer.knowledge.names.Guesser;
import dev.eoslint.analyzer.model.Effect;
import dev.eoslint.analyzer.model.IdempotencyEvidence;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.pipeline.call.CallDefaults;
import dev.eoslint.analyzer.pipeline.call.KnownCalls;
import dev.eoslint.analyzer.pipeline.program.Accesses;
import dev.eoslint.analyzer.pipeline.program.FlowCode;
import dev.eoslint.analyzer.pipeline.program.FlowTraits;
import dev.eoslint.analyzer.pipeline.program.KeptRecords;
import dev.eoslint.analyzer.pipeline.program.Outages;
import dev.eoslint.analyzer.symbols.JavaType;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Tells the suspect pass what each call of a pipeline does, such as sending, writing or committing.
 * It answers from the events that the abstract interpreter has recorded, or else from {@link
 * CallDefaults}.
 */
final class FlowCalls implements KnownCalls {

  private static final List<String> OF_SEND =
      List.of("KafkaException", "ExecutionException", "CompletionException");
  private static final Set<String> COMMITS =
      Set.of("commitSync", "commitAsync", "commitTransaction");

  private final Trace trace;
  private final Optional<FlowCode> code;
  private final CallDefaults defaults;
  private final Map<Site, Meaning> observed = new HashMap<>();

  FlowCalls(FlowCode code, CallDefaults defaults) {
    this(code.trace(), Optional.of(code), defaults);
  }

  /** For code that consumes and is no flow. */
  FlowCalls(Trace trace, CallDefaults defaults) {
    this(trace, Optional.empty(), defaults);
  }

  private FlowCalls(Trace trace, Optional<FlowCode> code, CallDefaults defaults) {
    this.trace = trace;
    this.code = code;
    this.defaults = defaults;
    for (Event event : trace.events()) {
      meaningOf(event)
          .ifPresent(meaning ->
              observed.merge(
                  event.site(),
                  meaning,
                  (first, next) -> first.role() == Role.READ ? next : first));
    }
  }

  @Override
  public List<Visit> visitsOf(Site call, String method) {
    return trace.recording().visits(call, method);
  }

  @Override
  public Optional<Meaning> observed(Site call) {
    return Optional.ofNullable(observed.get(call));
  }

  @Override
  public Guesser guesserAt(Site place) {
    return trace.guesserAt(place);
  }

  private Optional<Meaning> meaningOf(Event event) {
    Optional<LibraryCalls.Call> call = trace.calls().at(event.site()).findFirst();
    String name = call.map(LibraryCalls.Call::name).orElse("send");
    if (event.isSend()) {
      return Optional.of(send(event, name, call.map(LibraryCalls.Call::type).orElse("")));
    } else if (event.what() instanceof Event.ClientCall client) {
      return ofClient(client.method(), name);
    } else if (event.is(Operation.Basic.ACKNOWLEDGE)) {
      return Optional.of(Meaning.of(Role.COMMIT, name, ""));
    }
    return Accesses.effectOf(event)
        .map(effect -> ofEffect(effect, call.map(LibraryCalls.Call::type).orElse("")));
  }

  private Meaning send(Event event, String name, String type) {
    // A reactive send starts on subscription, and its dialect judges what becomes of it.
    boolean future =
        !type.isEmpty()
            && !type.startsWith("reactor.")
            && !type.contains("Reactive")
            && !trace.meanings().isManaged(event.site())
            && code.filter(flow ->
                    flow.isStated(event.site())
                        || flow.has(wait ->
                            wait.is(Operation.Basic.WAIT) && wait.site().equals(event.site())))
                .isEmpty();
    return new Meaning(
        future ? Role.SEND : Role.WORK, name, "It sends a record to Kafka.", OF_SEND, true);
  }

  private static Optional<Meaning> ofClient(String method, String name) {
    return Optional.of(
            method.equals("poll")
                ? Role.POLL
                : COMMITS.contains(method)
                    ? Role.COMMIT
                    : method.startsWith("seek") ? Role.REWIND : Role.NONE)
        .filter(role -> role != Role.NONE)
        .map(role -> Meaning.of(role, name, ""));
  }

  private static Meaning ofEffect(Effect effect, String type) {
    if (effect.repetition() == Effect.Repetition.READS_ONLY) {
      return Meaning.of(
          Role.READ,
          effect.call(),
          Accesses.seemsToRead(effect)
              ? "Assumed to be read-only, judging by the name or URL."
              : "Read-only, so safe to repeat.");
    }
    String phrase = effect.kind().phrase();
    String basis =
        effect.evidence().stream()
            .filter(IdempotencyEvidence::accepted)
            .map(IdempotencyEvidence::description)
            .findFirst()
            .map(guard ->
                "It is %s with a precaution against duplicates: %s.".formatted(phrase, guard))
            .orElseGet(() -> "It is %s, and %s.".formatted(phrase, effect.reason()));
    return new Meaning(
        Role.WORK,
        effect.call(),
        basis,
        Outages.known(type + " " + effect.call()).orElseGet(List::of),
        KeptRecords.stores(effect));
  }

  @Override
  public Meaning assumed(OutwardCall call, boolean visited) {
    String method = call.method();
    String type = call.type().map(JavaType::name).orElse("");
    if (method.equals("send")
        && (KafkaTypes.isProducer(call.type()) || SpringTypes.isTemplate(type))) {
      return new Meaning(Role.SEND, call.name(), "It sends a record to Kafka.", OF_SEND, true);
    } else if (KafkaTypes.isConsumer(call.type())
        || (call.type().isEmpty() && Set.of("commitSync", "commitAsync").contains(method))) {
      return ofClient(method, call.name()).orElse(Meaning.NONE);
    } else if (method.equals("nack")
        || (FlowTraits.ACKNOWLEDGMENTS.contains(method) && call.arguments() == 0)) {
      return Meaning.of(method.equals("nack") ? Role.REWIND : Role.COMMIT, call.name(), "");
    }
    if (visited && defaults.isListed(call)) {
      // The interpreter has applied the tables here, and has found no effect.
      return Meaning.NONE;
    }
    Optional<Event.Risk> risk =
        defaults.isListedToAct(call)
            ? Optional.of(CallDefaults.isQuery(call) ? Event.Risk.COMPUTES : Event.Risk.WORK)
            : defaults.of(call);
    if (risk.isEmpty() || code.filter(FlowCode::onlyProduces).isPresent()) {
      return Meaning.NONE;
    } else if (!risk.get().isWork(call.dropped())) {
      return Meaning.of(
          Role.READ,
          call.name(),
          "Not counted as a write or send, although eoslint cannot see the code.");
    }
    return unseenWork(call);
  }

  @Override
  public Optional<Meaning> ifAwaited(OutwardCall call) {
    return Optional.of(call).filter(defaults::mayStartWork).map(FlowCalls::unseenWork);
  }

  private static Meaning unseenWork(OutwardCall call) {
    String type = call.type().map(JavaType::name).orElse("");
    return new Meaning(
        Role.WORK,
        call.name(),
        "eoslint cannot see its code, and assumes that it changes another system and can fail."
            + " Declare whether it is safe to repeat under 'effects' in .eoslint.yml.",
        Outages.known(type + " " + call.name()).orElseGet(List::of),
        KeptRecords.stores(call.name()));
  }
}
