package dev.eoslint.analyzer.dialect.evident;

import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Statement;
import dev.eoslint.analyzer.ir.TreeWalk;
import dev.eoslint.analyzer.model.ProducerCall;
import dev.eoslint.analyzer.symbols.JavaProject;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Finds the transactions that the syntax of an application shows. */
final class Spans {
  private static final Set<String> NEVER_BESIDE_SEND =
      Set.of("poll", ProducerCall.Kind.INITIALISE.method());

  /** The methods that begin a transaction and leave it open, and those that only end one. */
  private final Set<MethodSymbol> openers = new HashSet<>();

  private final Set<MethodSymbol> closers = new HashSet<>();
  private final List<Span> all;

  Spans(JavaProject project) {
    List<String> words =
        new ArrayList<>(
            List.of(
                ProducerSyntax.BEGIN,
                ProducerSyntax.EXECUTE,
                ProducerSyntax.SEND_OFFSETS,
                ProducerCall.Kind.COMMIT.method()));
    List<MethodSymbol> near = methodsWith(words, project);
    near.stream()
        .filter(method -> has(method, new ProducerSyntax(method.owner())::ends) && !begins(method))
        .forEach(closers::add);
    near.stream()
        .filter(
            method ->
                begins(method)
                    && !has(
                        method, call -> closes(call, method.owner()) && !isInHandler(call, method)))
        .forEach(openers::add);
    if (!openers.isEmpty()) {
      words.add("ProducerRecord");
    }
    this.all = methodsWith(words, project).stream().flatMap(this::in).toList();
  }

  List<Span> all() {
    return all;
  }

  /** Returns those whose method returns with the transaction open. */
  Stream<Span> leftOpen() {
    return all.stream()
        .filter(span -> span.kind() == Span.Kind.AFTER_BEGIN && openers.contains(span.method()));
  }

  private static List<MethodSymbol> methodsWith(List<String> words, JavaProject project) {
    return project.matteringContaining(words).stream()
        .filter(file -> !file.isInLibrary())
        .flatMap(file -> project.typesIn(file).stream())
        .flatMap(
            type ->
                type.declaredMethods(method -> method.body().isPresent() && !method.isGenerated()))
        .toList();
  }

  private Stream<Span> in(MethodSymbol method) {
    TypeSymbol type = method.owner();
    ProducerSyntax syntax = new ProducerSyntax(type);
    Predicate<Expression.Call> opens =
        call -> syntax.begins(call) || callsOneOf(openers, call, type);
    Supplier<SpanWalk> walk = () -> new SpanWalk(method, opens, call -> closes(call, type));
    Statement body = method.declaration().body().orElseThrow();
    Optional<Expression.Call> send =
        has(method, opens.or(call -> NEVER_BESIDE_SEND.contains(call.name())))
            ? Optional.empty()
            : TreeWalk.find(Expression.Call.class, body)
                .filter(call -> !openers.isEmpty() && syntax.sends(call))
                .findFirst();
    return Stream.of(
            walk.get().through(body, send),
            TreeWalk.find(Expression.class, body)
                .flatMap(ProducerSyntax::bodiesOf)
                .flatMap(function -> walk.get().through(function, Optional.empty())),
            TreeWalk.find(Expression.Call.class, body)
                .flatMap(
                    call ->
                        syntax.callbackOf(call).stream()
                            .map(
                                callback ->
                                    new Span(
                                        Span.Kind.AFTER_BEGIN,
                                        call,
                                        callback.site(),
                                        callback instanceof Statement.Block block
                                            ? block.statements()
                                            : List.of(callback),
                                        method))))
        .flatMap(Function.identity());
  }

  private boolean closes(Expression.Call call, TypeSymbol in) {
    return new ProducerSyntax(in).ends(call) || callsOneOf(closers, call, in);
  }

  private static boolean callsOneOf(
      Set<MethodSymbol> helpers, Expression.Call call, TypeSymbol in) {
    return helpers.stream().anyMatch(helper -> helper.declaration().name().equals(call.name()))
        && new Code(call, in).callee().filter(helpers::contains).isPresent();
  }

  private static boolean isInHandler(Expression.Call call, MethodSymbol method) {
    return TreeWalk.find(Statement.Try.class, method.declaration())
        .flatMap(attempt -> attempt.handlers().stream())
        .anyMatch(handler -> handler.body().site().contains(call.site()));
  }

  private static boolean begins(MethodSymbol method) {
    return has(method, new ProducerSyntax(method.owner())::begins);
  }

  private static boolean has(MethodSymbol method, Predicate<Expression.Call> call) {
    return TreeWalk.find(Expression.Call.class, method.declaration()).anyMatch(call);
  }
}
