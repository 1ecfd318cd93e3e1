package dev.eoslint.analyzer.pipeline.suspect;

import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.knowledge.library.LibraryMethod;
import dev.eoslint.analyzer.knowledge.library.LibraryTypes;
import dev.eoslint.analyzer.knowledge.library.ReactiveOperator;
import dev.eoslint.analyzer.knowledge.library.ThreadApi;
import dev.eoslint.analyzer.knowledge.names.Guess;
import dev.eoslint.analyzer.knowledge.names.LibraryName;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.Suspect;
import dev.eoslint.analyzer.pipeline.call.KnownCalls.Meaning;
import dev.eoslint.analyzer.pipeline.call.KnownCalls.Role;
import dev.eoslint.analyzer.pipeline.call.Work;
import dev.eoslint.analyzer.pipeline.suspect.Operand.Trait;
import dev.eoslint.analyzer.pipeline.suspect.Summary.Act;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The part of the suspect pass that follows asynchronous work, such as a send or {@code
 * executor.submit(task)}, from the call that starts it to the wait or callback that ends it. Work
 * that nothing waits for stays a suspect, since the offset can be committed first.
 */
final class Futures {

  private final SuspectPass pass;
  private boolean inCallback;

  /** The arguments of Mutiny's latest {@code onFailure}, which apply to the operator after it. */
  private List<Operand> selection = List.of();

  Futures(SuspectPass pass) {
    this.pass = pass;
  }

  static boolean isWait(String method) {
    return LibraryMethod.JOINS.has(method)
        || method.startsWith("await")
        || ReactiveOperator.of(method).blocks();
  }

  /**
   * A method named {@code ...Async} or {@code ...AndForget} does not wait, whatever its library.
   */
  static boolean isUnfinished(String method, Meaning meaning) {
    return meaning.role() == Role.SEND || Guess.ASYNC_METHOD.matches(method);
  }

  /** Returns the result of a call that starts unfinished work or acts on some. */
  Optional<Operand> of(Call call, Optional<Work> work) {
    Operand target = call.target();
    String method = call.method();
    if (method.equals("onFailure")) {
      selection = call.arguments();
    }
    if (work.isPresent() && isUnfinished(method, work.get().meaning())) {
      return Optional.of(unfinished(call, work.get()));
    } else if (ThreadApi.resultOf(target.typeName(), method).isPresent()) {
      return Optional.of(ofThreadApi(call));
    } else if (method.equals("close")) {
      close(target, call.summary());
    } else if (LibraryMethod.STARTS_TASK.has(method)
        || (LibraryMethod.SUBMITS.has(method) && LibraryTypes.isExecutor(target.typeName()))) {
      return call.arguments().stream().findFirst().map(task -> start(task, call));
    } else if (method.equals("start")
        && call.arguments().isEmpty()
        && (target.isData() || !target.functions().isEmpty())) {
      return Optional.of(start(target, call));
    } else if (method.equals("subscribe")
        && (!target.chain().isEmpty() || target.is(Trait.ANSWER))) {
      return Optional.of(subscribe(call));
    } else if (LibraryMethod.RECOVERS.has(method) || ReactiveOperator.of(method).recovers()) {
      return Optional.of(recover(call));
    } else if (method.equals("addCallback")
        && call.arguments().size() > 1
        && (target.is(Trait.CLASS) || call.receiver().isEmpty())) {
      // Guava's Futures and Google's ApiFutures take the future as an argument.
      callBack(
          call.arguments().subList(1, 2), asFuture(call.arguments().get(0), call.site()), call);
      return Optional.of(Operand.UNKNOWN);
    } else if (LibraryMethod.CALLS_BACK.has(method)
        && !LibraryMethod.COMBINES.has(method)
        && !target.unfinished().isEmpty()) {
      callBack(call.arguments(), target, call);
      return Optional.of(target);
    }
    if (method.equals("addListener") && target.typeName().startsWith("com.google.")) {
      // Such a listener reads the outcome from the future that it has captured.
      target.exempt(Exemption.RESULT_KEPT);
    }
    // In its own callback, get() only reads a future that is complete.
    if (isWait(method) && !inCallback) {
      waitFor(call);
    }
    return Optional.empty();
  }

  /** A thread that is not started yet stands for its task. */
  private Operand ofThreadApi(Call call) {
    String type = call.target().typeName();
    Optional<JavaType> made = ThreadApi.resultOf(type, call.method()).map(JavaType::library);
    if (!ThreadApi.makesThread(type, call.method()) || call.arguments().isEmpty()) {
      return Operand.UNKNOWN.typed(made);
    }
    Operand task = call.arguments().get(0);
    return ThreadApi.startsThread(type, call.method())
        ? start(task, call).typed(made)
        : task.or(Operand.UNKNOWN.typed(made));
  }

  /** Closing an executor waits for the tasks that the code has started. */
  static void close(Operand resource, Summary summary) {
    if (ThreadApi.waitsOnClose(resource.typeName())) {
      summary.tasks.forEach(task -> task.exempt(Exemption.AWAITED));
      summary.acts.add(Act.WAITS);
    }
  }

