package dev.eoslint.analyzer.dialect.spring.delivery;

import dev.eoslint.analyzer.dialect.delivery.InertCode;
import dev.eoslint.analyzer.dialect.inject.Execution;
import dev.eoslint.analyzer.dialect.spring.bean.SpringTypes;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.spi.Engine;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.spi.LibrarySemantics;
import dev.eoslint.analyzer.engine.state.HeapObject.Closure;
import dev.eoslint.analyzer.engine.state.HeapObject.Instance;
import dev.eoslint.analyzer.engine.state.HeapObject.LibraryObject;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.facts.Delivery;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Method;
import dev.eoslint.analyzer.ir.Statement;
import dev.eoslint.analyzer.knowledge.library.ApiTables;
import dev.eoslint.analyzer.model.FailureHandler;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.source.Numerals;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Error handlers, with their recoverers and back-offs.
 *
 * <p>Source: {@code FailedRecordTracker}, whose default recoverer logs the record.
 */
public final class ErrorHandlerSemantics implements LibrarySemantics {
  /** Attribute of a container factory: its error handler. */
  public static final String HANDLER = "error handler";

  /** Attribute of a container factory: what takes a record whose transaction has rolled back. */
  public static final String AFTER_ROLLBACK = "after-rollback processor";

  static final String RECOVERER = "recoverer";

  /** Attribute of a container factory: whether a batch that has rolled back is ever given up. */
  static final String RECOVERS_BATCHES = "recovers batches";

  /** Attribute of an error handler: present if a record that it gives up is only logged. */
  static final String ONLY_LOGS = "only logs";

  /** Attribute of a container factory: its {@code stopContainerWhenFenced}. */
  static final String STOPS_WHEN_FENCED = "stops when fenced";

  /** Attribute of an after-rollback processor: its {@code commitRecovered}. */
  static final String COMMITS_RECOVERED = "commits recovered";

  private static final String MEANS = "means";
  static final String BOUNDED = "bounded";
  private static final String LISTENER = SpringTypes.KAFKA + "listener.";
  static final String PROCESSOR = LISTENER + "DefaultAfterRollbackProcessor";
  private static final String STOPPING = LISTENER + "CommonContainerStoppingErrorHandler";
  static final Set<String> RETRYING =
      Set.of(PROCESSOR, LISTENER + "DefaultErrorHandler", LISTENER + "SeekToCurrentErrorHandler");
  private static final Set<String> LOGGING =
      Set.of(LISTENER + "CommonLoggingErrorHandler", LISTENER + "LoggingErrorHandler");
  static final Set<String> CALLBACKS = ApiTables.names("error-handler-methods");

  @Override
  public boolean knowsType(String name) {
    return isCreated(name)
        || name.equals(DeadLetters.RECOVERER)
        || ErrorHandlers.TYPES.contains(name);
  }

  private static boolean isCreated(String name) {
    return name.equals(STOPPING)
        || RETRYING.contains(name)
        || LOGGING.contains(name)
        || SpringTypes.BACK_OFFS.contains(name);
  }

  @Override
  public void observe(Invocation call) {
    switch (call.method()) {
      case "setCommonErrorHandler", "setErrorHandler" -> remember(HANDLER, call);
      case "setAfterRollbackProcessor" -> remember(AFTER_ROLLBACK, call);
      case "setBatchRecoverAfterRollback" -> remember(RECOVERS_BATCHES, call);
      case "setStopContainerWhenFenced" -> remember(STOPS_WHEN_FENCED, call);
      case "setCommitRecovered" -> remember(COMMITS_RECOVERED, call);
      case "setMaxAttempts", "setMaxElapsedTime" -> remember(BOUNDED, call);
      default -> Classifications.observe(call);
    }
  }

  /** What a customizer gives to each container is noted on their factory. */
  private static void remember(String attribute, Invocation setter) {
    setter
        .receiverAttribute(SpringTypes.OWNER_ATTRIBUTE)
        .or(setter::receiver)
        .ifPresent(owner ->
            setter
                .argument(0)
                .ifPresent(value -> Execution.of(setter).setAttribute(owner, attribute, value)));
  }

  @Override
  public boolean followsBeansOf(String qualifiedName) {
    return qualifiedName.equals(SpringTypes.BACK_OFF)
        || SpringTypes.BACK_OFFS.contains(qualifiedName);
  }

  @Override
  public boolean followsSubclassesOf(String qualifiedName) {
    return RETRYING.contains(qualifiedName);
  }

  @Override
  public Optional<AbstractValue> call(Invocation call) {
    String type = call.typeName();
    if (call.creates(DeadLetters.RECOVERER)) {
      return Optional.of(DeadLetters.create(call));
    } else if (!call.method().equals("<init>") || !isCreated(type)) {
      return Optional.empty();
    }
    Map<String, AbstractValue> attributes = new HashMap<>();
    if (type.equals(STOPPING)) {
      attributes.put(BackOffs.ENDLESS, AbstractValue.opaque());
    } else if (!SpringTypes.BACK_OFFS.contains(type)) {
      call.argument(0).ifPresent(recoverer -> attributes.put(RECOVERER, recoverer));
      call.lastArgument()
          .filter(last -> type.equals(PROCESSOR) && call.arguments().size() > 3)
          .ifPresent(flag -> attributes.put(COMMITS_RECOVERED, flag));
      BackOffs.givenTo(call).ifPresent(backOff -> attributes.putAll(backOff.attributes()));
      if (call.argument(0)
          .filter(
              first -> !(first instanceof AbstractValue.Null) && !isBackOff(first, call.state()))
          .filter(recoverer -> onlyLogs(recoverer, call.state()).isEmpty())
          .isEmpty()) {
        attributes.put(ONLY_LOGS, AbstractValue.opaque());
      }
      Optional<FailureHandler> means =
          LOGGING.contains(type) ? Optional.of(FailureHandler.LOGGING_HANDLER) : afterRetries(call);
      means.ifPresent(
          known -> attributes.put(MEANS, AbstractValue.known(known.name(), call.site())));
      call.argument(0)
          .ifPresent(recoverer ->
              call.run(recoverer, RecovererOffsets.argumentsOf(call), Engine.Timing.ELSEWHERE));
    } else {
      attributes.putAll(BackOffs.attributes(call));
      if (isBounded(call)) {
        attributes.put(BOUNDED, AbstractValue.opaque());
      }
    }
    return Optional.of(call.newObject(type, attributes));
  }

