package dev.eoslint.analyzer.engine.dispatch;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.domain.ScalarType;
import dev.eoslint.analyzer.engine.state.ConfigMap;
import dev.eoslint.analyzer.engine.state.HeapObject;
import dev.eoslint.analyzer.engine.state.HeapObject.Closure;
import dev.eoslint.analyzer.engine.state.HeapObject.Instance;
import dev.eoslint.analyzer.engine.state.HeapObject.LibraryObject;
import dev.eoslint.analyzer.engine.state.HeapObject.Sequence;
import dev.eoslint.analyzer.engine.state.Sequences;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.ir.Method;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.TypeArguments;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Chooses among methods of one name (JLS 15.12), as far as the types of the arguments are known.
 */
public final class Overloads {
  private static final int EXACT = 6;
  private static final int SUBTYPE = 4;
  private static final int POSSIBLE = 0;
  private static final int MISFIT = -100;
  private static final Set<String> MAPS = Set.of("java.util.Map", "java.util.Properties");

  private Overloads() {}

  /**
   * Returns those of {@code candidates}, which come nearest first, that fit best. There are several
   * if the arguments do not decide.
   */
  public static List<MethodSymbol> best(
      List<MethodSymbol> candidates, EvaluatedCall call, State state) {
    if (candidates.size() < 2) {
      return candidates;
    }
    List<MethodSymbol> members =
        candidates.stream()
            .filter(each -> candidates.stream().noneMatch(other -> overrides(other, each)))
            .toList();
    if (members.size() < 2) {
      return members.isEmpty() ? candidates.subList(0, 1) : members;
    }
    List<Integer> scores = members.stream().map(each -> score(each, call, state)).toList();
    int highest = Collections.max(scores);
    return IntStream.range(0, members.size())
        .filter(index -> scores.get(index) == highest)
        .mapToObj(members::get)
        .toList();
  }

  /**
   * Returns false if {@code method} of an object of {@code type} certainly cannot take the
   * arguments. The compiler lets that pass for a generic interface, and the call then throws.
   */
  public static boolean mayTake(
      TypeSymbol type, MethodSymbol method, List<AbstractValue> arguments, State state) {
    Method declared = method.declaration();
    int fixed = declared.parameters().size() - (declared.variableArity() ? 1 : 0);
    return IntStream.range(0, Math.min(fixed, arguments.size()))
        .allMatch(index ->
            Optional.of(TypeArguments.seenFrom(type, method.owner(), parameter(method, index)))
                .filter(wanted -> wanted.arrayDepth() == 0)
                .flatMap(JavaType::symbol)
                .map(wanted -> ObjectClasses.mayBe(arguments.get(index), wanted, state))
                .orElse(true));
  }

  /** Of unrelated types, a class wins over an interface. */
  private static boolean overrides(MethodSymbol one, MethodSymbol other) {
    TypeSymbol lower = one.owner();
    TypeSymbol upper = other.owner();
    int count = one.declaration().parameters().size();
    return !lower.equals(upper)
        && (lower.lineage().contains(upper) || (upper.isInterface() && !lower.isInterface()))
        && count == other.declaration().parameters().size()
        && IntStream.range(0, count)
            .allMatch(index -> {
              JavaType own = parameter(one, index);
              JavaType inherited = TypeArguments.seenFrom(lower, upper, parameter(other, index));
              return own.name().equals(inherited.name())
                  || (inherited.isVariable() && (own.isVariable() || own.is("java.lang.Object")));
            });
  }

  private static JavaType parameter(MethodSymbol method, int index) {
    return method.owner().resolve(method.declaration().parameters().get(index).type());
  }

  private static int score(MethodSymbol method, EvaluatedCall call, State state) {
    Method declared = method.declaration();
    int rest = declared.variableArity() ? 1 : 0;
    int score = (declared.body().isPresent() ? 1 : 0) - rest;
    for (int index = 0; index < declared.parameters().size() - rest; index++) {
      JavaType parameter = parameter(method, index);
      AbstractValue argument = call.arguments().get(index);
      score +=
          call.declaredTypes()
              .apply(index)
              .filter(type -> !type.isVariable())
              .map(type -> fit(parameter, type))
              .orElseGet(() -> fit(parameter, argument, state));
    }
    return score;
  }

  private static int fit(JavaType parameter, AbstractValue argument, State state) {
    HeapObject object = state.object(argument, HeapObject.class).orElse(null);
    if (argument instanceof AbstractValue.Scalar scalar) {
      return fit(parameter, scalar);
    } else if (object instanceof Sequence
        || argument.typeIfOpaque().filter(Sequences::isCollection).isPresent()) {
      // A stream that was collected keeps its type.
      return Sequences.isCollection(parameter) ? SUBTYPE : POSSIBLE;
    } else if (object instanceof ConfigMap) {
      return MAPS.contains(parameter.name()) ? SUBTYPE : POSSIBLE;
    } else if (object instanceof Instance instance) {
      return fit(parameter, JavaType.of(instance.type()));
    } else if (object instanceof LibraryObject library) {
      return fit(parameter, library.type());
    } else if (object instanceof Closure) {
      return isScalar(parameter)
              || parameter.symbol().filter(type -> !type.isInterface()).isPresent()
          ? MISFIT
          : POSSIBLE;
    }
    return argument
        .typeIfOpaque()
        .filter(type -> !type.isVariable())
        .map(type -> fit(parameter, type))
        .orElse(POSSIBLE);
  }

  private static int fit(JavaType parameter, AbstractValue.Scalar argument) {
    if (parameter.symbol().isPresent()
        || Sequences.isCollection(parameter)
        || MAPS.contains(parameter.name())) {
      return MISFIT;
    } else if (argument.type() == ScalarType.UNSTATED) {
      return (argument.isKnown(true) || argument.isKnown(false))
              && parameter.simpleName().equalsIgnoreCase("boolean")
          ? EXACT
          : POSSIBLE;
    }
    return ScalarType.of(parameter.simpleName()) == argument.type()
        ? EXACT
        : ofOtherScalar(parameter, argument.type());
  }

  private static int fit(JavaType parameter, JavaType argument) {
    if (parameter.isVariable()) {
      return POSSIBLE;
    } else if (argument.name().equals(parameter.name())
        && argument.arrayDepth() == parameter.arrayDepth()) {
      return EXACT;
    } else if (argument
        .symbol()
        .filter(type -> type.superTypeNames().contains(parameter.name()))
        .isPresent()) {
      return SUBTYPE;
    } else if (isScalar(argument)) {
      return argument.simpleName().equalsIgnoreCase(parameter.simpleName())
          ? SUBTYPE
          : ofOtherScalar(parameter, ScalarType.of(argument.simpleName()));
    }
    // The super types of a library's type are not known, but none is the project's.
    return parameter.symbol().isPresent() || isScalar(parameter) ? MISFIT : POSSIBLE;
  }

  private static int ofOtherScalar(JavaType parameter, ScalarType argument) {
    boolean widens =
        argument.isNumeric() && ScalarType.of(parameter.simpleName()).compareTo(argument) >= 0;
    return widens
            || parameter.isVariable()
            || Set.of("Object", "CharSequence", "Number", "Comparable", "Serializable")
                .contains(parameter.simpleName())
        ? POSSIBLE
        : MISFIT;
  }

  private static boolean isScalar(JavaType type) {
    return type.arrayDepth() == 0
        && (ScalarType.of(type.simpleName()) != ScalarType.UNSTATED
            || type.simpleName().equalsIgnoreCase("boolean"));
  }
}
