package dev.eoslint.analyzer.pipeline.call;

import dev.eoslint.analyzer.dialect.effect.call.OperationName;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.query.Syntax;
import dev.eoslint.analyzer.engine.spi.UnfollowedCall;
import dev.eoslint.analyzer.engine.state.Sources;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.knowledge.names.Guess;
import dev.eoslint.analyzer.knowledge.names.Guesser;
import dev.eoslint.analyzer.knowledge.names.Words;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.LocalSymbol;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import dev.eoslint.analyzer.symbols.TypedExpression;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The receiver of a call without source code, such as {@code billing} in {@code
 * billing.charge(order)}. Its name and where the code gets it from help to guess whether it is a
 * service with side effects or mere data.
 *
 * @param name its class, or else its variable; empty for a method of the caller itself
 */
record Collaborator(String name, Reach reach, Guesser guesser) {
  /** Where the code gets the receiver from. */
  enum Reach {
    /** It outlives the record, as a field, a parameter or a class with static methods does. */
    HELD,
    /** A held one hands it out, as in {@code sdk.payments()} or {@code sdk.payments}. */
    CHAINED,
    /** It is a method that the calling class inherits or does not declare. */
    OWN,
    /** The code has made it, or got it from the record or from a lookup. */
    DATA
  }

  static Collaborator of(UnfollowedCall call, Guesser guesser) {
    Optional<Expression> written = Syntax.receiverAt(call.site(), call.frame());
    Optional<String> type =
        call.type().filter(known -> !known.isVariable()).map(JavaType::simpleName);
    if (written.isEmpty() || written.get() instanceof Expression.This) {
      return new Collaborator(
          "", call.receiver().isPresent() && written.isEmpty() ? Reach.DATA : Reach.OWN, guesser);
    } else if (type.isEmpty()
        ? isLink(valueOf(written.get(), call))
        : isTypedByOutline(written.get(), call)) {
      return chained(valueOf(written.get(), call), call, guesser);
    }
    Optional<String> variable = written.get().variableName();
    String name = type.or(() -> variable).orElse("");
    boolean local = variable.isEmpty() || call.state().variable(variable.get()).isPresent();
    boolean given =
        variable.isPresent()
            && valueOf(written.get(), call).equals(written.get())
            && Sources.ofAll(call.receiver().stream().toList(), call.state()).isEmpty()
            && !OperationName.of(call.method()).hasOnly(Guess.IN_MEMORY_VERB)
            && !isUsedAsData(written.get(), call);
    boolean held =
        !local
            || written.get().lastName().equals(Optional.of("INSTANCE"))
            || given
            || isInterface(call)
            || guesser.ends(Guess.SYSTEM_WORD, name)
            || guesser.ends(Guess.DATABASE_WORD, name);
    return new Collaborator(name, held ? Reach.HELD : Reach.DATA, guesser);
  }

  /**
   * Returns whether a local variable is passed on or has getters, as a payload does where no record
   * is consumed.
   */
  private static boolean isUsedAsData(Expression variable, UnfollowedCall call) {
    List<Expression> uses =
        Syntax.typed(variable, call.frame()).local().stream().flatMap(LocalSymbol::uses).toList();
    return !uses.isEmpty()
        && Syntax.methodAround(call.site(), call.frame()).stream()
            .flatMap(method -> method.find(Expression.class))
            .flatMap(code ->
                code instanceof Expression.Call getter
                        && getter.arguments().isEmpty()
                        && Guess.PAYLOAD_GETTER.matches(getter.name())
                    ? getter.scope().stream()
                    : code.arguments().stream())
            .anyMatch(uses::contains);
  }

  /**
   * Returns whether only the class path tells the type of a link, which must not change what its
   * chain is. The sources show the type of their own getters and fields either way.
   */
  private static boolean isTypedByOutline(Expression receiver, UnfollowedCall call) {
    return isLink(receiver)
        && !(receiver instanceof Expression.Call getter && getter.scope().isEmpty())
        && !isDeclaredInSources(Syntax.typed(receiver, call.frame()))
        && call.type().flatMap(JavaType::declaration).filter(TypeSymbol::isOutline).isPresent();
  }

  private static boolean isDeclaredInSources(TypedExpression link) {
    return Stream.concat(
            link.callees().stream().map(MethodSymbol::owner),
            link.field().stream().map(TypeSymbol.FieldSymbol::owner))
        .anyMatch(owner -> !owner.isOutline());
  }

  private static boolean isInterface(UnfollowedCall call) {
    return call.type().flatMap(JavaType::symbol).filter(TypeSymbol::isInterface).isPresent();
  }

  private static Expression valueOf(Expression receiver, UnfollowedCall call) {
    return Syntax.initialiserOf(receiver, call.frame()).orElse(receiver);
  }

  private static boolean isLink(Expression code) {
    return code instanceof Expression.Call
        || (code instanceof Expression.Select && code.variableName().isEmpty());
  }

  /** The types along a chain of calls and fields are not known, so its start names it. */
  private static Collaborator chained(Expression link, UnfollowedCall call, Guesser guesser) {
    if (link instanceof Expression.Call step) {
      boolean looksUp =
          !step.arguments().isEmpty()
              && step.scope().filter(scope -> !isLink(scope)).isPresent()
              && CallDefaults.isQuery(step.name(), guesser);
      return step.scope()
          .map(scope -> chained(scope, call, guesser))
          .map(start -> looksUp ? new Collaborator(start.name(), Reach.DATA, guesser) : start)
          .orElseGet(() -> new Collaborator(step.name(), Reach.CHAINED, guesser));
    } else if (link instanceof Expression.Select field && isLink(field)) {
      return chained(field.scope(), call, guesser);
    }
    Optional<String> variable = link.variableName();
    Optional<AbstractValue> local = variable.flatMap(call.state()::variable);
    String name =
        local
            .flatMap(AbstractValue::typeIfOpaque)
            .map(JavaType::simpleName)
            .or(() ->
                Syntax.typed(link, call.frame())
                    .ownField()
                    .map(field -> field.declaration().type().simpleName()))
            .or(() -> variable)
            .orElse("");
    boolean data =
        variable.isEmpty() || local.filter(value -> !value.sources().isEmpty()).isPresent();
    return new Collaborator(name, data ? Reach.DATA : Reach.CHAINED, guesser);
  }

  /** Returns whether its name says that it stands for another system. */
  boolean isExternal() {
    return reach != Reach.DATA && namesSystem(name);
  }

  boolean namesSystem(String name) {
    return guesser.occursIn(Guess.SYSTEM_WORD, name)
        || guesser.occursIn(Guess.DATABASE_WORD, name)
        || guesser.occursIn(Guess.BUSINESS_WORD, name);
  }

  /** A repository of metrics stores what its pipeline is about, unlike a registry of them. */
  boolean observes() {
    return guesser.occursIn(Guess.INSTRUMENT_WORD, name)
        && !guesser.ends(Guess.DATABASE_WORD, name);
  }

  boolean staysInProcess() {
    return guesser.ends(Guess.IN_MEMORY_WORD, name)
        || (!name.isEmpty() && guesser.matches(Guess.COMPUTING_TYPE, Words.capitalized(name)));
  }

  /** Returns how a finding names a call on it. */
  String describe(String method) {
    return name.isEmpty() ? method : name + "." + method;
  }

  /** Returns the words of a method that is called on it. */
  OperationName operation(String method) {
    return new OperationName(Words.of(method), guesser);
  }

  /** Returns whether its name ends with a word of this kind. */
  boolean endsWith(Guess word) {
    return guesser.ends(word, name);
  }
}
