package dev.eoslint.analyzer.engine.interpreter;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.entry.Subclasses;
import dev.eoslint.analyzer.engine.entry.Worklist;
import dev.eoslint.analyzer.engine.exception.Exits;
import dev.eoslint.analyzer.engine.state.LibraryParts;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.engine.typestate.Typestate;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.source.Notice;
import dev.eoslint.analyzer.source.Progress;
import dev.eoslint.analyzer.source.RunCancelled;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Runs each entry point with a fresh state and budget, and contains crashes of the interpreter. It
 * keeps track of the methods that have been entered, which need no run of their own, and of the
 * entry points that ran out of budget.
 */
final class EntryPointRunner {

  private final Interpreter interpreter;
  private final Progress progress;
  private final Set<MethodSymbol> entered = new LinkedHashSet<>();
  private final List<MethodSymbol> newlyEntered = new ArrayList<>();
  private final List<MethodSymbol> exhausted = new ArrayList<>();
  private final List<Notice> faults = new ArrayList<>();

  EntryPointRunner(Interpreter interpreter, Progress progress) {
    this.interpreter = interpreter;
    this.progress = progress;
  }

  void run(TypeSymbol bean, MethodSymbol method, List<Frame.EnclosingScope> scopes) {
    runGuarded(
        method, () -> follow(bean, scopes.isEmpty() ? method : throughProxy(method), scopes));
  }

  /** A container calls its listener through the bean's proxy, so aspects run around it. */
  private MethodSymbol throughProxy(MethodSymbol listener) {
    Frame container = Frame.root(listener.owner(), Optional.empty(), AbstractValue.opaque());
    return interpreter
        .framework()
        .proxyOf(listener, listener.declaration().nameSite(), container)
        .orElse(listener);
  }

  void runRemaining(List<MethodSymbol> methods, Runnable beforeEach) {
    Worklist worklist =
        new Worklist(
            methods.stream()
                .filter(method ->
                    !entered.contains(method) || interpreter.framework().runsPerHeir(method))
                .toList());
    for (Optional<MethodSymbol> next = worklist.next(); next.isPresent(); next = worklist.next()) {
      MethodSymbol method = next.get();
      newlyEntered.clear();
      List<TypeSymbol> heirs = interpreter.framework().heirsOf(method.owner());
      for (TypeSymbol type : heirs.isEmpty() ? receiversOf(method) : heirs) {
        beforeEach.run();
        if (method.declaration().isConstructor()) {
          runConstruction(type, method);
        } else {
          run(type, method, List.of());
        }
      }
      worklist.remove(method);
      newlyEntered.stream()
          .filter(callee -> !interpreter.framework().runsPerHeir(callee))
          .forEach(worklist::remove);
    }
  }

  private static List<TypeSymbol> receiversOf(MethodSymbol method) {
    return method.declaration().isStatic()
        ? List.of(method.owner())
        : Subclasses.orItself(method.owner());
  }

  void runGuarded(MethodSymbol place, Runnable execution) {
    start();
    int earlierFaults = faults.size();
    guarded(place.declaration().nameSite(), place.displayName(), execution);
    noteExhaustion(place);
    if (interpreter.budget().isSpent() || faults.size() > earlierFaults) {
      interpreter.semantics().givenUp(place);
    } else {
      interpreter.repeatedCalls().endExecution();
    }
  }

  /** Code that the engine fails on leaves the rest of the application to be analysed. */
  private void guarded(Site site, String name, Runnable execution) {
    progress.checkCancelled();
    Progress.Activity activity = progress.begin(name, site);
    try {
      execution.run();
    } catch (RunCancelled cancelled) {
      throw cancelled;
    } catch (RuntimeException | StackOverflowError fault) {
      faults.add(
          Notice.ofFault(
              site,
              "The code that '%s' leads to was not followed to its end".formatted(name),
              fault));
    } finally {
      activity.end();
    }
  }

  private void follow(TypeSymbol bean, MethodSymbol method, List<Frame.EnclosingScope> scopes) {
    boolean known = entered.contains(method);
    State state = new State();
    AbstractValue self =
        method.declaration().isStatic()
            ? new AbstractValue.Null()
            : interpreter.symbolicInputs().singleton(bean, state);
    state.changeAllStatuses(Typestate::afterOtherMethods);
    boolean ranInConstruction = !known && entered.contains(method);
    if (method.declaration().isConstructor() || ranInConstruction) {
      return;
    }
    Frame frame = MethodRuns.locked(method, Frame.root(method.owner(), Optional.of(method), self));
    for (Frame.EnclosingScope scope : scopes) {
      frame = frame.inScope(scope);
    }
    interpreter.framework().enters(method, frame);
    Optional<Frame.EnclosingScope> around = interpreter.framework().around(method, frame);
    if (around.isPresent()) {
      frame = frame.inScope(around.get());
    }
    Exits exits = Exits.uncaught();
    ExecutionContext body = new ExecutionContext(state, frame, exits);
    List<AbstractValue> parameters = interpreter.symbolicInputs().parameters(method, state, frame);
    AbstractValue result =
        LibraryParts.orWhole(
            interpreter
                .recorder()
                .method(
                    method,
                    frame,
                    frame,
                    () -> interpreter.methodRuns().runBody(method, parameters, body)),
            state);
    if (scopes.isEmpty()) {
      interpreter.onEscape(result, body);
    } else {
      interpreter.semantics().answered(result, state, body.frame(), interpreter.toLibraries(body));
    }
    result.references().forEach(id -> state.changeStatuses(id, Typestate::afterUnseenUse));
    new ExecutionEndNotifier(interpreter).ended(state, exits, frame);
  }

  /** Constructs {@code type} as a container or an unseen caller would. */
  private void runConstruction(TypeSymbol type, MethodSymbol constructor) {
    start();

    guarded(
        type.declaration().nameSite(),
        type.displayName(),
        () -> interpreter.symbolicInputs().singleton(type, new State()));
    noteExhaustion(constructor);
  }

  /** Reads a static field as unseen code would, which may then do anything with its value. */
  void readFromOutside(TypeSymbol.FieldSymbol field) {
    start();
    guarded(
        field.declaration().site(),
        field.owner().displayName() + "." + field.declaration().name(),
        () -> {
          Frame frame = Frame.root(field.owner(), Optional.empty(), new AbstractValue.Null());
          ExecutionContext at = new ExecutionContext(new State(), frame, Exits.uncaught());
          AbstractValue value = interpreter.staticFields().read(field, at);
          interpreter.onEscape(value, at);
        });
  }

  void start() {
    interpreter.budget().refill();
    interpreter.summaries().startExecution();
    interpreter.relevance().startExecution();
    interpreter.repeatedCalls().startExecution();
  }

  private void noteExhaustion(MethodSymbol entryPoint) {
    if (interpreter.budget().isSpent()) {
      exhausted.add(entryPoint);
    }
  }

  void markEntered(MethodSymbol method) {
    if (entered.add(method)) {
      newlyEntered.add(method);
    }
  }

  /**
   * Forgets all but the first methods that were entered, so that the others can be entry points.
   */
  void keepEntered(int count) {
    entered.stream().skip(count).toList().forEach(entered::remove);
  }

  Set<MethodSymbol> entered() {
    return Collections.unmodifiableSet(entered);
  }

  List<MethodSymbol> exhausted() {
    return List.copyOf(exhausted);
  }

  List<Notice> faults() {
    return List.copyOf(faults);
  }
}
