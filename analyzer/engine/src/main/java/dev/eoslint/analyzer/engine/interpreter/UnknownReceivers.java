package dev.eoslint.analyzer.engine.interpreter;

import dev.eoslint.analyzer.engine.dispatch.EvaluatedCall;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.domain.Selection;
import dev.eoslint.analyzer.engine.interpreter.TargetChoices.Target;
import dev.eoslint.analyzer.engine.spi.UnfollowedCall;
import dev.eoslint.analyzer.engine.state.Escapes;
import dev.eoslint.analyzer.engine.state.Sources;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.engine.typestate.Typestate;
import dev.eoslint.analyzer.ir.TypeDeclaration;
import dev.eoslint.analyzer.knowledge.names.LibraryName;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.TaskHooks;
import dev.eoslint.analyzer.symbols.TypeArguments;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * Dispatches a call on an object of which at most the type is known. It runs the implementations
 * that the project has for that type, or else leaves the call to the library models.
 */
record UnknownReceivers(Interpreter interpreter) {

  /** Annotations of classes that only have data. */
  private static final Set<String> OF_DATA = Set.of("Entity", "Document", "Data", "Embeddable");

  /** So many implementations are cheap enough to run for a value that they may contribute. */
  private static final int FEW = 4;

  /** With more implementations, a guess within a guess among the same ones exhausts the budget. */
  private static final int MOST_GUESSED_AGAIN = 64;

  /** Makes a call on a value that is no object of the heap. */
  AbstractValue call(AbstractValue receiver, EvaluatedCall call, ExecutionContext at) {
    if (!(receiver instanceof AbstractValue.Opaque opaque)) {
      Optional<JavaType> type =
          receiver instanceof AbstractValue.Scalar
              ? Optional.of(JavaType.library("java.lang.String"))
              : Optional.empty();
      return interpreter.libraryCalls().call(type, Optional.of(receiver), call, at);
    }
    Optional<AbstractValue> bean = new Strategies(interpreter).byName(opaque, at.state());
    if (bean.isPresent()) {
      return interpreter.dispatch().call(bean.get(), call, at);
    }
    return opaque
        .type()
        .flatMap(JavaType::symbol)
        .map(symbol -> onOpaque(opaque, symbol, UnfinishedFields.NONE, call, at))
        .orElseGet(() ->
            interpreter
                .libraryCalls()
                .call(libraryTypeOf(opaque, call), Optional.of(opaque), call, at));
  }

  /**
   * Returns the type of a receiver, unless it is {@code Object} and lacks the method that is
   * called.
   */
  private static Optional<JavaType> libraryTypeOf(
      AbstractValue.Opaque receiver, EvaluatedCall call) {
    return receiver
        .type()
        .filter(type ->
            !type.is("java.lang.Object")
                || LibraryName.METHOD_OF_EVERY_OBJECT.matches(call.name()));
  }

  private AbstractValue onOpaque(
      AbstractValue.Opaque receiver,
      TypeSymbol type,
      UnfinishedFields inherited,
      EvaluatedCall call,
      ExecutionContext at) {
    List<String> constants = EnumConstants.withCode(type);
    if (!constants.isEmpty()
        && receiver.type().orElseThrow().arrayDepth() == 0
        && !type.methods(call.name(), call.arguments().size()).isEmpty()) {
      return onConstants(receiver, type, constants, call, at);
    }
    List<TypeSymbol> running = implementations(receiver, type, call, at);
    if (running.isEmpty()) {
      return TaskHooks.calledBy(type, call.name(), call.arguments().size()).isPresent()
              && objectOf(type, receiver, at) instanceof AbstractValue.Reference object
          ? interpreter.dispatch().call(object, call, at)
          : withoutBody(receiver, type, call, at);
    } else if (running.size() > MOST_GUESSED_AGAIN
        && interpreter.choices().isGuessingAmong(running)) {
      interpreter.notFollowed(
          UnfollowedCall.Reason.PAST_A_LIMIT, receiver.type(), Optional.of(receiver), call, at);
      call.arguments().forEach(argument -> Escapes.escape(argument, at.state()));
      return AbstractValue.derivedFrom(Sources.ofAll(call.arguments(), at.state()));
    }
    Candidates candidates = new Candidates(interpreter, receiver, running, call, at.state());
    List<Target> targets = new ArrayList<>();
    for (TypeSymbol each : running) {
      if (candidates.includes(each)) {
        targets.add(
            Target.of(
                each,
                candidates.reasonFor(each),
                path -> onCandidate(each, receiver, inherited, call, path)));
      }
    }
    if (interpreter.callTargets().mayBeLambda(type, running)) {
      targets.add(
          Target.of(
              type,
              Candidates.reasonOf(receiver),
              path -> withoutBody(receiver, type, call, path)));
    }
    return targets.size() == 1
        ? targets.get(0).run().apply(at)
        : interpreter.choices().runEach(call.site(), targets, at);
  }

  private AbstractValue onConstants(
      AbstractValue.Opaque receiver,
      TypeSymbol type,
      List<String> constants,
      EvaluatedCall call,
      ExecutionContext at) {
    List<Target> targets = new ArrayList<>();
    for (String name : constants) {
      Function<ExecutionContext, AbstractValue> run =
          path ->
              interpreter
                  .dispatch()
                  .call(interpreter.enumConstants().constant(type, name, path), call, path);
      String shown = type.displayName() + "." + name;
      targets.add(new Target(name, shown, Optional.empty(), Candidates.reasonOf(receiver), run));
    }
    return interpreter.choices().runEach(call.site(), targets, at).withSources(receiver.sources());
  }

