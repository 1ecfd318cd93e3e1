package dev.eoslint.analyzer.dialect.flow;

import dev.eoslint.analyzer.dialect.effect.catalogue.Catalogue;
import dev.eoslint.analyzer.dialect.effect.catalogue.Unlisted;
import dev.eoslint.analyzer.dialect.flow.Event.Risk;
import dev.eoslint.analyzer.dialect.kafka.api.KafkaTypes;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.query.Reporting;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.spi.UnfollowedCall;
import dev.eoslint.analyzer.engine.state.HeapObject;
import dev.eoslint.analyzer.engine.state.Sources;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.symbols.JavaType;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Weighs the calls whose code is not seen. A call on a service that gets record data, or whose
 * result is dropped, can have an effect. Reading, building and converting data has none.
 */
final class UnseenCalls {

  private static final Pattern READS =
      Pattern.compile("(get|is|has|find|read|load|count|exists|contains|lookup)([A-Z].*)?");
  private static final Pattern CONVERTS =
      Pattern.compile(
          "(to|as|from|of|with|map|convert|parse|format|build|encode|decode|serialize|deserialize|valueOf|validate)([A-Z].*)?");
  private static final Pattern SETTER = Pattern.compile("(set|clear|addAll)[A-Z].*");
  private static final Pattern OF_EVERY_OBJECT =
      Pattern.compile("<init>|toString|equals|hashCode|getClass|name|ordinal|values|compareTo");

  /** What collections, optionals, futures and string builders are asked to do. */
  private static final Pattern OF_CONTAINERS =
      Pattern.compile(
          "add(All|Callback)?|put(All|IfAbsent)?|remove(If|All)?|retainAll|forEach(Remaining)?|ifPresent(OrElse)?|orElse(Throw|Get)?"
              + "|append|sort|clear|close|merge|compute.*|interrupt|whenComplete|exceptionally|then[A-Z].*|join|get"
              + "|stream|filter|collect|setRollbackOnly|forward|acknowledge|ack|nack|record|stop|end|incrementAndGet|getAndIncrement|addAndGet");

  /** What changes a container, which may be the view of a remote one if no record holds it. */
  private static final Pattern STORES =
      Pattern.compile("(add|put|remove|merge|append|record|compute)(All|If.*)?");

  /** A repository or client of metrics is not among them: it stores what a pipeline is about. */
  private static final Pattern INSTRUMENTATION =
      Pattern.compile(".*(Logger|Metrics|(Metrics?|Meter)(Registry|Recorder|Reporter|Utils?))");

  private static final Set<String> RUNS_FUNCTION =
      Set.of("forEach", "ifPresent", "peek", "submit", "runAsync", "supplyAsync");
  private static final Set<String> BUILDERS = Set.of("builder", "newBuilder", "toBuilder");
  private static final Set<String> HANDLES =
      Set.of("Acknowledgment", "KafkaTemplate", "KafkaOperations");

  private final HarmlessLibraries harmless;
  private final Catalogue catalogue;
  private final Map<String, Boolean> understood = new HashMap<>();

  UnseenCalls(HarmlessLibraries harmless, Catalogue catalogue) {
    this.harmless = harmless;
    this.catalogue = catalogue;
  }

  Optional<Event.Unseen> describe(UnfollowedCall call) {
    String name = call.type().map(type -> type.simpleName() + ".").orElse("") + call.method();
    return risk(call)
        .map(
            risk ->
                new Event.Unseen(
                    name,
                    risk,
                    call.type().filter(type -> type.symbol().isEmpty()).map(JavaType::name)));
  }

  /** Returns the event for a function of unknown code that a library runs on records. */
  static Optional<Event.Unseen> functionGivenTo(Invocation call) {
    boolean ofJdk =
        call.type()
            .filter(
                type -> !type.name().startsWith("java.") && !type.is(KafkaTypes.CONSUMER_RECORDS))
            .isEmpty();
    if (call.typeName().startsWith("java.util.function.")
        && call.receiver().filter(function -> function.references().isEmpty()).isPresent()
        && call.arguments().stream().anyMatch(each -> isClient(each, call.state()))) {
      return Optional.of(new Event.Unseen("the function called here", Risk.HOLDS_CLIENT));
    }
    return call.argument(0)
        .filter(
            function ->
                ofJdk && RUNS_FUNCTION.contains(call.method()) && function.references().isEmpty())
        .map(function -> new Event.Unseen("the function given to " + call.method(), Risk.EFFECT));
  }

  private Optional<Risk> risk(UnfollowedCall call) {
    if (call.reason() == UnfollowedCall.Reason.PAST_A_LIMIT) {
      return Optional.of(Risk.PAST_A_LIMIT);
    } else if (call.type().map(JavaType::name).filter(this::isUnderstood).isPresent()
        || isReport(call)) {
      return Optional.empty();
    }
    Optional<Unlisted> unlisted =
        call.type()
            .map(JavaType::name)
            .filter(type -> catalogue.knows(type) && !catalogue.isDeclared(type))
            .map(type -> Unlisted.of(catalogue, type, call.method(), call.arguments().size()));
    if (unlisted.isEmpty()) {
      return ofUnknownCode(call);
    }
    return switch (unlisted.get()) {
      case HARMLESS -> Optional.empty();
      case DOUBTFUL -> ofUnknownCode(call).filter(risk -> risk != Risk.COMPUTES);
      case ACTS ->
          OF_EVERY_OBJECT.matcher(call.method()).matches()
              ? Optional.empty()
              : Optional.of(Risk.EFFECT);
    };
  }

