package dev.eoslint.analyzer.dialect.evident;

import dev.eoslint.analyzer.engine.query.Regions;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Method;
import dev.eoslint.analyzer.ir.Statement;
import dev.eoslint.analyzer.ir.TreeWalk;
import dev.eoslint.analyzer.model.ProducerCall;
import dev.eoslint.analyzer.symbols.JavaProject;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/** Finds the transactions that the syntax of an application shows. */
record Spans(JavaProject project, ProtocolHelpers helpers) {
  private static final Set<String> NEVER_BESIDE_SEND =
      Set.of("poll", ProducerCall.Kind.INITIALISE.method());

  /** Returns them, and fills {@code helpers} on the way. */
  List<Span> find() {
    List<MethodSymbol> methods =
        methodsWith(
            ProducerSyntax.BEGIN,
            ProducerSyntax.EXECUTE,
            ProducerSyntax.SEND_OFFSETS,
            ProducerCall.Kind.COMMIT.method());
    helpers.addEnds(methods);
    if (!helpers.leftOpen().isEmpty()) {
      methods =
          Stream.concat(methods.stream(), methodsWith("ProducerRecord").stream())
              .distinct()
              .toList();
      helpers.addSenders(methods);
      methods =
          Stream.concat(methods.stream(), helpers.users().filter(Spans::isWritten))
              .distinct()
              .toList();
      helpers.addEnds(methods);
    }
    return methods.stream().flatMap(this::in).toList();
  }

  private List<MethodSymbol> methodsWith(String... words) {
    return project.matteringContaining(List.of(words)).stream()
        .filter(file -> !file.isInLibrary())
        .flatMap(file -> project.typesIn(file).stream())
        .flatMap(TypeSymbol::declaredMethods)
        .filter(Spans::isWritten)
        .toList();
  }

  private static boolean isWritten(MethodSymbol method) {
    Method declared = method.declaration();
    return declared.body().isPresent()
        && !declared.isGenerated()
        && declared.site().library().isEmpty();
  }

  private Stream<Span> in(MethodSymbol method) {
    TypeSymbol type = method.owner();
    Statement body = method.declaration().body().orElseThrow();
    List<Expression.Call> calls = TreeWalk.find(Expression.Call.class, body).toList();
    boolean mayBeInside =
        !helpers.leftOpen().isEmpty()
            && calls.stream()
                .noneMatch(call ->
                    NEVER_BESIDE_SEND.contains(call.name())
                        || helpers.beginBehind(call, type).isPresent());
    return Stream.of(
            in(
                body,
                calls.stream()
                    .filter(call -> mayBeInside && helpers.useBehind(call, type).isPresent())
                    .findFirst(),
                method),
            TreeWalk.find(Expression.class, body)
                .flatMap(Regions::bodiesOf)
                .flatMap(function -> in(function, Optional.empty(), method)),
            calls.stream().flatMap(call -> ofCallback(call, method).stream()))
        .flatMap(Function.identity());
  }

  /** Takes the send that shows a transaction to be open from the start, if one does. */
  private Stream<Span> in(Statement body, Optional<Expression.Call> send, MethodSymbol method) {
    TypeSymbol type = method.owner();
    return Regions.in(
            body,
            send.map(call -> new Regions.Start(call, body.site(), false)),
            call -> helpers.beginBehind(call, type).isPresent(),
            call -> helpers.endBehind(call, type).isPresent())
        .entrySet()
        .stream()
        .map(region ->
            new Span(
                send.isPresent() ? Span.Kind.BESIDE_SEND : kindOf(region.getKey(), type),
                region.getKey().call(),
                region.getKey().opener(),
                region.getValue(),
                method));
  }

  private static Span.Kind kindOf(Regions.Start start, TypeSymbol in) {
    return start.onAllWays() && new ProducerSyntax(in).begins(start.call())
        ? Span.Kind.AFTER_BEGIN
        : Span.Kind.AFTER_POSSIBLE_BEGIN;
  }

  private static Optional<Span> ofCallback(Expression.Call call, MethodSymbol method) {
    return new ProducerSyntax(method.owner())
        .callbackOf(call)
        .map(callback ->
            new Span(
                Span.Kind.AFTER_BEGIN,
                call,
                callback.site(),
                callback instanceof Statement.Block block ? block.statements() : List.of(callback),
                method));
  }
}
