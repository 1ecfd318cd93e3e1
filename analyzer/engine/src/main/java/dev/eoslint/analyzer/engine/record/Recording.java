package dev.eoslint.analyzer.engine.record;

import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.model.CallStep;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The log of one execution of an entry point by the interpreter: for each source location and
 * calling context, where a call led, how a condition came out and which constant a field had. A
 * {@link Recorder} writes it, and the model checker's program is built from it.
 */
public final class Recording {
  /**
   * A piece of code that was started: a method, a lambda or a method reference.
   *
   * @param site the name of the method, or the whole closure
   * @param name that of the method that runs or is referred to; empty for a lambda
   * @param frame the one that it ran in
   * @param captured the local variables that a closure sees
   */
  public record Root(
      Site site,
      String name,
      int parameters,
      Frame frame,
      Optional<MethodSymbol> method,
      Optional<Expression> closure,
      Set<String> captured) {
    /** Frames are too large to compare, and the rounds of a loop differ in nothing that matters. */
    boolean repeats(Root other) {
      return site.equals(other.site)
          && name.equals(other.name)
          && frame.path().equals(other.frame.path());
    }
  }

  final SiteTable<Visit> calls = new SiteTable<>();
  final SiteTable<Read> reads = new SiteTable<>();
  final SiteTable<Root> closures = new SiteTable<>();
  final SiteTable<Outcomes> conditions = new SiteTable<>();
  final SiteTable<Selector> selectors = new SiteTable<>();
  final List<Root> roots = new ArrayList<>();
  final Map<Site, MethodSymbol> constructors = new HashMap<>();
  final List<Scoped> scoped = new ArrayList<>();

  /** The paths of methods that call themselves. Only their first level was seen. */
  final Set<List<CallStep>> recursive = new HashSet<>();

  /** The innermost call, unless code runs inside of it. */
  @Nullable Visit call;

  /** The code at the bottom of the current thread. */
  @Nullable Root thread;

  /** How many calls and runs are open. */
  int depth;

  record Scoped(Root code, List<Frame.EnclosingScope> added) {}

  static final class Outcomes {
    boolean held;
    boolean failed;
  }

  /** Returns the code at the bottom of the thread on which a call was visited. */
  public Optional<Root> threadOf(Site call, List<CallStep> path) {
    return calls.closest(call, path).flatMap(Visit::thread);
  }

  /** Returns the run of the method that {@code path} ends in, if a call has entered it. */
  public Optional<Root> methodAt(List<CallStep> path) {
    if (path.isEmpty()) {
      return Optional.empty();
    }
    return calls
        .closest(path.get(path.size() - 1).site(), path.subList(0, path.size() - 1))
        .stream()
        .flatMap(call -> call.entered().stream())
        .filter(method -> method.frame().path().equals(path))
        .findFirst();
  }

  /** Returns the code that ran while no call was in progress, in order. */
  public List<Root> roots() {
    return List.copyOf(roots);
  }

  /** Returns the code that a library ran directly with {@code scope} newly added to the frame. */
  public List<Root> ranIn(Frame.EnclosingScope scope) {
    return scoped.stream().filter(run -> run.added().contains(scope)).map(Scoped::code).toList();
  }

  /** Returns whether a call is the innermost one being evaluated right now. */
  public boolean isInProgress(Site call) {
    return this.call != null && this.call.site().equals(call);
  }

  /** Returns the visit of a call under the path that is closest to {@code path}. */
  public Optional<Visit> visit(Site call, String name, List<CallStep> path) {
    return calls.closest(call, name, path);
  }

  /**
   * Returns the overload that a creation, {@code this(...)} or {@code super(...)} was taken to
   * mean.
   */
  public Optional<MethodSymbol> constructorAt(Site call) {
    return Optional.ofNullable(constructors.get(call));
  }

  /** Returns whether a closure has run in any calling context. */
  public boolean hasRun(Site closure) {
    return !closures.all(closure, "").isEmpty();
  }

  /** Returns the run of a closure that is closest to {@code path}. */
  public Optional<Root> runOf(Site closure, List<CallStep> path) {
    return closures.closest(closure, "", path);
  }

  /** Returns what a name meant. A constant of another context says nothing of this one. */
  public Optional<Read> read(Site site, String name, List<CallStep> path) {
    return reads
        .exact(site, name, path)
        .or(() -> reads.closest(site, name, path).map(Read::withoutConstant));
  }

  /** Returns the outcome of a condition if it only had one. */
  public Optional<Boolean> decided(Site condition, List<CallStep> path) {
    return conditions
        .exact(condition, "", path)
        .filter(seen -> seen.held != seen.failed && !isInRecursion(path))
        .map(seen -> seen.held);
  }

  private boolean isInRecursion(List<CallStep> path) {
    return recursive.stream()
        .anyMatch(
            start -> start.size() <= path.size() && start.equals(path.subList(0, start.size())));
  }

  /** Returns the visits of a call in all its calling contexts. */
  public List<Visit> visits(Site call, String name) {
    return calls.all(call, name);
  }
}