  private static Optional<Risk> ofUnknownCode(UnfollowedCall call) {
    if ((call.type().isPresent() || call.frame().handlesException())
        && call.arguments().stream().anyMatch(each -> isClient(each, call.state()))) {
      return Optional.of(Risk.HOLDS_CLIENT);
    } else if (OF_EVERY_OBJECT.matcher(call.method()).matches() || isBuilding(call)) {
      return Optional.empty();
    }
    boolean getsData =
        !Sources.ofAll(call.arguments(), call.state()).isEmpty()
            || call.arguments().stream().anyMatch(each -> usesData(each, call.state()));
    boolean onData = !Sources.ofAll(call.receiver().stream().toList(), call.state()).isEmpty();
    return call.type().isEmpty()
        ? onUnknownType(call.method(), getsData, onData).filter(risk -> !isInBuilderChain(call))
        : onKnownType(call, getsData, onData);
  }

  /**
   * A function such as {@code replyTo -> new Request(replyTo, order)} can hand over what it uses.
   */
  private static boolean usesData(AbstractValue argument, State state) {
    return state.objects(argument, HeapObject.Closure.class).stream()
        .anyMatch(
            closure ->
                Syntax.partsOf(closure.code()).stream()
                    .flatMap(part -> Syntax.variableName(part).stream())
                    .flatMap(name -> Stream.ofNullable(closure.captured().get(name)))
                    .anyMatch(value -> !Sources.of(value, state).isEmpty()));
  }

  /** The receiver is the result of another call, which was weighed on its own. */
  private static Optional<Risk> onUnknownType(String method, boolean getsData, boolean onData) {
    if (getsData && !onData && STORES.matcher(method).matches()) {
      return Optional.of(Risk.EFFECT_IF_DROPPED);
    } else if (OF_CONTAINERS.matcher(method).matches()
        || isAccessor(method)
        || (onData && SETTER.matcher(method).matches())) {
      return Optional.empty();
    }
    return Optional.of(getsData && !onData ? Risk.EFFECT : Risk.EFFECT_IF_DROPPED);
  }

  private static Optional<Risk> onKnownType(UnfollowedCall call, boolean getsData, boolean onData) {
    String method = call.method();
    boolean setter = SETTER.matcher(method).matches() && call.arguments().size() <= 1;
    if ((isAccessor(method) || setter) && (onData || call.arguments().isEmpty())) {
      return Optional.empty();
    } else if (isAccessor(method) || setter) {
      return Optional.of(Risk.COMPUTES);
    }
    return Optional.of(getsData ? Risk.EFFECT : Risk.EFFECT_IF_DROPPED);
  }

  private static boolean isAccessor(String method) {
    return READS.matcher(method).matches() || CONVERTS.matcher(method).matches();
  }

  private boolean isUnderstood(String type) {
    return understood.computeIfAbsent(
        type,
        name ->
            harmless.contains(name)
                || name.endsWith("Exception")
                || INSTRUMENTATION.matcher(name).matches());
  }

  private static boolean isReport(UnfollowedCall call) {
    return call.method().equals("printStackTrace")
        || (Reporting.isReport(call.method())
            && call.type()
                .filter(type -> !type.simpleName().toLowerCase(Locale.ROOT).contains("log"))
                .isEmpty());
  }

  private static boolean isBuilding(UnfollowedCall call) {
    return BUILDERS.contains(call.method())
        || call.type().filter(type -> type.simpleName().endsWith("Builder")).isPresent();
  }

  /** The types along a chain of calls are not known, but its first or last link tells. */
  private static boolean isInBuilderChain(UnfollowedCall call) {
    return Syntax.expressionsAround(call.site(), call.frame()).stream()
        .filter(chain -> Syntax.startTogether(chain.site(), call.site()))
        .anyMatch(
            chain ->
                chain instanceof Expression.Call last
                    && (last.name().equals("build") || startsWithNewBuilder(last)));
  }

  private static boolean startsWithNewBuilder(Expression chain) {
    return chain instanceof Expression.Call call
        ? call.scope().filter(UnseenCalls::startsWithNewBuilder).isPresent()
        : chain instanceof Expression.Creation created && created.type().name().endsWith("Builder");
  }

  private static boolean isClient(AbstractValue value, State state) {
    return Stream.concat(
            value.typeIfOpaque().stream(),
            state.objects(value, HeapObject.LibraryObject.class).stream()
                .map(HeapObject.LibraryObject::type))
        .anyMatch(
            type ->
                KafkaTypes.isProducer(Optional.of(type))
                    || KafkaTypes.isConsumer(Optional.of(type))
                    || HANDLES.contains(type.simpleName()));
  }
}
