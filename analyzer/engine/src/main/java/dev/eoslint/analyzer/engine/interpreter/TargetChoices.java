package dev.eoslint.analyzer.engine.interpreter;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.domain.Selection;
import dev.eoslint.analyzer.model.CallStep;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.TargetChoice;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Runs the several targets of a call, and gives each {@link CallStep} into one of them its {@link
 * TargetChoice}.
 */
final class TargetChoices {

  /** Why a target runs, from the weakest reason to the strongest. */
  enum Reason {
    GUESS,
    RECORD,
    EACH,
    ONLY
  }

  /**
   * One of the targets of a call.
   *
   * @param id tells it from the others
   * @param name its name for people
   * @param type the class of the receiver, unless the target is a function or an overload
   */
  record Target(
      String id,
      String name,
      Optional<TypeSymbol> type,
      Reason reason,
      Function<ExecutionContext, AbstractValue> run) {

    static Target of(
        TypeSymbol type, Reason reason, Function<ExecutionContext, AbstractValue> run) {
      return new Target(type.qualifiedName(), type.displayName(), Optional.of(type), reason, run);
    }

    static Target at(
        Site code, String name, Reason reason, Function<ExecutionContext, AbstractValue> run) {
      return new Target(code.toString(), name, Optional.empty(), reason, run);
    }
  }

  /**
   * A target that is running.
   *
   * @param depth the index in the call path of the step into it
   */
  private record Running(Site call, int depth, Target target, Rivals all) {

    boolean isEnteredBy(Site site, Frame caller) {
      return call.equals(site) && caller.path().size() == depth;
    }

    boolean isCallerOf(Frame frame) {
      return frame.path().size() > depth && frame.path().get(depth).site().equals(call);
    }

    TargetChoice choice(List<Target> sharing) {
      return switch (target.reason()) {
        case GUESS ->
            new TargetChoice.Guess(
                call,
                target.name(),
                all.ids,
                idsOf(Stream.concat(Stream.of(target), sharing.stream())));
        case RECORD -> new TargetChoice.ByRecord(call, target.name());
        case EACH -> TargetChoice.EACH;
        case ONLY -> TargetChoice.ONLY;
      };
    }
  }

  /** The targets of one call. What they have in common is worked out once for all of them. */
  private static final class Rivals {
    private final List<Target> targets;
    private final Set<String> ids;
    private final Map<Map.Entry<String, Integer>, Map<Optional<TypeSymbol>, List<Target>>> byOwner =
        new HashMap<>();

    Rivals(List<Target> targets) {
      this.targets = targets;
      this.ids = idsOf(targets.stream());
    }

    /** Returns the targets that are objects with this very method. */
    List<Target> sharing(MethodSymbol method) {
      return byOwner
          .computeIfAbsent(
              Map.entry(method.declaration().name(), method.declaration().parameters().size()),
              first ->
                  targets.stream()
                      .collect(
                          Collectors.groupingBy(
                              each -> each.type().flatMap(type -> ownerIn(type, method)))))
          .getOrDefault(Optional.of(method.owner()), List.of());
    }
  }

  private final Interpreter interpreter;
  private final Deque<Running> running = new ArrayDeque<>();

  TargetChoices(Interpreter interpreter) {
    this.interpreter = interpreter;
  }

  /**
   * Runs each target on a path of its own, and goes on where the paths meet. What guessed targets
   * return is no more certain than they are.
   */
  AbstractValue runEach(Site call, List<Target> targets, ExecutionContext at) {
    Rivals rivals = new Rivals(targets);
    AbstractValue result =
        interpreter
            .dispatch()
            .onPaths(
                targets,
                (target, path) ->
                    during(
                        new Running(call, at.frame().path().size(), target, rivals),
                        () -> target.run().apply(path)),
                at);
    return targets.stream().allMatch(target -> target.reason() == Reason.GUESS)
            && result.selection().beanName().isEmpty()
        ? result.selected(Selection.BY_UNKNOWN_KEY)
        : result;
  }

  /** Returns whether this code already runs as one guess among all of {@code types}. */
  boolean isGuessingAmong(List<TypeSymbol> types) {
    return running.stream()
        .filter(each -> each.target().reason() == Reason.GUESS)
        .anyMatch(each ->
            types.stream().map(TypeSymbol::qualifiedName).allMatch(each.all().ids::contains));
  }

  private AbstractValue during(Running target, Supplier<AbstractValue> code) {
    running.push(target);
    try {
      return code.get();
    } finally {
      running.pop();
    }
  }

  /**
   * Returns how {@code method} was chosen for the call at {@code site}. Guessed objects that share
   * a template method only differ where it calls a step of theirs, so that call is marked too.
   */
  TargetChoice of(MethodSymbol method, AbstractValue self, Site site, ExecutionContext at) {
    if (running.isEmpty()) {
      return TargetChoice.ONLY;
    }
    Optional<TypeSymbol> receiver = at.state().projectTypeOf(self);
    return entered(site, at.frame())
        .or(() ->
            running.stream()
                .filter(each -> each.target().reason() == Reason.GUESS)
                .filter(each -> receiver.isPresent() && each.target().type().equals(receiver))
                .filter(each -> each.isCallerOf(at.frame()))
                .findFirst())
        .map(each -> each.choice(each.all().sharing(method)))
        .orElse(TargetChoice.ONLY);
  }

  /** Returns the frame for a function. A guessed one gets a step, since it enters no method. */
  Frame ofFunction(Site site, Frame caller) {
    return entered(site, caller)
        .filter(each -> each.target().reason() == Reason.GUESS)
        .map(each ->
            new CallStep(site, each.target().name(), each.choice(List.of()), Optional.empty()))
        .map(caller::via)
        .orElse(caller);
  }

  /** Returns the weakest of the choices at one call, such as of its class and of its overload. */
  private Optional<Running> entered(Site site, Frame caller) {
    return running.stream()
        .filter(each -> each.isEnteredBy(site, caller))
        .min(Comparator.comparing(each -> each.target().reason()));
  }

  /** Returns the class whose version of {@code method} an object of {@code type} runs. */
  private static Optional<TypeSymbol> ownerIn(TypeSymbol type, MethodSymbol method) {
    return type
        .methods(method.declaration().name(), method.declaration().parameters().size())
        .stream()
        .filter(each -> each.declaration().body().isPresent())
        .findFirst()
        .map(MethodSymbol::owner);
  }

  private static Set<String> idsOf(Stream<Target> targets) {
    return targets.map(Target::id).collect(Collectors.toUnmodifiableSet());
  }
}
