package dev.eoslint.analyzer.pipeline.program;

import dev.eoslint.analyzer.checker.program.Code;
import dev.eoslint.analyzer.checker.program.Container;
import dev.eoslint.analyzer.checker.program.Container.Commit;
import dev.eoslint.analyzer.checker.program.Container.Failure;
import dev.eoslint.analyzer.checker.program.Container.Outcome;
import dev.eoslint.analyzer.checker.program.Container.Signature;
import dev.eoslint.analyzer.checker.program.Program;
import dev.eoslint.analyzer.checker.program.Step;
import dev.eoslint.analyzer.dialect.aop.Weaver;
import dev.eoslint.analyzer.dialect.delivery.Relays;
import dev.eoslint.analyzer.engine.lowering.Lowering;
import dev.eoslint.analyzer.engine.record.Recording.Root;
import dev.eoslint.analyzer.facts.ClientFact;
import dev.eoslint.analyzer.facts.Delivery;
import dev.eoslint.analyzer.facts.Event;
import dev.eoslint.analyzer.facts.Trace;
import dev.eoslint.analyzer.model.Flow;
import dev.eoslint.analyzer.model.SettingValue;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.source.Numerals;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Builds the programs that the model checker runs for one pipeline: one for its poll loop, listener
 * or sending code, or one for each function of a topology, and one for the recoverer of a
 * listener's error handler. Each is first a cheap {@link Plan}, which is then translated if it is
 * to be searched.
 */
public final class Programs {
  private static final int DEFAULT_POLL = 500;
  private static final String RESULT_FUTURE =
      "org.apache.flink.streaming.api.functions.async.ResultFuture";
  private static final Set<String> INITIALIZERS = Set.of("init", "open");

  /** The methods of Flink's functions, operators and sink writers, with their arity. */
  private static final Set<String> BEFORE_CHECKPOINT =
      Set.of("snapshotState/1", "snapshotState/2", "prepareSnapshotPreBarrier/1", "flush/1");

  /**
   * A program, with the event behind each of its steps that has one.
   *
   * @param checkpoints whether its engine lets it write or store its buffers before each commit
   * @param completesLater whether its engine keeps each record until a task of the code reports it
   *     done
   */
  public record Described(
      Program program,
      Map<Step, Event> events,
      Role role,
      boolean checkpoints,
      boolean completesLater) {}

  /** The code of a program and what drives it, before it is lowered. */
  public record Plan(
      FlowCode code,
      Trace trace,
      List<Root> roots,
      Optional<Container> container,
      boolean autoCommit,
      Role role) {

    /** Returns the program; nothing if its code is too large to be searched. */
    public Optional<Described> lower() {
      FlowStepClassifier marks = new FlowStepClassifier(code, trace, role);
      try {
        Code lowered = Lowering.lower(trace.recording(), roots, marks);
        Program program =
            new Program(
                lowered,
                container,
                autoCommit,
                code.loop().map(Programs::largestPoll).orElse(DEFAULT_POLL),
                KeptRecords.among(marks.events()));
        return Optional.of(
            new Described(program, marks.events(), role, checkpoints(), completesLater()));
      } catch (Lowering.TooLarge refused) {
        return Optional.empty();
      }
    }

    /**
     * Returns whether it is an asynchronous function of Flink whose result another thread
     * completes. Until then, the operator keeps the record in its checkpoints.
     */
    public boolean completesLater() {
      Optional<MethodSymbol> function =
          roots.stream()
              .limit(1)
              .flatMap(root -> root.method().stream())
              .filter(method ->
                  method.parameterTypes().anyMatch(type -> type.name().equals(RESULT_FUTURE)))
              .findFirst();
      return function.isPresent()
          && trace
              .calls()
              .all()
              .filter(call -> call.type().equals(RESULT_FUTURE) && call.method().equals("complete"))
              .anyMatch(call ->
                  call.frame().detachments() > roots.get(0).frame().detachments()
                      && call.frame().entered().contains(function.get()));
    }

    public boolean checkpoints() {
      return role == Role.USER_CODE
          && roots.get(0).frame().type().lineage().stream()
              .flatMap(type -> type.declaration().methods().stream())
              .filter(method ->
                  BEFORE_CHECKPOINT.contains(method.name() + "/" + method.parameters().size()))
              .flatMap(method -> method.body().stream())
              .anyMatch(body -> !body.statements().isEmpty());
    }
  }

