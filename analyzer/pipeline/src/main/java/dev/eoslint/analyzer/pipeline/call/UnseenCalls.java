package dev.eoslint.analyzer.pipeline.call;

import dev.eoslint.analyzer.dialect.kafka.api.KafkaTypes;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.query.Syntax;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.spi.UnfollowedCall;
import dev.eoslint.analyzer.engine.state.HeapObject;
import dev.eoslint.analyzer.engine.state.Sources;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.facts.Event;
import dev.eoslint.analyzer.facts.Event.Risk;
import dev.eoslint.analyzer.facts.Transactions;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.knowledge.library.LibraryMethod;
import dev.eoslint.analyzer.knowledge.library.LibraryTypes;
import dev.eoslint.analyzer.knowledge.library.ThreadApi;
import dev.eoslint.analyzer.knowledge.names.Guess;
import dev.eoslint.analyzer.knowledge.names.Guesser;
import dev.eoslint.analyzer.knowledge.names.LibraryName;
import dev.eoslint.analyzer.pipeline.call.KnownCalls.OutwardCall;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.LocalSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Turns a call that the abstract interpreter does not follow into a trace event that says what the
 * call might do, such as sending or having a side effect. That risk comes from {@link
 * CallDefaults}.
 */
public record UnseenCalls(CallDefaults defaults) {

  private static final Set<String> HANDLES =
      Set.of("Acknowledgment", "KafkaTemplate", "KafkaOperations");

  /** A {@code command} in a Kafka transaction has a finding, so no verdict may call it harmless. */
  Optional<Event.Unseen> describe(UnfollowedCall call, boolean command) {
    String name = call.type().map(type -> type.simpleName() + ".").orElse("") + call.method();
    return risk(call)
        .filter(risk -> !command || risk != Risk.COMPUTES)
        .or(() -> Optional.of(Risk.EFFECT).filter(any -> command))
        .map(risk -> risk.isWork(true) && seemsToSend(call) ? Risk.SENDS : risk)
        .map(risk ->
            new Event.Unseen(
                name,
                risk,
                call.type().filter(type -> type.symbol().isEmpty()).map(JavaType::name),
                UnseenReasons.of(call),
                false));
  }

  /** Returns whether a call saves something in a database transaction, and so in its database. */
  boolean writesDatabase(UnfollowedCall call) {
    return call.reason() == UnfollowedCall.Reason.NOT_IN_VIEW
        && Guess.ROW_SAVING_METHOD.matches(call.method())
        && Transactions.around(call.frame()).database().isPresent()
        && defaults.savesRows(outward(call, true, false));
  }