  /**
   * Returns a value that code uses as a future, which shows that an unseen call in {@code source}
   * has only started its work.
   */
  Operand asFuture(Operand value, Site source) {
    List<SuspectCandidate> started =
        value.chain().stream()
            .filter(work ->
                value.unfinished().isEmpty()
                    && source.contains(work.site())
                    && pass.known.observed(work.site()).isEmpty())
            .map(work ->
                pass.add(
                    new SuspectCandidate(
                        Suspect.Kind.DROPPED_RESULT,
                        work.site(),
                        work.meaning().name(),
                        work.path(),
                        List.of(work))))
            .toList();
    return value.awaiting(started, List.of());
  }

  private Operand unfinished(Call call, Work work) {
    SuspectCandidate candidate =
        pass.add(call.candidate(Suspect.Kind.DROPPED_RESULT, work.meaning().name(), List.of(work)));
    Operand future = call.derived().awaiting(List.of(candidate), List.of(work));
    // Only the producer of kafka-clients takes a callback beside its record.
    if (call.arguments().size() == 2 && work.meaning().name().endsWith("Producer.send")) {
      callBack(call.arguments().subList(1, 2), future, call);
    }
    return future;
  }

  private Operand start(Operand task, Call call) {
    Summary summary = runDetached(task, List.of(), call);
    String name = call.target().type().map(type -> type.simpleName() + ".").orElse("");
    if (!call.arguments().isEmpty() && isUnseenTask(task, call)) {
      String reason =
          "eoslint cannot see the code of this task. It holds data from the record, so eoslint assumes that it writes or sends that data.";
      Meaning meaning = Meaning.of(Role.WORK, name + call.method(), reason);
      summary.add(new Work(call.site(), meaning, task.typeName(), call.scope().path()));
    }
    return started(call, name + call.method(), summary);
  }

  /** Runs code whose result nobody gets, so that a future that it returns is dropped. */
  Summary runDetached(Operand code, List<Operand> arguments, Call call) {
    Summary summary = pass.calls.run(code, arguments, call);
    summary.result.unfinished().stream()
        .filter(candidate -> !candidate.exemption().equals(Optional.of(Exemption.AWAITED)))
        .forEach(candidate -> pass.add(candidate.reopened()));
    return summary;
  }

  /** The executor of another library may run a request or a query, and return when it is done. */
  private boolean isUnseenTask(Operand task, Call call) {
    return task.isData()
        && task.functions().isEmpty()
        && Targets.ofCallback(task).isEmpty()
        && LibraryName.TASK_RUNNER.matches(call.target().typeName())
        && pass.known.visitsOf(call.site(), call.method()).stream()
            .allMatch(visit -> visit.ran().isEmpty());
  }

  /** Returns the future of {@code task}, which {@code call} has given to another thread. */
  Operand started(Call call, String name, Summary task) {
    SuspectCandidate candidate =
        pass.add(call.candidate(Suspect.Kind.HAND_OFF, name, task.work.values()));
    if (task.work.isEmpty() || task.does(Act.POLLS)) {
      candidate.exempt(Exemption.NO_WORK);
    } else if (task.does(Act.EMPTIES)) {
      candidate.exempt(Exemption.STARTS_DRAIN);
    } else if (task.does(Act.COMMITS)) {
      candidate.exempt(Exemption.ACKNOWLEDGES_ITSELF);
    }
    if (task.does(Act.KEEPS)) {
      call.summary().acts.add(Act.KEEPS);
    }
    call.summary().tasks.add(candidate);
    Operand future = call.derived().awaiting(List.of(candidate), task.work.values());
    if (!task.result.is(Trait.OUTCOME)) {
      return future;
    }
    call.summary().outcomes.addAll(task.outcomes);
    return future.with(Trait.OUTCOME);
  }

  /** The second callback of a subscriber gets the failure, and the others are part of the task. */
  private Operand subscribe(Call call) {
    Summary task = new Summary();
    call.target().chain().forEach(task::add);
    call.summary().subscribed.addAll(task.work.keySet());
    Summary reaction = new Summary();
    for (int index = 0; index < call.arguments().size(); index++) {
      Operand given = index == 1 ? Operand.of(Trait.FAILURE) : call.derived();
      (index == 1 ? reaction : task)
          .addCalled(runDetached(call.arguments().get(index), List.of(given), call));
    }
    task.work.keySet().forEach(call.summary().escapes::remove);
    if (call.summary().does(Act.COMMITS)) {
      task.acts.add(Act.COMMITS);
    }
    task.acts.addAll(reaction.acts);
    // The suspect of an unfinished send stays open, and says the same.
    boolean sends = !call.target().unfinished().isEmpty();
    Operand result = sends ? call.target() : started(call, "subscribe", task);
    // A callback that keeps a failed record does not save the task from a crash.
    if (sends ? actsOnOutcome(reaction) || task.does(Act.COMMITS) : reaction.does(Act.SIGNALS)) {
      result.exempt(Exemption.CALLBACK);
    }
    return result;
  }

