package dev.eoslint.analyzer.dialect.aop;

import dev.eoslint.analyzer.checker.program.AroundAdvice;
import dev.eoslint.analyzer.checker.program.AroundAdvice.Propagation;
import dev.eoslint.analyzer.checker.program.AroundAdvice.Resource;
import dev.eoslint.analyzer.checker.program.Routine;
import dev.eoslint.analyzer.dialect.inject.Annotated;
import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.facts.Adviser;
import dev.eoslint.analyzer.facts.CallMeanings.Place;
import dev.eoslint.analyzer.facts.LibraryCalls;
import dev.eoslint.analyzer.facts.LibraryCalls.Call;
import dev.eoslint.analyzer.facts.ScopeFact;
import dev.eoslint.analyzer.facts.Trace;
import dev.eoslint.analyzer.facts.TransactionBoundary;
import dev.eoslint.analyzer.knowledge.library.Exceptions;
import dev.eoslint.analyzer.knowledge.names.LibraryName;
import dev.eoslint.analyzer.model.Action;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.TransactionScope;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** What proxies and templates do around the code that they run. */
public final class Advices {

  private static final Set<String> ASYNC = Set.of("io.micronaut.scheduling.annotation.Async");

  /** A retry is outside the transaction, so that each attempt has its own. */
  private static final List<Class<? extends AroundAdvice>> ORDER =
      List.of(
          AroundAdvice.BeforeCommit.class,
          AroundAdvice.AfterCommit.class,
          AroundAdvice.Async.class,
          AroundAdvice.Retry.class,
          AroundAdvice.Transaction.class);

  private Advices() {}

  /** Returns whether some call of {@code method} can get {@link AroundAdvice.Async}. */
  public static boolean mayRunElsewhere(List<Adviser> advisers, MethodSymbol method) {
    return advisers.stream().anyMatch(adviser -> adviser.mayRunElsewhere(method))
        || Annotated.find(method.declaration().annotations(), ASYNC, method.owner()).isPresent();
  }

  public static List<AroundAdvice> around(
      List<Adviser> advisers,
      MethodSymbol method,
      Frame frame,
      Function<MethodSymbol, Routine> lower) {
    List<AroundAdvice> found = new ArrayList<>();
    advisers.forEach(adviser -> found.addAll(adviser.around(method, frame, lower)));
    Annotated.find(method.declaration().annotations(), ASYNC, method.owner())
        .ifPresent(async -> found.add(new AroundAdvice.Async(async.site())));
    if (found.stream().noneMatch(AroundAdvice.Transaction.class::isInstance)) {
      // Other frameworks only show their transactions as scopes.
      for (Frame.EnclosingScope scope : frame.scopes()) {
        if (scope instanceof TransactionBoundary boundary
            && boundary.path().equals(frame.path())
            && method
                .annotationsWithOwner()
                .anyMatch(annotation ->
                    annotation.site().equals(boundary.site())
                        && annotation.simpleName().equals("Transactional"))) {
          found.add(transaction(boundary.site(), Resource.DATABASE, Propagation.JOIN, ""));
        }
      }
    }
    found.sort(Comparator.comparing(advice -> ORDER.indexOf(advice.getClass())));
    return found;
  }

  public static List<AroundAdvice> within(
      Trace trace, Site site, List<Frame.EnclosingScope> added) {
    Optional<Call> call = trace.calls().at(site).findFirst();
    Propagation propagation =
        switch (call.map(Call::role).orElse(LibraryCalls.Role.NONE)) {
          case NEW_TRANSACTION -> Propagation.NEW;
          case JOINS_WITHOUT_MARK -> Propagation.JOIN_WITHOUT_MARK;
          default -> Propagation.JOIN;
        };
    String database =
        call.map(known -> trace.meanings().databaseAt(Place.of(site, known.frame()))).orElse("");
    List<AroundAdvice> found = new ArrayList<>();
    for (Frame.EnclosingScope scope : added) {
      if (scope instanceof ScopeFact kafka
          && kafka.kind() != TransactionScope.Kind.LISTENER_CONTAINER) {
        boolean joins =
            kafka.kind() == TransactionScope.Kind.TRANSACTION_TEMPLATE
                || (kafka.kind() == TransactionScope.Kind.LIBRARY_CALL
                    && kafka.actions().stream().anyMatch(Action.OffsetCommit.class::isInstance));
        if (kafka.kind() != TransactionScope.Kind.TRANSACTIONAL_METHOD) {
          found.add(
              transaction(
                  kafka.begin(), Resource.KAFKA, joins ? propagation : Propagation.NEW, ""));
        }
      } else if (scope instanceof TransactionBoundary boundary
          && site.contains(boundary.site())
          && boundary.kind() != TransactionBoundary.Kind.COMMITTED
          && boundary.kind() != TransactionBoundary.Kind.COMPLETED) {
        found.add(
            transaction(
                boundary.site(),
                Resource.DATABASE,
                boundary.kind() == TransactionBoundary.Kind.SUSPENDED
                    ? Propagation.SUSPEND
                    : propagation,
                database));
      }
    }
    if (call.filter(known -> known.role() == LibraryCalls.Role.FALLS_BACK).isPresent()) {
      found.add(new AroundAdvice.Fallback(site));
    }
    if (found.isEmpty()
        && call.filter(known -> known.name().startsWith("TransactionTemplate.execute"))
            .isPresent()) {
      // Inside another transaction, a template adds no scope.
      found.add(transaction(site, Resource.DATABASE, propagation, database));
    } else if (call.filter(Advices::retries).isPresent()) {
      boolean certain =
          RetrySetups.retriesAnyFailure(call.get().type(), call.get().frame().type().project());
      found.add(
          new AroundAdvice.Retry(
              site, AroundAdvice.Attempts.USUAL.certainIf(certain), List.of(), List.of()));
    }
    return found;
  }

  public static boolean retries(Call call) {
    return LibraryName.RETRYING_CALL.matches(call.type() + "." + call.method());
  }

  private static AroundAdvice transaction(
      Site site, Resource resource, Propagation propagation, String database) {
    return new AroundAdvice.Transaction(
        site, resource, propagation, database, List.of(Exceptions.ANY), List.of());
  }
}
