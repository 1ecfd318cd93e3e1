package dev.eoslint.analyzer.pipeline.suspect;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import dev.eoslint.analyzer.engine.query.VariableUses;
import dev.eoslint.analyzer.engine.record.Recording;
import dev.eoslint.analyzer.engine.record.Visit;
import dev.eoslint.analyzer.knowledge.library.LibraryMethod;
import dev.eoslint.analyzer.knowledge.library.ReactiveFactory;
import dev.eoslint.analyzer.knowledge.library.ReactiveOperator;
import dev.eoslint.analyzer.knowledge.library.ReportingMethods;
import dev.eoslint.analyzer.knowledge.names.Guess;
import dev.eoslint.analyzer.knowledge.names.LibraryName;
import dev.eoslint.analyzer.model.Suspect;
import dev.eoslint.analyzer.model.TargetChoice;
import dev.eoslint.analyzer.pipeline.call.KnownCalls;
import dev.eoslint.analyzer.pipeline.call.KnownCalls.Meaning;
import dev.eoslint.analyzer.pipeline.call.KnownCalls.OutwardCall;
import dev.eoslint.analyzer.pipeline.call.KnownCalls.Role;
import dev.eoslint.analyzer.pipeline.call.Work;
import dev.eoslint.analyzer.pipeline.suspect.Operand.Trait;
import dev.eoslint.analyzer.pipeline.suspect.Summary.Act;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.TypedExpression;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The part of the suspect pass that handles method calls. It follows a call into the project's code
 * and applies the callee's {@link Summary}, and lists a call that leaves the project as a read, a
 * write, a send or a commit.
 */
final class Calls {

  private final SuspectPass pass;
  final Futures futures;
  final Buses buses;

  Calls(SuspectPass pass) {
    this.pass = pass;
    this.futures = new Futures(pass);
    this.buses = new Buses(pass, futures);
  }

  Operand call(Call call) {
    List<Visit> visits = pass.known.visitsOf(call.site(), call.method());
    Optional<Meaning> observed = pass.known.observed(call.site());
    if (!call.target().functions().isEmpty()
        && !call.target().typeName().equals("java.lang.Thread")) {
      Summary function = run(call.target(), call.arguments(), call);
      function.marked.forEach(call.marks()::accept);
      return resultOf(function, call, call.dropped());
    }
    List<MethodSymbol> targets = targetsOf(call, visits);
    if (targets.isEmpty()) {
      return buses.post(call).orElseGet(() -> outward(call, visits, observed));
    }
    // The setter of a managed entity is code of the project, and a write as well.
    observed.filter(it -> it.role() == Role.WORK).ifPresent(write -> note(call, write));
    call.arguments().forEach(each -> each.exempt(Exemption.RESULT_KEPT));
    List<Operand> results = new ArrayList<>();
    Runnable walk =
        () ->
            targets.forEach(target ->
                results.add(
                    enter(target, Targets.choiceOf(target, targets, call, visits), call, visits)));
    if (targets.size() > 1 && visits.stream().allMatch(visit -> visit.entered().isEmpty())) {
      pass.remotely(walk);
    } else {
      walk.run();
    }
    return results.stream().reduce(call.derived().typed(Targets.resultOf(call)), Operand::or);
  }

  /**
   * The interpreter knows which objects a call gets, so its targets come first. Where it has not
   * followed the call, declared types decide, as long as the record goes along.
   */
  private List<MethodSymbol> targetsOf(Call call, List<Visit> visits) {
    Set<MethodSymbol> entered = new LinkedHashSet<>();
    for (Visit visit : visits) {
      for (Recording.Root code : visit.entered()) {
        code.method().ifPresent(entered::add);
      }
      entered.addAll(visit.calledAgain());
    }
    if (!entered.isEmpty() || pass.known.observed(call.site()).isPresent()) {
      return List.copyOf(entered);
    }
    boolean matters =
        call.receiver().isEmpty()
            || pass.known.isSkipped(call.site())
            || (pass.consumes()
                && (call.derived().isData()
                    || call.getsFailure()
                    || call.arguments().stream().anyMatch(each -> !each.functions().isEmpty())));
    return matters ? Targets.of(call) : List.of();
  }

