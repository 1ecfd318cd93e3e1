package dev.eoslint.analyzer.dialect.evident;

import dev.eoslint.analyzer.engine.query.Syntax;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Statement;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import dev.eoslint.analyzer.symbols.TypedExpression;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The methods of the project that stand for one step of a transaction, as those of a wrapper do.
 */
final class ProtocolHelpers {
  private static final int MOST_DEPTH = 3;

  private final Map<MethodSymbol, ProducerStep> openers = new LinkedHashMap<>();
  private final Map<MethodSymbol, ProducerStep> closers = new LinkedHashMap<>();
  private final Map<MethodSymbol, ProducerStep> senders = new LinkedHashMap<>();

  /** Adds those of {@code methods} that leave a transaction open, and those that only end one. */
  void addEnds(List<MethodSymbol> methods) {
    for (int depth = 0; depth < MOST_DEPTH; depth++) {
      methods.forEach(this::classify);
    }
  }

  private void classify(MethodSymbol method) {
    TypeSymbol type = method.owner();
    Optional<ProducerStep> begin =
        callsOf(method).flatMap(call -> beginBehind(call, type).stream()).findFirst();
    Optional<ProducerStep> end =
        callsOf(method)
            .flatMap(
                call -> endBehind(call, type).filter(any -> !isInHandler(call, method)).stream())
            .findFirst();
    openers.remove(method);
    closers.remove(method);
    begin.filter(any -> !endsAfterBegin(method)).ifPresent(step -> openers.put(method, step));
    end.filter(any -> begin.isEmpty()).ifPresent(step -> closers.put(method, step));
  }

  /**
   * Returns whether an end follows its first begin. One that comes before it, in no common loop,
   * ends the transaction of an earlier call.
   */
  private boolean endsAfterBegin(MethodSymbol method) {
    TypeSymbol type = method.owner();
    Site begin =
        callsOf(method)
            .filter(call -> beginBehind(call, type).isPresent())
            .map(Expression.Call::site)
            .min(Comparator.naturalOrder())
            .orElseThrow();
    Site repeated =
        method
            .find(Statement.Loop.class)
            .map(Statement::site)
            .filter(loop -> loop.contains(begin))
            .min(Comparator.naturalOrder())
            .orElse(begin);
    return callsOf(method)
        .filter(call -> endBehind(call, type).isPresent() && !isInHandler(call, method))
        .anyMatch(end -> end.site().compareTo(repeated) >= 0);
  }

  /** Adds those that send and begin nothing. Code further out is no longer beside the send. */
  void addSenders(List<MethodSymbol> methods) {
    methods.stream()
        .filter(
            method -> callsOf(method).allMatch(call -> beginBehind(call, method.owner()).isEmpty()))
        .forEach(method ->
            callsOf(method)
                .filter(new ProducerSyntax(method.owner())::sends)
                .findFirst()
                .ifPresent(send -> senders.put(method, new ProducerStep(send, method.owner()))));
  }

  /** Returns whether the method of a span returns with its transaction open. */
  boolean leavesOpen(Span span) {
    return openers.containsKey(span.method())
        && beginBehind(span.call(), span.method().owner()).isPresent();
  }

  /** Returns the begins whose methods return with the transaction open. */
  Collection<ProducerStep> leftOpen() {
    return openers.values();
  }

  /** Returns the methods that may begin or send through a helper. */
  Stream<MethodSymbol> users() {
    return Stream.concat(openers.keySet().stream(), senders.keySet().stream())
        .flatMap(helper -> helper.owner().possibleUsersOf(helper.declaration().name()));
  }

  Optional<ProducerStep> beginBehind(Expression.Call call, TypeSymbol in) {
    return behind(call, in, new ProducerSyntax(in)::begins, openers);
  }

  Optional<ProducerStep> endBehind(Expression.Call call, TypeSymbol in) {
    return behind(call, in, new ProducerSyntax(in)::ends, closers);
  }

  /** Returns the send or commit that a call makes, either of which needs an open transaction. */
  Optional<ProducerStep> useBehind(Expression.Call call, TypeSymbol in) {
    ProducerSyntax syntax = new ProducerSyntax(in);
    return behind(call, in, each -> syntax.sends(each) || syntax.commits(each), senders);
  }

  private static Optional<ProducerStep> behind(
      Expression.Call call,
      TypeSymbol in,
      Predicate<Expression.Call> direct,
      Map<MethodSymbol, ProducerStep> helpers) {
    if (direct.test(call)) {
      return Optional.of(new ProducerStep(call, in));
    }
    TypedExpression typed = new TypedExpression(call, in);
    return helpers.entrySet().stream()
        .filter(each ->
            typed.mayCall(each.getKey())
                && typed
                    .likelyCallee()
                    .filter(callee -> each.getKey().owner().lineage().contains(callee.owner()))
                    .isPresent())
        .map(Map.Entry::getValue)
        .findFirst();
  }

  private static boolean isInHandler(Expression.Call call, MethodSymbol method) {
    return Syntax.failedBefore(call.site(), method).findAny().isPresent();
  }

  private static Stream<Expression.Call> callsOf(MethodSymbol method) {
    return method.find(Expression.Call.class);
  }
}
