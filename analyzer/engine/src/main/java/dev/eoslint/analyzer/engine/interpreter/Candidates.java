package dev.eoslint.analyzer.engine.interpreter;

import dev.eoslint.analyzer.engine.dispatch.CallTargets;
import dev.eoslint.analyzer.engine.dispatch.EvaluatedCall;
import dev.eoslint.analyzer.engine.dispatch.Overloads;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.domain.Selection;
import dev.eoslint.analyzer.engine.interpreter.TargetChoices.Reason;
import dev.eoslint.analyzer.engine.spi.FrameworkModel;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.ir.Annotation;
import dev.eoslint.analyzer.knowledge.names.LibraryName;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Weighs the classes that the receiver of a call can have. It drops those that cannot take the
 * arguments, and says of each other why it runs.
 */
final class Candidates {

  private final Interpreter interpreter;
  private final AbstractValue receiver;
  private final EvaluatedCall call;
  private final State state;
  private final List<TypeSymbol> all;
  private final List<TypeSymbol> fitting;

  Candidates(
      Interpreter interpreter,
      AbstractValue receiver,
      List<TypeSymbol> all,
      EvaluatedCall call,
      State state) {
    this.interpreter = interpreter;
    this.receiver = receiver;
    this.call = call;
    this.state = state;
    this.all = all;
    this.fitting =
        all.size() < 2 ? all : all.stream().filter(type -> takes(type, call.arguments())).toList();
  }

  /** Returns whether the class has to run. If none fits, one that is not seen may, so all do. */
  boolean includes(TypeSymbol type) {
    return fitting.isEmpty() || fitting.contains(type);
  }

  /** Returns why the call runs on an object of this class. */
  Reason reasonFor(TypeSymbol type) {
    if (fitting.isEmpty()) {
      return Reason.GUESS;
    }
    Reason reason = reasonOf(receiver);
    return reason == Reason.GUESS
            && (isOnlyTaker(type) || isInjected(type) || hasOnlyStubsBeside(type))
        ? Reason.ONLY
        : reason;
  }

  /** Returns why a call runs on each of the objects that {@code receiver} can be. */
  static Reason reasonOf(AbstractValue receiver) {
    Selection.Kind kind = receiver.selection().kind();
    if (kind == Selection.Kind.EACH) {
      return Reason.EACH;
    } else if (!receiver.sources().isEmpty() || kind == Selection.Kind.BY_RECORD) {
      return Reason.RECORD;
    }
    boolean ofOwnBranches =
        kind == Selection.Kind.BY_BRANCH
            || (kind == Selection.Kind.UNSEEN && receiver instanceof AbstractValue.Choice);
    return ofOwnBranches ? Reason.ONLY : Reason.GUESS;
  }

  /** Settings that select nothing but a mock are not those of production. */
  private boolean hasOnlyStubsBeside(TypeSymbol type) {
    return SwitchedOffBeans.areStubs(
        fitting.stream().filter(other -> !other.equals(type)).toList());
  }

  /** Returns whether an argument can be an object that no other class takes. */
  private boolean isOnlyTaker(TypeSymbol type) {
    return fitting.size() < 2
        ? fitting.size() < all.size()
        : IntStream.range(0, call.arguments().size())
            .anyMatch(index ->
                call.arguments().get(index) instanceof AbstractValue.Choice choice
                    && choice.alternatives().stream()
                        .anyMatch(object -> takersOf(index, object).equals(List.of(type))));
  }

  private List<TypeSymbol> takersOf(int index, AbstractValue object) {
    List<AbstractValue> arguments = new ArrayList<>(call.arguments());
    arguments.set(index, object);
    return fitting.stream().filter(type -> takes(type, arguments)).toList();
  }

  /**
   * Returns whether a container injects this class under some settings: it is primary, a condition
   * switches it on, or no other bean is always there. {@link SwitchedOffBeans} has judged those
   * settings.
   */
  private boolean isInjected(TypeSymbol type) {
    FrameworkModel framework = interpreter.framework();
    return receiver.selection().equals(Selection.UNSEEN)
        && receiver.lostAt().isEmpty()
        && framework.manages(type)
        && (isConditional(type)
            || annotationsOf(type).anyMatch("Primary"::equals)
            || fitting.stream()
                .allMatch(other ->
                    other.equals(type) || !framework.manages(other) || isConditional(other)));
  }

  private boolean isConditional(TypeSymbol bean) {
    return annotationsOf(bean).anyMatch(LibraryName.BEAN_CONDITION::matches);
  }

  /** Returns the names of the annotations on a bean's class, and on the code that makes it. */
  private Stream<String> annotationsOf(TypeSymbol bean) {
    return Stream.concat(
            bean.declaration().annotations().stream(),
            interpreter.framework().makerOf(bean).stream()
                .flatMap(maker ->
                    Stream.concat(
                        maker.declaration().annotations().stream(),
                        maker.owner().declaration().annotations().stream())))
        .map(Annotation::simpleName);
  }

  private boolean takes(TypeSymbol type, List<AbstractValue> arguments) {
    List<MethodSymbol> methods = CallTargets.fitting(type, call, state);
    return methods.isEmpty()
        || methods.stream().anyMatch(method -> Overloads.mayTake(type, method, arguments, state));
  }
}