  private Operand enter(MethodSymbol target, TargetChoice choice, Call call, List<Visit> visits) {
    Summary callee =
        pass.summarize(
            target,
            call.receiver().orElse(call.scope().self()),
            call.arguments(),
            call.pathInto(target, choice));
    if (runsElsewhere(target, call, visits)) {
      return futures.started(call, target.displayName(), callee);
    }
    callee.marked.forEach(call.marks()::accept);
    callee.work.values().forEach(work -> noteOutcome(call, work.meaning()));
    return resultOf(callee, call, call.dropped());
  }

  private static void noteOutcome(Call call, Meaning work) {
    if (work.stores() && call.derived().is(Trait.OUTCOME) && !Work.removes(work.name())) {
      call.summary().acts.add(Act.RECORDS);
    }
  }

  private static boolean runsElsewhere(MethodSymbol target, Call call, List<Visit> visits) {
    return visits.isEmpty()
        ? call.receiver().isPresent() && target.declaration().hasAnnotation("Async")
        : visits.stream()
            .anyMatch(visit ->
                visit.entered().stream()
                    .anyMatch(code -> code.frame().detachments() > visit.frame().detachments()));
  }

  /** Adds code that has run in place to its caller, which now answers for what it returns. */
  @CanIgnoreReturnValue
  private Operand resultOf(Summary callee, Call call, boolean dropped) {
    Summary caller = call.summary();
    boolean threw = caller.does(Act.THROWS);
    caller.addCalled(callee);
    // A helper that checks its own input throws too, but rethrows nothing. A function can capture
    // the failure.
    boolean runsFunction =
        Stream.concat(Stream.of(call.target()), call.arguments().stream())
            .anyMatch(each -> !each.functions().isEmpty());
    if (!threw && !call.getsFailure() && !runsFunction) {
      caller.acts.remove(Act.THROWS);
    }
    caller.commits.addAll(callee.commits);
    if (dropped) {
      callee.answers.forEach(handler -> pass.add(handler.reopened()));
    }
    Operand result = callee.result;
    return new Operand(
        result.type(),
        callee.does(Act.POLLS) ? Set.of(Trait.DATA) : result.traits(),
        result.holders(),
        result.functions(),
        result.unfinished().stream()
            .filter(candidate -> candidate.exemption().equals(Optional.of(Exemption.RESULT_KEPT)))
            .map(candidate -> pass.add(candidate.reopened()))
            .toList(),
        result.chain());
  }

  /** Returns what a function, or an object with a method such as {@code run}, does. */
  Summary run(Operand code, List<Operand> arguments, Call call) {
    Summary all = new Summary();
    for (Operand.Function function : code.functions()) {
      Summary one = pass.summarize(function, arguments, call.scope().path());
      all.addPart(one);
      all.marked.addAll(one.marked);
    }
    if (code.functions().isEmpty()) {
      for (MethodSymbol method : Targets.ofCallback(code)) {
        all.addPart(pass.summarize(method, code, arguments, call.pathInto(method)));
      }
    }
    return all;
  }

