package dev.eoslint.analyzer.pipeline.program;

import dev.eoslint.analyzer.checker.program.AroundAdvice;
import dev.eoslint.analyzer.dialect.aop.Advices;
import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.query.CallStack;
import dev.eoslint.analyzer.engine.query.Syntax;
import dev.eoslint.analyzer.facts.CallMeanings.Place;
import dev.eoslint.analyzer.facts.Occurrence;
import dev.eoslint.analyzer.facts.ScopeFact;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Statement;
import dev.eoslint.analyzer.model.CallStep;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Lists the statements and the database transactions that an exception of a call passes. */
public record Surroundings(FlowCode code, Occurrence call) {

  /** Something around the call, which spans some code. */
  public sealed interface Layer {
    Site span();
  }

  public record Attempt(Site span, Statement.Try statement, MethodSymbol method) implements Layer {}

  public record Loop(Site span) implements Layer {}

  public record Transaction(Site span, AroundAdvice.Transaction advice) implements Layer {

    /** Returns the method that declares it around a call; empty for a template. */
    public Optional<MethodSymbol> method(Occurrence call) {
      return call.frame().entered().stream()
          .filter(method -> method.declaration().site().equals(span))
          .findFirst();
    }

    /** Returns whether its code leaves the transaction of its caller. */
    public boolean isSeparate() {
      return advice.propagation() == AroundAdvice.Propagation.NEW
          || advice.propagation() == AroundAdvice.Propagation.SUSPEND;
    }
  }

  /** Returns the layers, innermost first. */
  public List<Layer> outward() {
    return Stream.concat(statements(), transactions()).distinct().sorted(outwardOrder()).toList();
  }

  private Comparator<Layer> outwardOrder() {
    return Comparator.comparingLong((Layer layer) -> depthOf(layer.span()))
        .thenComparing(Layer::span)
        .reversed();
  }

  /**
   * Returns the transactions of the database, innermost first. They include those of annotations
   * that name no manager and get Kafka's, which become the database's once {@code
   * transaction-manager-mismatch} is cured.
   */
  public Stream<Transaction> intendedTransactions() {
    Stream<Transaction> unnamed =
        call.frame().entered().stream()
            .flatMap(method ->
                code.advisers().stream()
                    .flatMap(adviser -> adviser.transactions(method, frameOf(method)).stream())
                    .filter(AroundAdvice.Transaction.class::isInstance)
                    .map(AroundAdvice.Transaction.class::cast)
                    .filter(advice -> advice.resource() == AroundAdvice.Resource.KAFKA)
                    .filter(advice -> namesNoManager(method, advice.site()))
                    .map(advice -> new Transaction(method.declaration().site(), advice)));
    return Stream.concat(transactions().map(Transaction.class::cast), unnamed)
        .distinct()
        .sorted(outwardOrder());
  }

  /** Returns whether an annotation names no manager. The value of JTA's is a propagation. */
  private static boolean namesNoManager(MethodSymbol method, Site annotation) {
    return method
        .annotationsWithOwner()
        .filter(each -> each.site().equals(annotation))
        .anyMatch(each ->
            each.member("transactionManager").isEmpty()
                && (each.member("value").isEmpty()
                    || method
                        .owner()
                        .annotationTypes(List.of(each))
                        .noneMatch(type -> type.startsWith("org.springframework."))));
  }

  private Stream<Site> calls() {
    return Stream.concat(call.frame().path().stream().map(CallStep::site), Stream.of(call.site()));
  }

  /** The code around a lambda is outside the helper that runs it, so its first call counts. */
  private long depthOf(Site span) {
    return calls().takeWhile(each -> !span.contains(each)).count();
  }

  private Stream<Layer> statements() {
    return CallStack.around(call.site(), call.frame()).stream()
        .flatMap(level -> {
          if (level.statement() instanceof Statement.Try attempt
              && attempt.body().site().contains(level.call())) {
            return Stream.of(new Attempt(attempt.site(), attempt, level.method()));
          }
          Site site = level.statement().site();
          return call.frame().loops().contains(site) ? Stream.of(new Loop(site)) : Stream.empty();
        });
  }

  /** Only Spring throws at the commit of a transaction that is marked for rollback. */
  private Stream<Layer> transactions() {
    if (!call.frame().type().project().usesPackage("org.springframework")) {
      return Stream.empty();
    }
    Stream<Layer> methods =
        call.frame().entered().stream()
            .flatMap(method ->
                code.advisers().stream()
                    .flatMap(adviser ->
                        ofDatabase(
                            method.declaration().site(),
                            adviser.transactions(method, frameOf(method)))));
    Stream<Layer> templates =
        calls()
            .flatMap(site -> Syntax.expressionsAround(site, call.frame()).stream())
            .map(Expression::site)
            .flatMap(site -> ofDatabase(site, Advices.within(code.trace(), site, scopesAt(site))));
    return Stream.concat(methods, templates);
  }

  private List<Frame.EnclosingScope> scopesAt(Site site) {
    return call.frame().scopes().stream()
        .filter(scope -> scope instanceof ScopeFact kafka && kafka.begin().equals(site))
        .toList();
  }

  private Stream<Layer> ofDatabase(Site span, List<AroundAdvice> advice) {
    String database = code.trace().meanings().databaseAt(Place.of(call.site(), call.frame()));
    return advice.stream()
        .flatMap(each ->
            each instanceof AroundAdvice.Transaction transaction
                    && transaction.resource() == AroundAdvice.Resource.DATABASE
                    && (transaction.manager().isEmpty() || transaction.manager().equals(database))
                ? Stream.of(new Transaction(span, transaction))
                : Stream.empty());
  }

  /** Returns enough of a caller's frame to tell whether a proxy has seen its call. */
  private Frame frameOf(MethodSymbol method) {
    Frame inner = call.frame();
    List<CallStep> path =
        inner.path().stream().limit(depthOf(method.declaration().site())).toList();
    return new Frame(
        method.owner(),
        Optional.of(method),
        inner.self(),
        path,
        inner.entered(),
        List.of(),
        List.of(),
        0,
        List.of(),
        Set.of(),
        0,
        false);
  }
}