  /** The wrapper of a producer names Kafka in its method, its class or a base class. */
  private static boolean seemsToSend(UnfollowedCall call) {
    Stream<JavaType> parents =
        call.type().flatMap(JavaType::symbol).stream()
            .flatMap(own -> CallDefaults.libraryParentsOf(own).stream());
    Stream<String> types = Stream.concat(call.type().stream(), parents).map(JavaType::name);
    return Guess.ASYNC_SEND_METHOD.matches(call.method())
        && Stream.concat(Stream.of(call.method()), types).anyMatch(Guess.KAFKA_NAME::matches);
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
      return Optional.of(unknownFunction("the function called here", Risk.HOLDS_CLIENT));
    }
    boolean runs =
        (ofJdk && Syntax.runsForEffect(call.method()))
            || ThreadApi.makesThread(call.typeName(), call.method())
            || (call.arguments().size() == 1
                && ThreadApi.runsInScope(call.typeName(), call.method()));
    return call.argument(0)
        .filter(function -> runs && function.references().isEmpty())
        .map(function -> unknownFunction("the function given to " + call.method(), Risk.EFFECT));
  }

  /** Returns whether an executor gets a task of unknown code. */
  static boolean executesUnknownTask(Invocation call) {
    return (LibraryMethod.SUBMITS.has(call.method()) || call.method().startsWith("schedule"))
        && LibraryTypes.isExecutor(call.typeName())
        && call.argument(0)
            .filter(
                task -> task.references().isEmpty() && call.state().projectTypeOf(task).isEmpty())
            .isPresent();
  }

  private static Event.Unseen unknownFunction(String name, Risk risk) {
    return new Event.Unseen(name, risk, Optional.empty(), UnseenReasons.UNKNOWN_FUNCTION, true);
  }

  private Optional<Risk> risk(UnfollowedCall call) {
    if (call.reason() == UnfollowedCall.Reason.PAST_A_LIMIT) {
      return Optional.of(Risk.PAST_A_LIMIT);
    }
    OutwardCall bare = outward(call, false, false);
    if ((defaults.isHarmless(bare) && !defaults.seemsToObserve(bare))
        || isInheritedAndHarmless(call)
        || writesToMemory(call)) {
      return Optional.empty();
    }
    State state = call.state();
    OutwardCall outward =
        outward(
            call,
            !Sources.ofAll(call.arguments(), state).isEmpty()
                || call.arguments().stream().anyMatch(each -> usesData(each, state))
                || getsFilledRequest(call),
            !Sources.ofAll(call.receiver().stream().toList(), state).isEmpty());
    if (!defaults.isListed(outward)
        && !defaults.isHarmless(bare)
        && (call.type().isPresent() || call.frame().handlesException())
        && call.arguments().stream().anyMatch(each -> isClient(each, state))) {
      return Optional.of(Risk.HOLDS_CLIENT);
    } else if (isInheritedSetter(call)) {
      return Optional.of(Risk.COMPUTES);
    } else if (handsDataToBaseClass(call, outward)) {
      return defaults
          .of(outward)
          .filter(risk -> risk.isWork(true))
          .or(() -> Optional.of(Risk.EFFECT));
    }
    return defaults
        .of(outward)
        .filter(risk ->
            call.type().isPresent() || !(isInBuilderChain(call) || DataOrigins.areFilledBy(call)));
  }

  /**
   * Returns whether a static method gets a buffer to write to, as in {@code ImageIO.write(image,
   * "png", bytes)}, or whether the code has made a writer around one.
   */
  static boolean writesToMemory(UnfollowedCall call) {
    Stream<Expression> targets =
        call.receiver().isEmpty()
            ? Syntax.argumentsAt(call.site(), call.frame())
            : Syntax.receiverAt(call.site(), call.frame())
                .flatMap(writer -> Syntax.initialiserOf(writer, call.frame()))
                .filter(Expression.Creation.class::isInstance)
                .stream()
                .flatMap(made -> made.arguments().stream().limit(1));
    return call.method().startsWith("write")
        && targets
            .map(target -> Syntax.initialiserOf(target, call.frame()).orElse(target))
            .anyMatch(value ->
                value instanceof Expression.Creation made
                    && LibraryName.IN_MEMORY_OUTPUT.matches(made.type().simpleName()));
  }

  /** Returns whether it goes to a base class, which can call any code of the application back. */
  static boolean isSuperCall(UnfollowedCall call) {
    return Syntax.receiverAt(call.site(), call.frame())
        .filter(Expression.Super.class::isInstance)
        .isPresent();
  }

  private static boolean handsDataToBaseClass(UnfollowedCall call, OutwardCall outward) {
    return outward.getsData()
        && isSuperCall(call)
        && !Guess.INHERITED_SETTER.matches(call.method())
        && !LibraryName.METHOD_OF_EVERY_OBJECT.matches(call.method());
  }

  private static boolean isOnBlank(UnfollowedCall call) {
    return Syntax.receiverAt(call.site(), call.frame())
        .flatMap(receiver -> Syntax.initialiserOf(receiver, call.frame()))
        .filter(value -> value instanceof Expression.Creation made && made.arguments().isEmpty())
        .isPresent();
  }

  /** A call without a receiver could also mean a method of an outer class, or a static import. */
  boolean isInheritedAndHarmless(UnfollowedCall call) {
    TypeSymbol caller = call.frame().type();
    return call.type().isEmpty()
        && call.receiver().isEmpty()
        && outerClassesAreHarmless(caller, call)
        && caller.file().imports().stream().noneMatch(each -> each.isStatic() && each.onDemand())
        && Syntax.receiverAt(call.site(), call.frame()).isEmpty()
        && defaults.inheritsHarmless(caller, call.method(), call.arguments().size());
  }

  /** A generated builder is nested in its message, which extends a class of the same library. */
  private boolean outerClassesAreHarmless(TypeSymbol inner, UnfollowedCall call) {
    int arguments = call.arguments().size();
    return inner
        .outer()
        .map(outer ->
            outer.methods(call.method(), arguments).isEmpty()
                && (CallDefaults.libraryParentsOf(outer).isEmpty()
                    || defaults.inheritsHarmless(outer, call.method(), arguments))
                && outerClassesAreHarmless(outer, call))
        .orElse(true);
  }

  /** An inherited setter gets the default that it has when other code calls it on the object. */
  private static boolean isInheritedSetter(UnfollowedCall call) {
    return call.type().isEmpty()
        && call.receiver().isEmpty()
        && Guess.INHERITED_SETTER.matches(call.method())
        && call.arguments().size() == 1
        && Syntax.receiverAt(call.site(), call.frame()).isEmpty();
  }

  private static boolean isOnField(UnfollowedCall call) {
    return Syntax.receiverAt(call.site(), call.frame())
        .flatMap(receiver -> Syntax.typed(receiver, call.frame()).ownField())
        .isPresent();
  }

  /** The suspect pass asks about the same call, and notes the guesses. */
  static OutwardCall outward(UnfollowedCall call, boolean getsData, boolean onData) {
    return new OutwardCall(
        call.type(),
        call.type().isPresent()
            ? Optional.empty()
            : Syntax.receiverAt(call.site(), call.frame())
                .flatMap(receiver -> ReceiverClasses.ofReceiver(receiver, call.frame().type())),
        call.method(),
        call.arguments().size(),
        getsData,
        onData,
        getsData && isOnField(call),
        getsData && isOnBlank(call),
        getsData && Syntax.isDropped(call.site(), call.frame()),
        Guesser.SILENT);
  }

  /**
   * A function such as {@code replyTo -> new Request(replyTo, order)} can hand over what it uses.
   */
  private static boolean usesData(AbstractValue argument, State state) {
    return state.objects(argument, HeapObject.Closure.class).stream()
        .anyMatch(closure ->
            Syntax.partsOf(closure.code()).stream()
                .flatMap(part -> part.variableName().stream())
                .flatMap(name -> Stream.ofNullable(closure.captured().get(name)))
                .anyMatch(value -> !Sources.of(value, state).isEmpty()));
  }

  /** A library's object holds record data after {@code request.setBody(record.value())}. */
  private static boolean getsFilledRequest(UnfollowedCall call) {
    Set<LocalSymbol> given =
        Syntax.argumentsAt(call.site(), call.frame())
            .flatMap(argument -> Syntax.typed(argument, call.frame()).local().stream())
            .filter(local ->
                local
                    .declaration()
                    .initialiser()
                    .filter(Expression.Creation.class::isInstance)
                    .isPresent())
            .collect(Collectors.toSet());
    return !given.isEmpty()
        && Syntax.methodAround(call.site(), call.frame()).stream()
            .flatMap(method -> method.find(Expression.Call.class))
            .filter(setter -> setter.site().compareTo(call.site()) < 0)
            .filter(setter ->
                setter
                    .scope()
                    .flatMap(request -> Syntax.typed(request, call.frame()).local())
                    .filter(given::contains)
                    .isPresent())
            .flatMap(setter -> setter.arguments().stream())
            .flatMap(argument -> Syntax.partsOf(argument).stream())
            .flatMap(part -> part.simpleName().flatMap(call.state()::variable).stream())
            .anyMatch(value -> !Sources.of(value, call.state()).isEmpty());
  }

  /** The types along a chain of calls are not known, but its first or last link tells. */
  static boolean isInBuilderChain(UnfollowedCall call) {
    return Syntax.expressionsAround(call.site(), call.frame()).stream()
        .filter(chain -> Syntax.startTogether(chain.site(), call.site()))
        .anyMatch(chain ->
            chain instanceof Expression.Call last
                && (last.name().equals("build")
                    || startsWithNewBuilder(last)
                    || (endsWithSetter(last, call) && startsWithBuilderMethod(last))));
  }

  /**
   * Returns whether {@code link} ends its chain and sets a property, so that the builder is kept
   * for later.
   */
  private static boolean endsWithSetter(Expression.Call link, UnfollowedCall call) {
    return Stream.of("set", "add", "put", "with").anyMatch(link.name()::startsWith)
        && Syntax.expressionsAround(call.site(), call.frame()).stream()
            .noneMatch(outer ->
                outer instanceof Expression.Call next && next.scope().equals(Optional.of(link)));
  }

  private static boolean startsWithBuilderMethod(Expression chain) {
    return chain instanceof Expression.Call call
        && (Guess.BUILDER_FACTORY.matches(call.name())
            || call.scope().filter(UnseenCalls::startsWithBuilderMethod).isPresent());
  }

  private static boolean startsWithNewBuilder(Expression chain) {
    return chain instanceof Expression.Call call
        ? call.scope().filter(UnseenCalls::startsWithNewBuilder).isPresent()
        : chain instanceof Expression.Creation created
            && Guess.BUILDER_TYPE.matches(created.type().name());
  }

  static boolean isClient(AbstractValue value, State state) {
    return Stream.concat(
            value.typeIfOpaque().stream(),
            state.objects(value, HeapObject.LibraryObject.class).stream()
                .map(HeapObject.LibraryObject::type))
        .anyMatch(type ->
            KafkaTypes.isProducer(Optional.of(type))
                || KafkaTypes.isConsumer(Optional.of(type))
                || HANDLES.contains(type.simpleName()));
  }
}
