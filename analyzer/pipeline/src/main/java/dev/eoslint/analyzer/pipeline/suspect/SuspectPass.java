package dev.eoslint.analyzer.pipeline.suspect;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import dev.eoslint.analyzer.engine.record.Recording;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Method;
import dev.eoslint.analyzer.ir.Variable;
import dev.eoslint.analyzer.model.CallStep;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.TargetChoice;
import dev.eoslint.analyzer.pipeline.call.KnownCalls;
import dev.eoslint.analyzer.pipeline.call.Work;
import dev.eoslint.analyzer.pipeline.suspect.Operand.Trait;
import dev.eoslint.analyzer.source.Deferred;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * A light static analysis that lists the suspects of one pipeline: the places where a record could
 * be lost, such as a {@code catch} block, an unchecked send or a buffer. It walks the syntax tree,
 * and summarizes each method once for each kind of input.
 */
public final class SuspectPass {

  /** Deeper calls are walked afterward from the bottom of the stack, which cannot overflow then. */
  private static final int DEEPEST = 60;

  final KnownCalls known;
  final Statements statements = new Statements(this);
  final Expressions expressions = new Expressions(this);
  final Calls calls = new Calls(this);
  final Buffers buffers = new Buffers(this);
  final Processors processors = new Processors(this);
  final BulkWrites bulks = new BulkWrites(this);

  /**
   * The pass over the pipeline itself, which is another one if this walks the drain of a buffer.
   */
  SuspectPass pipeline = this;

  private final List<SuspectCandidate> candidates = new ArrayList<>();
  private final Map<Input, Summary> summaries = new HashMap<>();
  private final Set<Site> running = new HashSet<>();
  private final Set<Site> walked = new TreeSet<>();
  private final Deque<Runnable> postponed = new ArrayDeque<>();
  private final Map<List<Object>, SuspectPass> drains = new HashMap<>();
  private final Deferred<List<SuspectCandidate>> concluded = new Deferred<>(this::conclude);
  private final boolean consumes;
  private boolean remote;
  private boolean handling;

  /** What the summary of a method or function depends on. */
  private record Input(
      Object code,
      boolean remote,
      boolean guessed,
      boolean handling,
      List<Set<Trait>> traits,
      List<Site> functions) {}

  private Input input(Object code, Operand self, List<Operand> arguments, List<CallStep> path) {
    return new Input(
        code,
        remote,
        TargetChoice.isGuessed(path),
        handling,
        Stream.concat(Stream.of(self), arguments.stream()).map(this::traitsOf).toList(),
        arguments.stream()
            .flatMap(each -> each.functions().stream())
            .map(function -> function.code().site())
            .toList());
  }

  /** After its handler, an outcome is judged at the call, so that the callee is walked once. */
  private Set<Trait> traitsOf(Operand argument) {
    return (handling ? argument : argument.without(Trait.OUTCOME)).traits();
  }

  /**
   * Creates a pass.
   *
   * @param consumes whether the code gets records, and does not only send some
   */
  public SuspectPass(KnownCalls known, boolean consumes) {
    this.known = known;
    this.consumes = consumes;
  }

  /**
   * Walks code that a framework or a caller gives its input to.
   *
   * @param awaitsResult whether that waits for a future that the code returns
   */
  public void walk(Recording.Root root, boolean awaitsResult) {
    Operand self = Operand.of(Trait.LASTING).typed(Optional.of(JavaType.of(root.frame().type())));
    List<Operand> input = Collections.nCopies(root.parameters(), Operand.of(Trait.DATA));
    Summary summary = summarize(root, self, input, root.frame().path());
    if (!awaitsResult) {
      summary.result.unfinished().forEach(candidate -> add(candidate.reopened()));
    }
    // A listener that answers a failure with a value has still ended normally.
    summary.answers.forEach(candidate -> add(candidate.reopened()));
  }

  /** Walks the poll loop at {@code loop}, or all of {@code method} if it has none. */
  public void walk(MethodSymbol method, Optional<Site> loop, List<CallStep> path) {
    Scope scope = Scope.of(method, path);
    walked.add(loop.orElse(method.declaration().site()));
    method.declaration().body().ifPresent(body -> statements.walkLoop(body, loop, scope));
  }

  /**
   * Returns a pass that has walked {@code method}, all of whose fields may hold record data. The
   * drains of one buffer often have callers in common, which are walked once.
   */
  SuspectPass ofDrain(MethodSymbol method, SuspectCandidate filling) {
    return drains.computeIfAbsent(
        List.of(method, filling), first -> walkDrain(method, filling.path()));
  }

  private SuspectPass walkDrain(MethodSymbol method, List<CallStep> path) {
    SuspectPass pass = new SuspectPass(known, consumes);
    pass.pipeline = pipeline;
    pass.summarize(method, Operand.of(Trait.LASTING).with(Trait.DATA), List.of(), path);
    return pass;
  }

  /** Returns whether the method has been walked, or a poll loop in it. */
  boolean runs(MethodSymbol method) {
    return walked.stream().anyMatch(method.declaration().site()::contains);
  }

  /** Returns one suspect for each kind and place: an open one if any way to the place has it. */
  public List<SuspectCandidate> candidates() {
    return concluded.get();
  }