  /** Outside watched code, only those of many implementations run that lead to a client. */
  private List<TypeSymbol> implementations(
      AbstractValue.Opaque receiver, TypeSymbol type, EvaluatedCall call, ExecutionContext at) {
    boolean watched = interpreter.relevance().isWatched(at);
    List<TypeSymbol> running =
        interpreter
            .callTargets()
            .runningTypes(type, call, watched ? Integer.MAX_VALUE : FEW + 1, at.state());
    if (!watched && running.size() > FEW) {
      running =
          interpreter.relevance().implementationsWithClients(type, call.name()).stream()
              .filter(each -> interpreter.callTargets().runs(each, call, at.state()))
              .toList();
    }
    JavaType declared = receiver.type().orElseThrow();
    List<TypeSymbol> fitting =
        running.stream()
            .filter(each -> TypeArguments.fit(each, declared))
            .filter(each -> !excludesEntryPoint(each, at))
            .toList();
    List<TypeSymbol> possible = fitting.isEmpty() ? running : fitting;
    return watched || (possible.size() > 1 && !at.frame().isStartup())
        ? new SwitchedOffBeans(interpreter).without(type, possible, call, at)
        : possible;
  }

  /** Two beans under opposite conditions never exist together, so neither calls the other. */
  private boolean excludesEntryPoint(TypeSymbol bean, ExecutionContext at) {
    return at.frame().entered().stream()
        .limit(1)
        .anyMatch(entry -> interpreter.framework().areAlternatives(bean, entry.owner()));
  }

  private AbstractValue objectOf(
      TypeSymbol type, AbstractValue.Opaque receiver, ExecutionContext at) {
    boolean data =
        !interpreter.framework().manages(type)
            && (!receiver.sources().isEmpty()
                || !(isService(type) || interpreter.framework().fills(type)));
    return data
        ? new AbstractValue.Opaque(Optional.of(JavaType.of(type)), receiver.sources())
        : standInFor(type, at);
  }

  /**
   * An object that no container manages was made by other code, which may have used it since. So
   * the constructor that runs here proves nothing about its transaction.
   */
  private AbstractValue standInFor(TypeSymbol type, ExecutionContext at) {
    State state = at.state();
    // A template method that calls a step of its subclass has had the object all along.
    if (type.lineage().contains(at.frame().type())
        || interpreter.framework().manages(type)
        || state.singleton(type.qualifiedName()).isPresent()) {
      return interpreter.symbolicInputs().singleton(type, state);
    }
    State before = state.fork();
    AbstractValue object = interpreter.symbolicInputs().singleton(type, state);
    Sources.reachable(object, state).stream()
        .filter(id -> before.object(id).isEmpty())
        .forEach(id -> state.changeStatuses(id, Typestate::afterOtherMethods));
    return object;
  }

  /** Records and enums are values; a class that only has data would be built for nothing. */
  private static boolean isService(TypeSymbol type) {
    return type.declaration().kind() == TypeDeclaration.Kind.CLASS
        && type.declaration().annotations().stream()
            .noneMatch(annotation -> OF_DATA.contains(annotation.simpleName()));
  }

  private AbstractValue onCandidate(
      TypeSymbol type,
      AbstractValue.Opaque receiver,
      UnfinishedFields inherited,
      EvaluatedCall call,
      ExecutionContext at) {
    AbstractValue object = objectOf(type, receiver, at);
    return interpreter
        .callTargets()
        .choose(type, call, at.state())
        // Entering a method without a body would dispatch to this candidate again, without end.
        .filter(method -> method.declaration().body().isPresent())
        .map(method ->
            inherited.lendTo(
                object,
                at.state(),
                () ->
                    interpreter
                        .dispatch()
                        .enter(type, object, call, at)
                        .orElseGet(AbstractValue::opaque)))
        .orElseGet(AbstractValue::opaque);
  }

  /**
   * Makes the call of an abstract method of {@code owner} on {@code self}. The object of an
   * abstract class stands for that of each subclass, and any other stays selected as it was.
   */
  AbstractValue onHeirs(
      TypeSymbol owner, AbstractValue self, EvaluatedCall call, ExecutionContext at) {
    Selection selection = Selection.EACH;
    if (self instanceof AbstractValue.Opaque) {
      selection = self.sources().isEmpty() ? self.selection() : Selection.BY_RECORD;
    }
    AbstractValue.Opaque heir =
        new AbstractValue.Opaque(
            Optional.of(JavaType.of(owner)),
            Set.of(),
            Optional.empty(),
            Optional.empty(),
            selection);
    return onOpaque(heir, owner, UnfinishedFields.of(self, at.state()), call, at);
  }

  private AbstractValue withoutBody(
      AbstractValue.Opaque receiver, TypeSymbol type, EvaluatedCall call, ExecutionContext at) {
    LibraryCalls libraries = interpreter.libraryCalls();
    Optional<AbstractValue> known =
        libraries.ask(Optional.of(JavaType.of(type)), Optional.of(receiver), call, at);
    if (known.isPresent()) {
      return known.get();
    }
    AbstractValue result =
        libraries
            .askSuperTypes(type, receiver, call, at)
            .orElseGet(() ->
                libraries.unknownResult(
                    Optional.of(JavaType.of(type)), Optional.of(receiver), call, at));
    return interpreter
        .callTargets()
        .choose(type, call, at.state())
        .map(method ->
            interpreter.symbolicInputs().materialise(result, method.returnType(), at.state()))
        .orElse(result);
  }
}
