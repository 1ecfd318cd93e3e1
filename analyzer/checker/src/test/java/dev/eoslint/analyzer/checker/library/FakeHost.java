package dev.eoslint.analyzer.checker.library;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import dev.eoslint.analyzer.checker.program.Op;
import dev.eoslint.analyzer.checker.value.Aggregate;
import dev.eoslint.analyzer.checker.value.Data;
import dev.eoslint.analyzer.checker.value.Failure;
import dev.eoslint.analyzer.checker.value.PendingResult;
import dev.eoslint.analyzer.checker.value.Thrown;
import dev.eoslint.analyzer.checker.value.Val;
import dev.eoslint.analyzer.checker.value.Val.Rec;
import dev.eoslint.analyzer.model.Site;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A host whose functions are Java lambdas, and whose tasks run only when they are waited for. */
final class FakeHost implements Host {
  static final Rec FIRST = new Rec(0, 0, 10);
  static final Rec SECOND = new Rec(1, 1, 20);
  static final Rec THIRD = new Rec(2, 0, 11);

  final List<String> events = new ArrayList<>();
  private final List<Runnable> tasks = new ArrayList<>();

  private record Lambda(Function<List<Val>, Val> body) implements Val {}

  static Val function(Function<List<Val>, Val> body) {
    return new Lambda(body);
  }

  static Val failing() {
    return function(arguments -> {
      throw new Thrown(Failure.of("IOException"));
    });
  }

  Val logging(String event) {
    return function(arguments -> Val.of(events.add(event)));
  }

  @CanIgnoreReturnValue
  Val on(Val receiver, String method, Val... arguments) {
    return call("", receiver, method, arguments);
  }

  @CanIgnoreReturnValue
  Val of(String type, String method, Val... arguments) {
    return call(type, null, method, arguments);
  }

  private Val call(String type, @Nullable Val receiver, String method, Val... arguments) {
    Op.Call op =
        new Op.Call(
            Site.startOf("A.java"),
            type,
            method,
            null,
            List.of(),
            null,
            List.of(),
            false,
            List.of());
    return LibraryModels.call(new LibraryCall(op, receiver, List.of(arguments), this))
        .orElseThrow();
  }

  @Override
  public Val apply(Val function, List<Val> arguments, Op.Call call) {
    return ((Lambda) function).body().apply(arguments);
  }

  @Override
  public Optional<Val> applyMethod(Val object, String name, List<Val> arguments, Op.Call call) {
    return Optional.empty();
  }

  @Override
  public boolean isFunction(Val value) {
    return value instanceof Lambda;
  }

  @Override
  public boolean decide(Val condition, Site site, boolean usual) {
    return !(condition instanceof Data data && data.is(Data.NO));
  }

  @Override
  public Val operate(String operator, Val left, Val right, Site site) {
    return Data.of(operator, left, right);
  }

  @Override
  public Val forElement(Val element, Supplier<Val> code) {
    return code.get();
  }

  @Override
  public List<Val> elements(Val collection) {
    return collection instanceof Aggregate all ? all.elements() : List.of(collection);
  }

  @Override
  public void stores(Aggregate collection, Val element, Op.Call call) {
    events.add("stores");
  }

  @Override
  public void finds(Val key, Op.Call call) {
    events.add("finds");
  }

  @Override
  public void misses(Val key, Site removal, Op.Call call) {}

  @Override
  public void handled(Op.Call call) {
    events.add("handled");
  }

  @Override
  public PendingResult defer(Op.Call call, Supplier<Val> task) {
    return spawn(call, false, task);
  }

  @Override
  public PendingResult spawn(Op.Call call, boolean ordered, Supplier<Val> task) {
    PendingResult promise = new PendingResult();
    tasks.add(() -> {
      PendingResult ran = Futures.attempt(task);
      ran.failure().ifPresentOrElse(promise::fail, () -> promise.complete(ran.result()));
    });
    return promise;
  }

  @Override
  public void await(PendingResult promise) {
    awaitUntil(promise::isDone);
  }

  @Override
  public void awaitUntil(BooleanSupplier done) {
    while (!tasks.isEmpty() && !done.getAsBoolean()) {
      tasks.remove(0).run();
    }
  }

  @Override
  public boolean timesOut(Op.Call call) {
    return false;
  }

  @Override
  public Val limit(Val limit, Site site) {
    return limit;
  }

  @Override
  public void awaitTasks() {
    awaitUntil(() -> false);
  }

  @Override
  public void sleeps(long millis) {
    events.add("sleeps " + millis);
  }

  @Override
  public void doubts(Op.Call call) {
    events.add("doubts");
  }
}
