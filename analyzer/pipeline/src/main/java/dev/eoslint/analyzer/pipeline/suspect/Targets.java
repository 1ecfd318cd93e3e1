package dev.eoslint.analyzer.pipeline.suspect;

import dev.eoslint.analyzer.engine.record.Visit;
import dev.eoslint.analyzer.model.TargetChoice;
import dev.eoslint.analyzer.pipeline.suspect.Operand.Trait;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.TaskHooks;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Resolves a call to the project's methods that it can enter, by declared types alone (class
 * hierarchy analysis). The suspect pass uses it where the interpreter has not followed the call.
 */
final class Targets {

  /** The methods through which libraries run the objects that they are given. */
  private static final Set<String> OF_CALLBACKS =
      Set.of("run", "call", "onCompletion", "onSuccess", "onFailure", "accept", "apply");

  private Targets() {}

  static List<MethodSymbol> of(Call call) {
    int count = call.arguments().size();
    if (call.receiver().isEmpty()) {
      return call.scope()
          .type()
          .enclosing()
          .map(type -> implementations(type, call.method(), count))
          .filter(found -> !found.isEmpty())
          .findFirst()
          .orElseGet(List::of);
    }
    return call.target()
        .type()
        .filter(type -> type.arrayDepth() == 0)
        .flatMap(JavaType::symbol)
        .map(type -> implementations(type, call.method(), count))
        .orElseGet(List::of);
  }

  /**
   * Returns how {@code target} was chosen among the {@code targets} of a call: as the interpreter
   * has noted it in its most certain visit, or else by a guess if there are several.
   */
  static TargetChoice choiceOf(
      MethodSymbol target, List<MethodSymbol> targets, Call call, List<Visit> visits) {
    if (visits.stream().allMatch(visit -> visit.entered().isEmpty()) && targets.size() > 1) {
      return new TargetChoice.Guess(
          call.site(),
          target.owner().displayName(),
          targets.stream().map(Targets::idOf).collect(Collectors.toSet()),
          Set.of(idOf(target)));
    }
    return visits.stream()
        .flatMap(visit -> visit.entered().stream())
        .filter(code -> code.method().equals(Optional.of(target)))
        .map(code -> code.frame().path())
        .map(path -> path.get(path.size() - 1).choice())
        .min(Comparator.comparing(choice -> choice instanceof TargetChoice.Guess))
        .orElse(TargetChoice.ONLY);
  }

  private static String idOf(MethodSymbol method) {
    return method.declaration().nameSite().toString();
  }

  /** Returns the declared type of a call's result, if the project declares the method. */
  static Optional<JavaType> resultOf(Call call) {
    Optional<TypeSymbol> owner =
        call.receiver().isEmpty()
            ? Optional.of(call.scope().type())
            : call.target().type().flatMap(JavaType::symbol);
    return owner.stream()
        .flatMap(type -> type.methods(call.method(), call.arguments().size()).stream())
        .findFirst()
        .map(method -> method.returnType());
  }

  /**
   * Returns the methods by which a library runs an object of the project as a task or callback. An
   * anonymous class has no other callers.
   */
  static List<MethodSymbol> ofCallback(Operand object) {
    Optional<TypeSymbol> own = object.type().flatMap(JavaType::symbol);
    Optional<String> hook = own.flatMap(TaskHooks::of).map(it -> it.declaration().name());
    return own.stream()
        .filter(type -> !object.is(Trait.CLASS))
        .flatMap(type -> type.lineage().stream())
        .flatMap(type ->
            type.declaredMethods(method ->
                type.declaration().name().isEmpty()
                    || OF_CALLBACKS.contains(method.name())
                    || hook.equals(Optional.of(method.name()))))
        .filter(method -> method.declaration().body().isPresent())
        .toList();
  }

  /** Overloads of one arity all count, since the types of arguments are often not known. */
  private static List<MethodSymbol> implementations(TypeSymbol type, String name, int count) {
    List<MethodSymbol> declared =
        TaskHooks.calledBy(type, name, count).map(List::of).orElse(type.methods(name, count));
    List<MethodSymbol> nearest =
        declared.stream()
            .filter(method -> method.owner().equals(declared.get(0).owner()))
            .filter(Targets::hasBody)
            .toList();
    if (!nearest.isEmpty() || declared.isEmpty()) {
      return nearest;
    }
    return type.project()
        .subtypesMentioning(type, name)
        .flatMap(subtype -> subtype.methods(name, count).stream().filter(Targets::hasBody).limit(1))
        .distinct()
        .toList();
  }

  private static boolean hasBody(MethodSymbol method) {
    return method.declaration().body().isPresent();
  }
}