  private Operand outward(Call call, List<Visit> visits, Optional<Meaning> observed) {
    Meaning meaning =
        observed.orElseGet(
            () -> pass.known.assumed(describe(call, visits, call.getsData()), !visits.isEmpty()));
    Optional<Work> work = note(call, meaning);
    if (call.getsFailure() && passesFailure(call)) {
      call.summary().acts.add(Act.SIGNALS);
    } else if (call.method().equals("exit")
        || call.method().equals("halt")
        || (call.method().equals("close") && call.target().typeName().endsWith(".KafkaStreams"))) {
      call.summary().acts.add(Act.EXITS);
    }
    pass.processors.see(call);
    pass.buffers.see(call);
    pass.bulks.see(call, work);
    Operand result = futures.of(call, work).orElseGet(() -> inPlace(call, visits, meaning));
    if ((meaning.role() == Role.READ && call.target().is(Trait.LASTING))
        || (call.target().is(Trait.ANSWER)
            && ReactiveOperator.of(call.method()).kind() != ReactiveOperator.Kind.UNKNOWN)) {
      result = result.with(Trait.ANSWER);
    }
    if (meaning.role() != Role.READ || observed.isPresent()) {
      return result;
    }
    // Only what the code does with the result can show it to be the outcome of work.
    return result.awaiting(
        List.of(),
        pass
            .known
            .ifAwaited(describe(call, visits, call.getsData() || call.capturesData()))
            .stream()
            .map(it -> new Work(call.site(), it, call.target().typeName(), call.scope().path()))
            .toList());
  }

  private OutwardCall describe(Call call, List<Visit> visits, boolean getsData) {
    Optional<JavaType> type =
        call.target()
            .type()
            .or(() ->
                visits.stream()
                    .map(Visit::type)
                    .filter(name -> name.contains(".") && !name.contains(" "))
                    .findFirst()
                    .map(JavaType::library));
    return new OutwardCall(
        type,
        call.origin().filter(any -> type.isEmpty()),
        call.method(),
        call.arguments().size(),
        getsData,
        call.target().isData() && !call.target().isLastingField(),
        call.target().is(Trait.LASTING),
        call.target().is(Trait.BLANK) && !call.target().is(Trait.LASTING),
        call.dropped(),
        pass.known.guesserAt(call.site()));
  }

  /**
   * The logger of Lombok has no type, and its {@code error} passes nothing on. Nor does an entry in
   * a map of the record itself, which is dropped with the record.
   */
  private boolean passesFailure(Call call) {
    return pass.known.guesserAt(call.site()).matches(Guess.FAILURE_PASSING_METHOD, call.method())
        && !(call.method().equals("put")
            && call.target().isData()
            && !call.target().is(Trait.LASTING)
            && !call.target().is(Trait.CAPTURED))
        && !(call.method().equals("error")
            && (!call.target().is(Trait.CLASS)
                || Guess.LOGGER_IN_HANDLER.matches(call.target().typeName())));
  }

  /** Lists a call that bears on delivery, and returns it if it is work. */
  @CanIgnoreReturnValue
  private Optional<Work> note(Call call, Meaning meaning) {
    Work work = new Work(call.site(), meaning, call.target().typeName(), call.scope().path());
    Summary summary = call.summary();
    switch (meaning.role()) {
      case NONE -> {}
      case POLL -> summary.acts.add(Act.POLLS);
      case REWIND -> summary.acts.add(Act.RETRIES);
      case COMMIT -> {
        SuspectCandidate commit =
            pass.add(call.candidate(Suspect.Kind.COMMIT, meaning.name(), List.of()));
        commit.exempt(Exemption.AFTER_WORK);
        summary.commits.add(commit);
        summary.acts.add(Act.COMMITS);
      }
      case READ -> pass.add(call.candidate(Suspect.Kind.CALL, meaning.name(), List.of(work)));
      case WORK, SEND -> {
        pass.add(call.candidate(Suspect.Kind.CALL, meaning.name(), List.of(work)));
        if (meaning.stores() && call.derived().isData()) {
          summary.acts.add(Work.removes(meaning.name()) ? Act.REMOVES : Act.KEEPS);
        }
        noteOutcome(call, meaning);
        if (Futures.isUnfinished(call.method(), meaning)) {
          if (meaning.role() == KnownCalls.Role.WORK) {
            pass.known.guesserAt(call.site()).note(Guess.ASYNC_METHOD, call.method());
          }
          // Its failure only becomes an exception where the code waits for it.
          summary.work.putIfAbsent(call.site(), work);
        } else {
          summary.add(work);
        }
        return Optional.of(work);
      }
    }
    return Optional.empty();
  }

