package dev.eoslint.analyzer.engine.query;

import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.ir.Annotation;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Statement;
import dev.eoslint.analyzer.ir.TreeWalk;
import dev.eoslint.analyzer.knowledge.library.ApiTables;
import dev.eoslint.analyzer.knowledge.library.LibraryMethod;
import dev.eoslint.analyzer.knowledge.names.Guess;
import dev.eoslint.analyzer.model.CallStep;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Proves, from syntax, that several threads can execute a call site at the same time, such as a
 * {@code beginTransaction()} on a shared producer. Not seeing a lock proves nothing, so the code
 * must have no means at all to make the threads take turns: no flag, permit, token or wait.
 */
public final class ThreadOverlap {
  private static final Set<String> POOLS = ApiTables.names("pool-factories");
  private static final Set<String> SUBMITTING =
      Set.of("submit", "execute", "invokeAll", "scheduleAtFixedRate", "scheduleWithFixedDelay");

  /** The calls that start or collect a task, and never wait for one. */
  private static final Set<String> STARTING =
      Set.of("start", "setName", "setDaemon", "add", "size", "ofVirtual", "ofPlatform", "name");

  private ThreadOverlap() {}

  /** Returns whether the tasks that the outermost loop of {@code frame} starts meet at a place. */
  public static boolean ofTasks(Site place, Frame frame) {
    Site starter = frame.loops().get(0);
    Optional<MethodSymbol> method =
        Syntax.methodAround(starter, frame).filter(it -> startsAllAtOnce(starter, it, frame));
    if (method.isEmpty()) {
      return false;
    }
    // What stands around the start of the tasks, or around a call that leads there, is no task.
    List<Site> starts =
        Stream.concat(
                Stream.of(starter),
                frame.path().stream().filter(method.get()::isCalleeOf).map(CallStep::site))
            .toList();
    List<CallStack.Enclosing> task =
        CallStack.around(place, frame).stream()
            .takeWhile(level -> starts.stream().noneMatch(level.statement().site()::contains))
            .toList();
    return isUnguarded(task) && !new TaskReceivers(starter, method.get(), frame).mayDiffer(task);
  }

  /** Returns whether the threads that a framework calls the entry point on meet at a place. */
  public static boolean ofHandlers(Site place, Frame frame) {
    return isUnguarded(CallStack.around(place, frame));
  }

  /** A {@code while} loop waits for something, perhaps for the last task. */
  private static boolean startsAllAtOnce(Site starter, MethodSymbol method, Frame frame) {
    Optional<Statement.Loop> loop =
        method.find(Statement.Loop.class).filter(each -> each.site().equals(starter)).findFirst();
    if (loop.isPresent()) {
      return Set.of(Statement.LoopKind.FOR, Statement.LoopKind.FOR_EACH).contains(loop.get().kind())
          && onlyStarts(loop.get().body(), method.owner(), frame);
    }
    return method
        .find(Expression.Call.class)
        .filter(call -> call.site().equals(starter))
        .anyMatch(call -> isParallel(call) || startsEach(call, method.owner(), frame));
  }

  private static boolean isParallel(Expression stream) {
    return stream instanceof Expression.Call call
        && (call.name().startsWith("parallel")
            || call.scope().filter(ThreadOverlap::isParallel).isPresent());
  }

  private static boolean startsEach(Expression.Call call, TypeSymbol in, Frame frame) {
    if (!call.name().equals("forEach") || call.arguments().isEmpty()) {
      return submits(call.name(), call.scope(), in, frame);
    }
    Expression action = call.arguments().get(0);
    return action instanceof Expression.Lambda lambda
        ? onlyStarts(lambda.body(), in, frame)
        : action instanceof Expression.MethodReference reference
            && submits(reference.name(), Optional.of(reference.scope()), in, frame);
  }

  private static boolean onlyStarts(Statement round, TypeSymbol in, Frame frame) {
    OwnHelpers.Inlined inlined = OwnHelpers.inline(round, in);
    return inlined.statements().stream().noneMatch(Statement.If.class::isInstance)
        && inlined.calls().stream().allMatch(call -> neverWaits(call, in, frame));
  }

  private static boolean neverWaits(Expression.Call call, TypeSymbol in, Frame frame) {
    return (STARTING.contains(call.name()) && call.scope().isPresent())
        || Reporting.isReport(call.name())
        || isGetter(call)
        || (LibraryMethod.STARTS_TASK.has(call.name())
            && call.arguments().stream().skip(1).allMatch(executor -> isPool(executor, in, frame)))
        || submits(call.name(), call.scope(), in, frame);
  }

  /**
   * Returns whether a call only reads. The {@code get} of a future waits, with no argument or two.
   */
  private static boolean isGetter(Expression.Call call) {
    return call.name().equals("get")
        ? call.arguments().size() == 1
        : call.name().startsWith("get") && call.arguments().isEmpty();
  }

  private static boolean submits(
      String method, Optional<Expression> executor, TypeSymbol in, Frame frame) {
    return SUBMITTING.contains(method) && executor.filter(it -> isPool(it, in, frame)).isPresent();
  }

  /** An executor that comes from elsewhere may have one thread. */
  private static boolean isPool(Expression executor, TypeSymbol in, Frame frame) {
    return Indirections.originOf(executor, in, frame) instanceof Expression.Call factory
        && POOLS.contains(factory.name());
  }

  /** A guard is shared state that the code takes before a place and gives back after it. */
  private static boolean isUnguarded(List<CallStack.Enclosing> levels) {
    Set<String> before = new HashSet<>();
    Set<String> after = new HashSet<>();
    for (CallStack.Enclosing level : levels) {
      if (mayLock(level)) {
        return false;
      }
      // A monitor is held only for its block, which the frame tells.
      List<Site> monitors =
          TreeWalk.find(Statement.Synchronized.class, level.statement())
              .map(block -> block.lock().site())
              .toList();
      TreeWalk.find(Expression.class, level.statement())
          .filter(code -> !level.call().contains(code.site()))
          .filter(code -> monitors.stream().noneMatch(monitor -> monitor.contains(code.site())))
          .forEach(code ->
              (code.site().compareTo(level.call()) < 0 ? before : after)
                  .addAll(SharedState.usedBy(code, level.method().owner())));
    }
    return Collections.disjoint(before, after);
  }

  /** Only its name tells a library's lock. A queue is a guard only if the token is put back. */
  private static boolean mayLock(CallStack.Enclosing level) {
    return level
            .method()
            .annotationsWithOwner()
            .map(Annotation::simpleName)
            .anyMatch(Guess.LOCKING_ANNOTATION::matches)
        || TreeWalk.find(Expression.Call.class, level.statement())
            .filter(call -> call.site().compareTo(level.call()) < 0 && !call.name().equals("take"))
            .anyMatch(call -> Guess.LOCKING_METHOD.matches(call.name()));
  }
}