  private Operand recover(Call call) {
    Operand chain = call.target();
    Summary summary = call.summary();
    ReactiveOperator.Kind kind = ReactiveOperator.of(call.method()).kind();
    List<Operand> arguments = call.arguments();
    List<Operand> filter =
        kind == ReactiveOperator.Kind.RECOVER
            ? selection
            : arguments.stream()
                .filter(each -> arguments.size() > 1 || each.typeName().equals("java.lang.Class"))
                .limit(1)
                .toList();
    List<JavaType> types =
        filter.isEmpty()
            ? List.of(JavaType.library("java.lang.Throwable"))
            : filter.get(0).type().flatMap(JavaType::elementType).stream().toList();
    List<Work> open = chain.chain().stream().filter(work -> !summary.hasHandled(work)).toList();
    List<Work> caught =
        open.stream()
            .filter(work ->
                CatchBlocks.catches(
                    types, new Summary.Escape(work, Optional.empty()), call.scope()))
            .toList();
    SuspectCandidate candidate =
        pass.add(call.candidate(Suspect.Kind.HANDLER, call.method(), caught));
    Summary reaction = new Summary();
    arguments.forEach(
        each -> reaction.addPart(pass.calls.run(each, List.of(Operand.of(Trait.FAILURE)), call)));
    CatchBlocks.judge(candidate, open, reaction);
    if (actsOnOutcome(reaction)) {
      chain.exempt(Exemption.CALLBACK);
    }
    if (!reaction.does(Act.THROWS) && !reaction.does(Act.SIGNALS)) {
      caught.forEach(summary::handles);
    }
    if (!arguments.isEmpty()
        && kind != ReactiveOperator.Kind.CONTINUE
        && !reaction.result.is(Trait.EMPTY)) {
      summary.fallbacks.add(candidate);
    }
    // While nothing waits for the future, that is the cause of the loss and not this operator.
    if (!chain.unfinished().isEmpty()) {
      candidate.exempt(Exemption.TELLS_CALLER);
    }
    return chain;
  }

  private void callBack(List<Operand> callbacks, Operand future, Call call) {
    boolean onSuccess = call.method().startsWith("then");
    Operand outcome = onSuccess ? call.derived() : Operand.of(Trait.FAILURE);
    Predicate<Summary> acts = onSuccess ? this::confirms : Futures::actsOnOutcome;
    boolean before = inCallback;
    inCallback = true;
    for (Operand given : callbacks) {
      Operand callback = withCodeOfField(given);
      boolean seen = !callback.functions().isEmpty() || !Targets.ofCallback(callback).isEmpty();
      if (seen
          ? acts.test(pass.calls.run(callback, List.of(outcome), call))
          : callback.type().isPresent()) {
        future.exempt(Exemption.CALLBACK);
      }
    }
    inCallback = before;
  }

  /** A callback in a field has the type of its interface, and its code in the initializer. */
  private static Operand withCodeOfField(Operand callback) {
    if (!callback.isLastingField()) {
      return callback;
    }
    TypeSymbol.FieldSymbol field = callback.holders().get(callback.holders().size() - 1);
    return field.declaration().initialiser().orElse(null) instanceof Expression.Creation creation
        ? callback.typed(
            creation
                .body()
                .map(body -> JavaType.of(field.owner().inner(body)))
                .or(() -> Optional.of(field.owner().resolve(creation.type()))))
        : callback;
  }

  /**
   * A stage that only runs on success cannot save a failed record. It helps if it is what counts
   * the record as done: by an acknowledgment, or in a sender by marking or deleting its row.
   */
  private boolean confirms(Summary stage) {
    return stage.does(Act.COMMITS)
        || (!pass.consumes()
            && stage.work.values().stream().anyMatch(work -> work.meaning().role() == Role.WORK));
  }

  /** An exception that a callback throws reaches nobody, so it does not count. */
  private static boolean actsOnOutcome(Summary callback) {
    return Stream.of(Act.RETRIES, Act.KEEPS, Act.REMOVES, Act.SIGNALS, Act.COMMITS)
        .anyMatch(callback::does);
  }

  private static void waitFor(Call call) {
    Summary summary = call.summary();
    for (SuspectCandidate candidate : call.target().unfinished()) {
      candidate.exempt(Exemption.AWAITED);
      candidate.work().forEach(summary::add);
    }
    if (!call.method().equals("get")
        || call.arguments().size() == 2
        || call.target().typeName().endsWith("Future")) {
      call.target().chain().stream()
          .filter(work -> !summary.work.containsKey(work.site()))
          .forEach(summary::add);
      if (!call.dropped()) {
        summary.fallbacks.forEach(handler -> handler.exempt(Exemption.TELLS_CALLER));
      }
      summary.fallbacks.clear();
    }
    // A latch, a pool or a thread can stand for a task whose future is dropped. Another future
    // cannot.
    boolean joinsThread =
        call.method().equals("join")
            && call.target().type().isPresent()
            && !call.target().typeName().endsWith("Future");
    if ((joinsThread || LibraryMethod.AWAITS_TASKS.has(call.method()))
        && !call.target().is(Trait.CLASS)) {
      summary.acts.add(Act.WAITS);
    }
  }
}