  private static boolean isBounded(Invocation backOff) {
    return backOff.isOn(SpringTypes.FIXED_BACK_OFF)
        ? backOff
            .argument(1)
            .flatMap(AbstractValue::text)
            .filter(attempts -> Numerals.hasDigits(attempts, 6))
            .isPresent()
        : !backOff.isOn(SpringTypes.EXPONENTIAL_BACK_OFF);
  }

  private static boolean isBackOff(AbstractValue argument, State state) {
    return state
        .object(argument, LibraryObject.class)
        .map(LibraryObject::type)
        .or(argument::typeIfOpaque)
        .filter(type -> type.simpleName().contains("BackOff"))
        .isPresent();
  }

  private static Optional<FailureHandler> afterRetries(Invocation creation) {
    State state = creation.state();
    Map<Boolean, List<AbstractValue>> byIsBackOff =
        creation.arguments().stream()
            .filter(argument -> !(argument instanceof AbstractValue.Null))
            .collect(Collectors.partitioningBy(argument -> isBackOff(argument, state)));
    if (byIsBackOff.getOrDefault(true, List.of()).stream()
        .anyMatch(backOff -> Execution.of(creation).attribute(backOff, BOUNDED).isEmpty())) {
      return Optional.empty();
    }
    return Optional.of(
        byIsBackOff.getOrDefault(false, List.of()).stream()
            .findFirst()
            .map(recoverer ->
                onlyLogs(recoverer, state).isPresent()
                    ? FailureHandler.LOGGING_RECOVERER
                    : FailureHandler.RECOVERER)
            .orElse(
                BackOffs.givenTo(creation)
                        .map(BackOffs::of)
                        .filter(BackOffs::neverRetries)
                        .isPresent()
                    ? FailureHandler.LOGGING_HANDLER
                    : FailureHandler.NO_RECOVERER));
  }

  /**
   * Returns what {@code handler} does with a failed record, if it is known to move on. One that
   * neither retries nor keeps the record in a common outage counts as only logging.
   */
  public static Optional<Delivery.ErrorHandler> describe(AbstractValue handler, State state) {
    return state
        .object(handler, LibraryObject.class)
        .filter(Classifications::dropsOutage)
        .flatMap(object ->
            object
                .creation()
                .map(site ->
                    new Delivery.ErrorHandler(
                        site, FailureHandler.LOGGING_HANDLER, object.type().is(PROCESSOR))))
        .or(() -> describeRetried(handler, state));
  }

  /** Returns what {@code handler} does with an exception that it retries, if it ever moves on. */
  static Optional<Delivery.ErrorHandler> describeRetried(AbstractValue handler, State state) {
    return state
        .object(handler, LibraryObject.class)
        .flatMap(object ->
            object
                .attribute(MEANS)
                .flatMap(AbstractValue::text)
                .map(means ->
                    new Delivery.ErrorHandler(
                        object.creation().orElseThrow(),
                        FailureHandler.valueOf(means),
                        object.type().is(PROCESSOR))))
        .or(() ->
            onlyLogs(handler, state)
                .map(site ->
                    new Delivery.ErrorHandler(site, FailureHandler.LOGGING_HANDLER, false)));
  }

  /**
   * Returns where {@code handler} is created, if it is one of the framework that retries or stops.
   */
  static Optional<Site> retrying(AbstractValue handler, State state) {
    return state
        .object(handler, LibraryObject.class)
        .filter(object -> RETRYING.contains(object.type().name()) || object.type().is(STOPPING))
        .flatMap(LibraryObject::creation);
  }

  /** Returns the code of a lambda or class of the project that does nothing with a failure. */
  private static Optional<Site> onlyLogs(AbstractValue callback, State state) {
    return state
        .object(callback, Closure.class)
        .filter(closure ->
            closure.code() instanceof Expression.Lambda lambda
                && InertCode.is(lambda.body(), closure.in()))
        .map(closure -> closure.code().site())
        .or(() ->
            state.object(callback, Instance.class).flatMap(object -> onlyLogs(object.type())));
  }

  private static Optional<Site> onlyLogs(TypeSymbol type) {
    List<Method> callbacks =
        type.declaration().methods().stream()
            .filter(method -> CALLBACKS.contains(method.name()))
            .toList();
    boolean inert =
        Collections.disjoint(type.superTypeNames(), RETRYING)
            && callbacks.stream()
                .flatMap(method -> method.body().stream())
                .flatMap(body -> body.statements().stream())
                .allMatch(statement -> InertCode.is(statement, type) || returnsHandled(statement));
    return callbacks.stream().filter(method -> inert).map(Method::nameSite).findFirst();
  }

  /** A container's handler says that it is done, and a listener's returns the reply. */
  private static boolean returnsHandled(Statement statement) {
    Expression value =
        statement instanceof Statement.Return exit ? exit.value().orElse(null) : null;
    return value instanceof Expression.Name
        || (value instanceof Expression.Literal literal && !literal.text().equals("false"));
  }
}