  private List<SuspectCandidate> conclude() {
    while (!postponed.isEmpty()) {
      postponed.remove().run();
    }
    bulks.finish(this);
    List<Work> ownWork = SuspectCandidate.workOf(candidates);
    processors.findPunctuators();
    buffers.findDrains(ownWork);
    Map<List<Object>, SuspectCandidate> byPlace = new LinkedHashMap<>();
    for (SuspectCandidate candidate : candidates) {
      byPlace.merge(
          List.of(candidate.kind(), candidate.site()),
          candidate,
          (first, next) -> weight(next) > weight(first) ? next : first);
    }
    return List.copyOf(byPlace.values());
  }

  /** Returns the methods and functions that have been walked. */
  public List<Site> walked() {
    return Stream.concat(walked.stream(), buffers.walked.stream()).toList();
  }

  private static int weight(SuspectCandidate candidate) {
    return (candidate.exemption().isEmpty() ? 8 : 0)
        + (TargetChoice.isGuessed(candidate.path()) ? 0 : 4)
        + (candidate.isRemote() ? 0 : 2)
        + (candidate.work().isEmpty() ? 0 : 1);
  }

  boolean consumes() {
    return consumes;
  }

  @CanIgnoreReturnValue
  SuspectCandidate add(SuspectCandidate candidate) {
    if (remote) {
      candidate.markRemote();
    }
    candidates.add(candidate);
    return candidate;
  }

  /**
   * Walks code that only runs after a failure, or that is one of several guesses at a call's
   * target.
   */
  void remotely(Runnable walk) {
    boolean before = remote;
    remote = true;
    walk.run();
    remote = before;
  }

  /** Walks a catch block, and the code that it calls. */
  void handling(Runnable walk) {
    boolean before = handling;
    handling = true;
    remotely(walk);
    handling = before;
  }

  boolean isHandling() {
    return handling;
  }

  Summary summarize(
      Recording.Root code, Operand self, List<Operand> arguments, List<CallStep> path) {
    if (code.method().isPresent()) {
      return summarize(code.method().get(), self, arguments, path);
    }
    Scope around = new Scope(code.frame().type(), self, new HashMap<>(), path, new Summary(), true);
    code.captured().forEach(name -> around.locals().put(name, Operand.from(arguments)));
    Expression closure = code.closure().orElseThrow();
    return once(
        input(closure.site(), self, arguments, path),
        () -> summarize(new Operand.Function(closure, around), arguments, path));
  }

  Summary summarize(
      MethodSymbol method, Operand self, List<Operand> arguments, List<CallStep> path) {
    Method declared = method.declaration();
    if (!path.isEmpty()) {
      known.enters(path.get(path.size() - 1).site(), method);
    }
    // The callee gets the data and the functions, while the caller answers for its own futures.
    List<Operand> given =
        arguments.stream()
            .map(each ->
                new Operand(
                    each.type(),
                    traitsOf(each),
                    each.holders(),
                    each.functions(),
                    List.of(),
                    List.of()))
            .toList();
    Scope scope =
        new Scope(
            method.owner(),
            self.without(Trait.OUTCOME),
            new HashMap<>(),
            path,
            new Summary(),
            !declared.returnType().name().equals("void"));
    return once(
        input(method, self, given, path),
        () ->
            run(
                declared.isGenerated() ? declared.nameSite() : declared.site(),
                declared.parameters(),
                given,
                scope,
                () -> declared.body().ifPresent(body -> statements.walk(body, scope))));
  }

  Summary summarize(Operand.Function function, List<Operand> arguments, List<CallStep> path) {
    // A callback that gets a failure is a handler.
    boolean handles = arguments.stream().anyMatch(each -> each.is(Operand.Trait.FAILURE));
    Scope around = handles ? function.scope().ofHandler() : function.scope();
    Scope scope =
        new Scope(
            around.type(),
            around.self(),
            new HashMap<>(around.locals()),
            path,
            new Summary(),
            true);
    List<Variable> parameters =
        function.code() instanceof Expression.Lambda lambda ? lambda.parameters() : List.of();
    return run(
        function.code().site(),
        parameters,
        arguments,
        scope,
        () -> expressions.apply(function.code(), arguments, scope));
  }

  private Summary once(Input input, Supplier<Summary> walk) {
    Summary summary = summaries.get(input);
    if (summary == null) {
      summary = walk.get();
      summaries.put(input, summary);
    }
    return summary;
  }

  private Summary run(
      Site code, List<Variable> parameters, List<Operand> arguments, Scope scope, Runnable body) {
    if (running.contains(code)) {
      scope.summary().acts.add(Summary.Act.RETRIES);
    } else if (running.size() >= DEEPEST) {
      postponed.add(() -> enter(code, parameters, arguments, scope, body));
    } else {
      enter(code, parameters, arguments, scope, body);
    }
    return scope.summary();
  }

  private void enter(
      Site code, List<Variable> parameters, List<Operand> arguments, Scope scope, Runnable body) {
    for (int index = 0; index < parameters.size(); index++) {
      scope.declare(
          parameters.get(index),
          arguments.isEmpty()
              ? Operand.UNKNOWN
              : arguments.get(Math.min(index, arguments.size() - 1)));
    }
    walked.add(code);
    running.add(code);
    body.run();
    running.remove(code);
    for (int index = 0; index < Math.min(parameters.size(), arguments.size()); index++) {
      if (scope.local(parameters.get(index).name()).is(Trait.OUTCOME)
          && !arguments.get(index).is(Trait.OUTCOME)) {
        scope.summary().marked.add(index);
      }
    }
    scope.summary().result.exempt(Exemption.RESULT_KEPT);
  }
}
