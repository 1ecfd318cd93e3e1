package dev.eoslint.analyzer.engine.interpreter;

import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.query.Reporting;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Statement;
import dev.eoslint.analyzer.ir.TreeWalk;
import dev.eoslint.analyzer.model.Site;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds the code that a {@code catch} block skips for one element of a collection, when it only
 * logs and goes on with the next element. For {@code catch (Exception e) { log.warn("Skipped", e);
 * continue; }}, that is the rest of the loop body after the {@code try}.
 */
record CodeSkippedByCatch(Reporting reporting) {

  /** Returns the code behind {@code attempt} that {@code handler} leaves out, if it does so. */
  Optional<Site> by(Statement.Catch handler, Statement.Try attempt, ExecutionContext at) {
    List<Statement> statements = handler.body().statements();
    if (statements.isEmpty()
        || !reporting.isAllOf(statements.subList(0, statements.size() - 1), at.frame().type())) {
      return Optional.empty();
    }
    Statement last = statements.get(statements.size() - 1);
    Optional<Site> element = elementsAround(at.frame());
    if (last instanceof Statement.Continue next && next.label().isEmpty()) {
      return element.filter(loop -> loop.contains(attempt.site())).map(end -> from(attempt, end));
    } else if (last instanceof Statement.Return returned && returned.value().isEmpty()) {
      return element
          .flatMap(loop -> bodyAround(attempt.site(), at).filter(code -> !code.contains(loop)))
          .map(end -> from(attempt, end));
    }
    return Optional.empty();
  }

  /**
   * Returns the innermost loop, if it goes over elements that data flows into. Any other one may
   * try again.
   */
  private static Optional<Site> elementsAround(Frame frame) {
    List<Frame.Iteration> rounds = frame.iterations();
    if (rounds.isEmpty()) {
      return Optional.empty();
    }
    Frame.Iteration inner = rounds.get(rounds.size() - 1);
    // What is awaited at once runs as if no loop did.
    List<Site> loops = frame.loops();
    boolean innermost = !loops.isEmpty() && loops.get(loops.size() - 1).equals(inner.loop());
    return innermost && !inner.sources().isEmpty() ? Optional.of(inner.loop()) : Optional.empty();
  }

  /** Returns the body of the innermost lambda or method around {@code site}. */
  private static Optional<Site> bodyAround(Site site, ExecutionContext at) {
    return at.frame().type().declaration().methods().stream()
        .flatMap(method -> method.body().stream())
        .filter(body -> body.site().contains(site))
        .flatMap(body ->
            Stream.concat(
                Stream.of(body),
                TreeWalk.find(Expression.Lambda.class, body).map(Expression.Lambda::body)))
        .map(Statement::site)
        .filter(body -> body.contains(site))
        .reduce((outer, inner) -> inner);
  }

  private static Site from(Statement.Try attempt, Site end) {
    Site site = attempt.site();
    return new Site(site.file(), site.endLine(), site.endColumn(), end.endLine(), end.endColumn());
  }
}