  private Programs() {}

  /** Which part of a pipeline a program simulates. */
  public enum Role {
    /** The main code: the poll loop, the listener, or the method that only sends. */
    PIPELINE,
    /**
     * A function of a topology, job or reactive chain whose framework decides how offsets are
     * committed.
     */
    USER_CODE,
    /** What an error handler does with a failed record. */
    RECOVERER
  }

  /** Returns the programs of a flow; none if it has no code to run. */
  public static List<Plan> of(FlowCode code) {
    Trace trace = code.trace();
    if (code.loop().isPresent()) {
      PollLoop loop = code.loop().get();
      return loop(code, loop, threadOf(loop.poll(), code)).stream().toList();
    } else if (code.onlyProduces()) {
      return sender(code).stream().toList();
    } else if (trace.delivery().isPresent()
        && trace.listener().filter(code.flow()::equals).isPresent()) {
      return Stream.concat(
              listener(code, trace.delivery().get()).stream(), recoverer(code).stream())
          .toList();
    }
    return userCode(code);
  }

  /**
   * Returns the program of a poll loop from its own method on, for when the way to that method
   * cannot be searched. There is none if that way does something with the consumer.
   */
  public static Optional<Plan> ofLoopAlone(FlowCode code) {
    return code.loop()
        .flatMap(loop ->
            code.trace()
                .recording()
                .methodAt(loop.path())
                .filter(method -> holdsAllCalls(method, loop, code.trace()))
                .flatMap(method -> loop(code, loop, Optional.of(method))));
  }

  /** Returns how a poll loop commits, for a pass that finds its code by itself. */
  public static Plan withoutCode(FlowCode code) {
    boolean autoCommit = AutoCommit.of(code, code.loop().orElseThrow()).isOn();
    return new Plan(code, code.trace(), List.of(), Optional.empty(), autoCommit, Role.PIPELINE);
  }

  private static boolean holdsAllCalls(Root method, PollLoop loop, Trace trace) {
    Site declaration = method.method().orElseThrow().declaration().site();
    return loop.site().filter(declaration::contains).isPresent()
        && trace.events().stream()
            .filter(loop::isOfConsumer)
            .allMatch(call -> call.isWithin(declaration));
  }

  private static Optional<Plan> loop(FlowCode code, PollLoop loop, Optional<Root> start) {
    boolean autoCommit = AutoCommit.of(code, loop).isOn();
    return start
        .filter(root -> loop.site().isPresent())
        .map(root ->
            new Plan(
                code, code.trace(), List.of(root), Optional.empty(), autoCommit, Role.PIPELINE));
  }

  private static SettingValue setting(PollLoop loop, String key, String byDefault) {
    return SettingValue.of(
        loop.consumer().map(ClientFact::configs).orElse(List.of()),
        key,
        byDefault,
        loop.poll().site());
  }

  /**
   * A {@code max.poll.records} from outside the sources is taken to fit every batch limit in the
   * code.
   */
  private static int largestPoll(PollLoop loop) {
    return setting(loop, "max.poll.records", String.valueOf(DEFAULT_POLL))
        .text()
        .filter(Numerals::fitsInt)
        .map(Integer::parseInt)
        .orElse(2);
  }

  private static Optional<Plan> sender(FlowCode code) {
    Site entry = code.flow().entry();
    return declaredRoot(code)
        .map(root -> {
          Commit commit =
              code.has(event -> event.isSend() && Relays.isRelay(event.step().orElseThrow()))
                  ? Commit.SCHEDULE
                  : Commit.CALLER;
          return new Plan(
              code,
              code.trace(),
              List.of(root),
              Optional.of(
                  repeating(
                      entry,
                      commit,
                      /* transactional= */ false,
                      /* awaits= */ true,
                      Signatures.ofSender(root))),
              false,
              Role.PIPELINE);
        });
  }

  private static Optional<Plan> listener(FlowCode code, Delivery delivery) {
    return declaredRoot(code)
        .map(root ->
            new Plan(
                code,
                code.trace(),
                Containers.roots(root, code.trace().handling()),
                Optional.of(
                    Containers.of(
                        code.flow(),
                        delivery,
                        code.trace().handling(),
                        Signatures.ofListener(code, root))),
                false,
                Role.PIPELINE));
  }

