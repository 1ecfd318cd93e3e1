package dev.eoslint.analyzer.engine.domain;

import dev.eoslint.analyzer.model.CallStep;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.TargetChoice;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The immutable stack frame of the interpreter: the current method and its {@code this}, the call
 * stack, and the loops, conditions and scopes (such as a transaction or a lock) around the current
 * code. The values of variables are in the {@code State} instead.
 *
 * @param type the type whose code runs
 * @param method the method that runs, absent in initialisers
 * @param self {@code this}
 * @param path the call sites that lead here from the entry point, outermost first
 * @param entered the methods on the call stack, outermost first
 * @param loops the loops that run, outermost first, those of callers included
 * @param conditions the conditions, not known to hold, that this code depends on, outermost first
 * @param conditionsAroundLoop how many of them decide on the innermost loop
 * @param scopes the scopes that a framework or library holds open around this code, outermost first
 * @param handled qualified names of the exceptions that handlers around this code catch
 * @param detachments how often execution moved to another thread or a later time since the entry
 *     point
 * @param repeatedElsewhere whether a loop started this code on another thread, so that several
 *     executions of it can run at once
 */
public record Frame(
    TypeSymbol type,
    Optional<MethodSymbol> method,
    AbstractValue self,
    List<CallStep> path,
    List<MethodSymbol> entered,
    List<Site> loops,
    List<Site> conditions,
    int conditionsAroundLoop,
    List<EnclosingScope> scopes,
    Set<String> handled,
    int detachments,
    boolean repeatedElsewhere) {

  /** Copies the lists. */
  public Frame {
    path = CallPath.of(path);
    entered = List.copyOf(entered);
    loops = List.copyOf(loops);
    conditions = List.copyOf(conditions);
    scopes = List.copyOf(scopes);
    handled = Set.copyOf(handled);
  }

  /** A scope that a framework holds open around code. Each dialect defines its own. */
  public interface EnclosingScope {}

  /**
   * A scope whose code is watched: interpreted in full and never pruned, however far it is from a
   * client.
   */
  public interface WatchedScope extends EnclosingScope {}

  /** Two scopes that open at once, one inside the other. */
  public record Nested(EnclosingScope outer, EnclosingScope inner) implements EnclosingScope {}

  /** Returns the frame in which a root runs. */
  public static Frame root(TypeSymbol type, Optional<MethodSymbol> method, AbstractValue self) {
    return new Frame(
        type,
        method,
        self,
        List.of(),
        method.map(List::of).orElseGet(List::of),
        List.of(),
        List.of(),
        0,
        List.of(),
        Set.of(),
        0,
        false);
  }

  /** Returns the frame of {@code callee} when this frame calls it. */
  public Frame calling(MethodSymbol callee, AbstractValue calleeSelf, Site call) {
    return calling(callee, calleeSelf, call, TargetChoice.ONLY);
  }

  /** Returns the same for a callee that may be one of several targets of the call. */
  public Frame calling(
      MethodSymbol callee, AbstractValue calleeSelf, Site call, TargetChoice choice) {
    List<CallStep> calls = CallPath.of(path).then(callee.calledAt(call, choice));
    return at(callee.owner(), Optional.of(callee), calleeSelf, calls, append(entered, callee));
  }

  /** Returns this frame as it is reached over {@code step}, which enters no method. */
  public Frame via(CallStep step) {
    return at(type, method, self, CallPath.of(path).then(step), entered);
  }

  /** Returns the frame of code written in {@code in}, run from here. */
  public Frame within(TypeSymbol in, AbstractValue innerSelf) {
    return at(in, method, innerSelf, path, entered);
  }

  /** Returns a frame for other code in the same loops, conditions and scopes. */
  private Frame at(
      TypeSymbol in,
      Optional<MethodSymbol> code,
      AbstractValue receiver,
      List<CallStep> calls,
      List<MethodSymbol> stack) {
    return new Frame(
        in,
        code,
        receiver,
        calls,
        stack,
        loops,
        conditions,
        conditionsAroundLoop,
        scopes,
        handled,
        detachments,
        repeatedElsewhere);
  }

  /** A scope in which a lock is held. */
  public record Lock(Site site) implements EnclosingScope {}

  /**
   * One round of a loop over the elements of a collection.
   *
   * @param loop the loop
   * @param element the type of the elements, if it is known
   * @param sources the ids of the objects whose data flows into the collection
   * @param conditions how many conditions decide on the loop
   */
  public record Iteration(
      Site loop, Optional<JavaType> element, Set<Integer> sources, int conditions)
      implements EnclosingScope {
    public Iteration {
      sources = Set.copyOf(sources);
    }

    /** Returns the rounds among {@code scopes}. */
    public static List<Iteration> among(List<EnclosingScope> scopes) {
      return scopes.stream()
          .filter(Iteration.class::isInstance)
          .map(Iteration.class::cast)
          .toList();
    }
  }

  /** The handler of an exception. */
  public record ExceptionHandler(Site site) implements EnclosingScope {}

  /** Code that a library runs or does not run, such as the function for a missing key. */
  public record PerhapsRun() implements EnclosingScope {}

  /**
   * The construction of an object that lives as long as the program. It runs once, even if the
   * interpreter first needs the object in code that runs many times.
   */
  public record Startup() implements EnclosingScope {}

  /** A thread or callback that start-up code has started. */
  public record Background() implements EnclosingScope {}

  /** Returns the frame in which a container makes {@code self}, whatever code first needs it. */
  public static Frame startup(TypeSymbol type, AbstractValue self) {
    return root(type, Optional.empty(), self).inScope(new Startup());
  }

  /** Returns whether this code runs once, before the code that it is met in. */
  public boolean isStartup() {
    return isIn(Startup.class);
  }

  /** Returns whether a library decides on whether this code runs. */
  public boolean isPerhapsRun() {
    return isIn(PerhapsRun.class);
  }

  /** Returns whether this code runs after an exception was caught. */
  public boolean handlesException() {
    return isIn(ExceptionHandler.class);
  }

  /** Returns whether the code runs in a {@link WatchedScope}. */
  public boolean isWatched() {
    return isIn(WatchedScope.class);
  }

  /** Returns whether a scope of this form stands around the code. */
  public boolean isIn(Class<? extends EnclosingScope> form) {
    for (EnclosingScope scope : scopes) {
      if (form.isInstance(scope)) {
        return true;
      }
    }
    return false;
  }

  /** Returns the scopes of this form around the code, outermost first. */
  public <T extends EnclosingScope> Stream<T> scopes(Class<T> form) {
    return scopes.stream().filter(form::isInstance).map(form::cast);
  }

  public <T extends EnclosingScope> Optional<T> innermost(Class<T> form) {
    return scopes(form).reduce((outer, inner) -> inner);
  }

  /** Returns the scopes that do not come from a statement, such as listeners and transactions. */
  public List<EnclosingScope> frameworkScopes() {
    return scopes.stream()
        .filter(scope ->
            !(scope instanceof Lock
                || scope instanceof Iteration
                || scope instanceof Repetition
                || scope instanceof ExceptionHandler
                || scope instanceof PerhapsRun
                || scope instanceof Awaited))
        .toList();
  }

  /** Returns the loops over collections that run here, outermost first. */
  public List<Iteration> iterations() {
    return Iteration.among(scopes);
  }

  /** The body of a loop other than a for-each loop, such as a retry loop. */
  public record Repetition(Site loop) implements EnclosingScope {}

  /** Returns the loops around this code that go over no elements, outermost first. */
  public List<Site> repetitions() {
    return scopes(Repetition.class).map(Repetition::loop).toList();
  }

  /** Returns the code that holds locks here. */
  public List<Lock> locks() {
    return scopes(Lock.class).toList();
  }

  /** Returns this frame where {@code condition} decides whether the code runs. */
  public Frame under(Site condition) {
    return changed(
        loops,
        append(conditions, condition),
        conditionsAroundLoop,
        scopes,
        handled,
        detachments,
        repeatedElsewhere);
  }

  /** Returns whether a condition inside of the innermost loop decides whether this code runs. */
  public boolean isConditionalInLoop() {
    return conditions.size() > conditionsAroundLoop;
  }

  /** Returns this frame inside {@code loop}. */
  public Frame inLoop(Site loop) {
    return changed(
        append(loops, loop),
        conditions,
        conditions.size(),
        scopes,
        handled,
        detachments,
        repeatedElsewhere);
  }

  /** Returns this frame as if no loop ran. */
  public Frame outOfLoops() {
    return changed(List.of(), conditions, 0, scopes, handled, detachments, false);
  }

  /** Returns this frame on several threads at once, which {@code site} starts and waits for. */
  public Frame inParallel(Site site) {
    return changed(
        append(loops, site), conditions, conditions.size(), scopes, handled, detachments + 1, true);
  }

  /** Returns this frame inside {@code scope}. */
  public Frame inScope(EnclosingScope scope) {
    if (scope instanceof Nested nested) {
      return inScope(nested.outer()).inScope(nested.inner());
    }
    return changed(
        loops,
        conditions,
        conditionsAroundLoop,
        append(scopes, scope),
        handled,
        detachments,
        repeatedElsewhere);
  }

  /** Returns this frame inside a {@code try} that catches {@code exceptions}. */
  public Frame handling(Set<String> exceptions) {
    Set<String> all = new TreeSet<>(handled);
    all.addAll(exceptions);
    return changed(
        loops, conditions, conditionsAroundLoop, scopes, all, detachments, repeatedElsewhere);
  }

  /** Returns this frame on another thread or at a later time: outside of all scopes. */
  public Frame elsewhere() {
    int awaited =
        scopes.stream()
            .mapToInt(scope -> scope instanceof Awaited wait ? wait.loops() : 0)
            .max()
            .orElse(0);
    List<Site> concurrent = loops.stream().skip(awaited).toList();
    return changed(
        concurrent,
        conditions,
        concurrent.isEmpty() ? 0 : conditionsAroundLoop,
        isStartup() || isIn(Background.class) ? List.of(new Background()) : List.of(),
        Set.of(),
        detachments + 1,
        !concurrent.isEmpty());
  }

  /** A scope around all processing of a Kafka record, on whichever thread. */
  public interface Processing extends WatchedScope {}

  /**
   * A function that an unknown library runs.
   *
   * @param detachments those of the code that has given it to the library
   */
  private record Callback(int detachments) implements EnclosingScope {}

  /** Returns this frame in a function that a library may run here or elsewhere. */
  public Frame calledBack() {
    return elsewhere()
        .inScope(new Callback(ownDetachments()))
        .inScopesOf(onWaitingThread(), Processing.class);
  }

  /** Returns this frame inside the scopes of one form that {@code other} is in. */
  public Frame inScopesOf(Frame other, Class<? extends EnclosingScope> form) {
    Frame frame = this;
    for (EnclosingScope scope : other.scopes(form).toList()) {
      frame = frame.inScope(scope);
    }
    return frame;
  }

  /** Returns {@link #detachments} without those that may not have happened. */
  public int ownDetachments() {
    return scopes(Callback.class).map(Callback::detachments).findFirst().orElse(detachments);
  }

  /** A task that its starter waits for, with the context of that starter. */
  private record Joined(List<EnclosingScope> scopes, List<Site> loops, int detachments)
      implements EnclosingScope {}

  /** Returns this frame in a task that {@code starter} waits for. */
  public Frame joinedBy(Frame starter) {
    Frame waiting = starter.onWaitingThread();
    return inScope(new Joined(waiting.frameworkScopes(), waiting.loops, waiting.detachments));
  }

  /**
   * Returns this frame as if the code that waits for its task, if any does, ran the task itself.
   */
  public Frame onWaitingThread() {
    return innermost(Joined.class)
        .map(joined ->
            changed(
                joined.loops(),
                conditions,
                conditionsAroundLoop,
                Stream.concat(
                        joined.scopes().stream(),
                        scopes.stream().filter(scope -> !(scope instanceof Joined)))
                    .toList(),
                handled,
                joined.detachments(),
                repeatedElsewhere))
        .orElse(this);
  }

  private record Awaited(int loops) implements EnclosingScope {}

  /** Returns this frame where a task is awaited at once, so the current loops never run two. */
  public Frame awaited() {
    return inScope(new Awaited(loops.size()));
  }

  private Frame changed(
      List<Site> newLoops,
      List<Site> newConditions,
      int newConditionsAroundLoop,
      List<EnclosingScope> newScopes,
      Set<String> newHandled,
      int newDetachments,
      boolean newRepeatedElsewhere) {
    return new Frame(
        type,
        method,
        self,
        path,
        entered,
        newLoops,
        newConditions,
        newConditionsAroundLoop,
        newScopes,
        newHandled,
        newDetachments,
        newRepeatedElsewhere);
  }

  private static <T> List<T> append(List<T> list, T element) {
    List<T> extended = new ArrayList<>(list);
    extended.add(element);
    return extended;
  }
}