  /** A library runs the functions that it gets before it returns, unless it is known not to. */
  private Operand inPlace(Call call, List<Visit> visits, Meaning meaning) {
    Operand target = call.target();
    Operand element = Expressions.elementOf(target);
    Operand result = call.derived().typed(Targets.resultOf(call));
    if (LibraryName.ELEMENT_GETTER.matches(call.method())) {
      result = element.or(result);
    } else if (LibraryName.ELEMENT_VIEW.matches(call.method())) {
      result = target;
    } else if (ReactiveFactory.of(call.method()).isEmpty()) {
      result = result.with(Trait.EMPTY);
    } else if (call.getsFailure() && Set.of("of", "ofNullable").contains(call.method())) {
      result = result.with(Trait.FAILURE);
    } else if (meaning.role() == Role.POLL || (call.getsFailure() && passesFailure(call))) {
      result = result.with(meaning.role() == Role.POLL ? Trait.DATA : Trait.FAILURE);
    }
    List<Work> chain = new ArrayList<>(target.chain());
    if (ReactiveOperator.of(call.method()).kind() != ReactiveOperator.Kind.UNKNOWN
        || ReactiveFactory.of(call.method()).combines()) {
      chain.addAll(Operand.chainsOf(call.arguments()));
    }
    if (meaning.role() == Role.WORK) {
      chain.add(new Work(call.site(), meaning, target.typeName(), call.scope().path()));
    }
    // The elements of a collection can be futures, but the value of a future is none.
    List<SuspectCandidate> inside =
        LibraryMethod.STAGE.has(call.method()) ? List.of() : target.unfinished();
    Operand content = call.derived().typed(element.type()).awaiting(inside, List.of());
    List<Operand> given = List.of(target.is(Trait.FAILURE) ? content.with(Trait.FAILURE) : content);
    for (Operand argument : call.arguments()) {
      if (ReactiveFactory.of(call.method()).adapts() && !argument.unfinished().isEmpty()) {
        // The chain stands for the future, so what becomes of the chain decides.
        result = result.awaiting(argument.unfinished(), argument.chain());
      } else if (!ReportingMethods.contains(call.method())) {
        argument.exempt(Exemption.RESULT_KEPT);
      }
      if (argument.functions().stream()
              .anyMatch(it ->
                  !VariableUses.listensApart(
                      call.method(), new TypedExpression(it.code(), it.scope().type())))
          || isAnonymous(argument)) {
        Summary function = run(argument, given, call);
        function.marked.forEach(any -> call.marks().accept(Call.RECEIVER));
        Operand made = resultOf(function, call, call.dropped());
        chain.addAll(function.work.values());
        chain.addAll(made.chain());
        result = result.or(Operand.from(List.of(made))).awaiting(made.unfinished(), List.of());
      }
    }
    runCallbacks(call, visits);
    return result.awaiting(target.unfinished(), chain);
  }

  private static boolean isAnonymous(Operand object) {
    return object
        .type()
        .flatMap(JavaType::symbol)
        .filter(type -> type.declaration().name().isEmpty())
        .isPresent();
  }

  /** Adds what only the interpreter has seen a call run: event listeners and stored functions. */
  private void runCallbacks(Call call, List<Visit> visits) {
    for (Visit visit : visits) {
      for (Visit.Run run : visit.ran()) {
        Recording.Root code = run.code();
        if (!call.site().contains(code.site())
            && call.arguments().stream().allMatch(each -> each.functions().isEmpty())) {
          Summary callback =
              pass.summarize(
                  code, Operand.of(Trait.LASTING), List.of(call.derived()), code.frame().path());
          if (!run.elsewhere()) {
            resultOf(callback, call, call.dropped());
          }
        }
      }
    }
  }
}