  /** A function bean only returns the code that gets the records, which then runs as a root. */
  private static Optional<Root> declaredRoot(FlowCode code) {
    Site declaration = code.flow().origin().declaration();
    List<Root> roots =
        code.trace().recording().roots().stream()
            .filter(root -> !root.frame().isStartup() && !root.frame().handlesException())
            .toList();
    Optional<Root> declared =
        roots.stream()
            .filter(root ->
                root.method()
                    .filter(method ->
                        method.declaration().site().equals(declaration)
                            || (Weaver.hasWritten(method)
                                && declaration.contains(method.declaration().site())))
                    .isPresent())
            .filter(root -> root.parameters() > 0 || code.onlyProduces())
            .findFirst();
    return declared.isPresent()
        ? declared
        : code.events(event -> event.isWork() && event.frame().detachments() == 0)
            .flatMap(event -> threadOf(event, code).stream())
            .filter(roots::contains)
            .findFirst()
            .or(() ->
                roots.stream()
                    .filter(root -> declaration.contains(root.site()))
                    .reduce((first, last) -> last))
            .or(() -> roots.stream().reduce((first, last) -> last));
  }

  private static Optional<Plan> recoverer(FlowCode code) {
    return code.trace()
        .handling()
        .recoverer()
        .map(recoverer ->
            new Plan(
                code,
                recoverer.trace(),
                List.of(recoverer.code()),
                Optional.of(ofRecoverer(code, recoverer.handler())),
                false,
                Role.RECOVERER));
  }

  private static List<Plan> userCode(FlowCode code) {
    List<Plan> found = new ArrayList<>();
    List<Root> initializers = new ArrayList<>();
    Set<List<Object>> seen = new HashSet<>();
    for (Root root : code.trace().recording().ranIn(code.flow())) {
      if (root.method().isPresent() && INITIALIZERS.contains(root.name())) {
        initializers.add(root);
      } else if (getsRecords(root) && seen.add(List.of(root.site(), root.frame().path()))) {
        List<Root> roots = new ArrayList<>();
        initializers.stream()
            .filter(each ->
                root.method().isPresent() && each.frame().self().equals(root.frame().self()))
            .reduce((first, last) -> last)
            .ifPresent(roots::add);
        roots.add(root);
        found.add(
            new Plan(
                code,
                code.trace(),
                roots,
                Optional.of(ofFunction(code, root)),
                false,
                Role.USER_CODE));
      }
    }
    return found;
  }

  /** Suppliers and {@code close()} take no arguments. */
  private static boolean getsRecords(Root root) {
    return root.parameters() > 0;
  }

  private static Optional<Root> threadOf(Event event, FlowCode code) {
    return code.trace().recording().threadOf(event.site(), event.frame().path());
  }

  /** A recoverer runs in a transaction if its listener does, and its result is dropped. */
  private static Container ofRecoverer(FlowCode code, Site handler) {
    boolean transactional = code.isTransactional() && !code.recoversAfterRollback();
    return repeating(
        handler, Commit.ON_RETURN, transactional, /* awaits= */ false, Signature.PLAIN);
  }

  private static Container repeating(Site site, Commit commit) {
    return repeating(site, commit, /* transactional= */ false, /* awaits= */ true, Signature.PLAIN);
  }

  /** Calls the code with one record at a time, and again if it fails. */
  private static Container repeating(
      Site site, Commit commit, boolean transactional, boolean awaits, Signature signature) {
    return new Container(
        site,
        commit,
        transactional,
        /* batch= */ false,
        awaits,
        /* ordersAcknowledgments= */ false,
        new Failure(site, true, Outcome.REDELIVERED, false),
        signature,
        Optional.empty());
  }

  /** A reactive chain subscribes to a function's result, and a topology or job passes it on. */
  private static Container ofFunction(FlowCode code, Root function) {
    Flow.Kind kind = code.flow().origin().kind();
    Site site = function.site();
    if (kind != Flow.Kind.TOPOLOGY && kind != Flow.Kind.JOB) {
      return repeating(site, Commit.ON_RETURN);
    }
    Signature signature = Signatures.ofFunction(code, function);
    return repeating(
        site, Commit.ON_RETURN, /* transactional= */ false, /* awaits= */ false, signature);
  }
}
