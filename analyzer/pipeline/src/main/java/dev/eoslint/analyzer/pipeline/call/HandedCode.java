package dev.eoslint.analyzer.pipeline.call;

import dev.eoslint.analyzer.dialect.effect.call.IdleCode;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.query.Reporting;
import dev.eoslint.analyzer.engine.query.Syntax;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.spi.UnfollowedCall;
import dev.eoslint.analyzer.engine.state.HeapObject;
import dev.eoslint.analyzer.facts.Event;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.knowledge.names.Guess;
import dev.eoslint.analyzer.knowledge.names.Guesser;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.TaskHooks;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * Finds the lambdas and callback objects that the application passes to a library and that may have
 * side effects. If the analysis does not know when the library runs them, they become a gap in the
 * pipeline's verdict.
 */
final class HandedCode {

  private final IdleCode idleCode;
  private final Map<Site, Boolean> working = new HashMap<>();

  HandedCode(IdleCode idleCode) {
    this.idleCode = idleCode;
  }

  List<Event.Attached> givenTo(Invocation call) {
    List<Event.Attached> found = new ArrayList<>();
    for (AbstractValue argument : call.arguments()) {
      for (HeapObject object : call.state().objects(argument, HeapObject.class)) {
        if (object instanceof HeapObject.Closure closure) {
          add(closure.code().site(), !onlyConverts(closure), () -> works(closure), call, found);
        } else if (object instanceof HeapObject.Instance instance && !onlyLooks(call)) {
          add(
              instance.type().declaration().site(),
              instance.type().isLocal(),
              () -> works(instance.type()),
              call,
              found);
        }
      }
    }
    return found;
  }

  /** Returns the gap for a template method of a library, which may swallow what its hook throws. */
  static Optional<Event.Attached> hookOf(UnfollowedCall call) {
    return call.type()
        .flatMap(JavaType::symbol)
        .flatMap(type -> TaskHooks.calledBy(type, call.method(), call.arguments().size()))
        .map(hook ->
            new Event.Attached(
                hook.declaration().nameSite(),
                "'%s', which is not in the sources, calls this method and may catch its failures."
                    .formatted(call.method()),
                hook.owner().ancestry().stream().anyMatch(TypeSymbol::isOutline)
                    ? "Review what the base class does with a failure."
                    : "Include the sources of the base class, or review what it does with a failure.",
                Event.Matters.ALWAYS));
  }

  /** A null check or a logger does not call the function that it is given. */
  private static boolean onlyLooks(Invocation call) {
    return Guess.INSPECTING_METHOD.matches(call.method()) || Reporting.isReport(call.method());
  }

  /**
   * Takes whether the code is written for this call. An object of a named class is most often data.
   */
  private void add(
      Site code,
      boolean inline,
      BooleanSupplier works,
      Invocation call,
      List<Event.Attached> found) {
    if (working.computeIfAbsent(code, unknown -> works.getAsBoolean())) {
      found.add(
          new Event.Attached(
              code,
              "This code is given to '%s' and may have side effects, but it is not known when it runs."
                  .formatted(call.method()),
              "If it writes or sends anything that must not be lost, call it directly or wait for it.",
              Event.Matters.UNLESS_RUN,
              Optional.of("The code that is given to '%s'".formatted(call.method()))
                  .filter(any -> inline)));
    }
  }

  /** Returns whether it is a reference such as {@code mapper::toDomain}. */
  private static boolean onlyConverts(HeapObject.Closure closure) {
    return closure.code() instanceof Expression.MethodReference reference
        && CallDefaults.answers(reference.name(), Guesser.SILENT);
  }

  private boolean works(HeapObject.Closure closure) {
    return !idleCode.isIdleFunction(
        closure.code(),
        Syntax.declaredAround(closure.code().site(), closure.in())
            .map(MethodSymbol::owner)
            .orElse(closure.in()));
  }

  /** A library can only call back the methods of a type that it knows. */
  private boolean works(TypeSymbol type) {
    return type.allSuperTypes()
            .anyMatch(
                parent -> parent.symbol().isEmpty() && !Guess.DATA_SUPERTYPE.matches(parent.name()))
        && type.declaredMethods(method ->
                (method.modifiers().contains("public") || method.modifiers().contains("protected"))
                    && !method.isConstructor()
                    && !method.isStatic()
                    && !method.isGenerated())
            .anyMatch(method -> !idleCode.isIdle(method));
  }
}
