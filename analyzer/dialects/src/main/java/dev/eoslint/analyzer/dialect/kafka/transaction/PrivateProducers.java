package dev.eoslint.analyzer.dialect.kafka.transaction;

import dev.eoslint.analyzer.engine.query.Reporting;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.state.HeapObject.LibraryObject;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Statement;
import dev.eoslint.analyzer.ir.TreeWalk;
import dev.eoslint.analyzer.ir.TypeDeclaration;
import dev.eoslint.analyzer.model.ProducerCall;
import dev.eoslint.analyzer.model.Site;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Tells when no other method can have left a transaction open on the producer in a field. */
final class PrivateProducers {
  private PrivateProducers() {}

  /**
   * Returns whether {@code call} is on a producer that never leaves its class, and that is outside
   * a transaction whenever the class is entered.
   */
  static boolean isIdleOnEntry(int producer, Invocation call) {
    TypeDeclaration type = call.frame().type().declaration();
    return call.frame().type().outer().isEmpty()
        && call.frame().detachments() == 0
        && TreeWalk.find(Expression.Call.class, type)
            .filter(written -> written.site().equals(call.site()))
            .flatMap(written -> written.scope().stream())
            .map(receiver -> new ProducerHolders(receiver, call.frame().type()))
            .anyMatch(holders -> holders.areKeptInside() && isIdle(holders, producer, call));
  }

  /**
   * Returns whether no transaction stays open. Code that gives the class its producer may keep it
   * too, so then no source may begin any.
   */
  private static boolean isIdle(ProducerHolders holders, int producer, Invocation call) {
    Optional<Site> creation =
        call.state().object(producer, LibraryObject.class).flatMap(LibraryObject::creation);
    return holders.areFilledInside(creation)
        ? endsEachTransaction(holders)
        : call.frame()
            .type()
            .project()
            .matteringContaining(List.of(ProducerCall.Kind.BEGIN.method()))
            .isEmpty();
  }

  private static boolean endsEachTransaction(ProducerHolders holders) {
    return holders
        .find(Expression.Call.class)
        .filter(call -> call.name().equals(ProducerCall.Kind.BEGIN.method()))
        .allMatch(begin ->
            holders
                .methods()
                .flatMap(method -> method.declaration().body().stream())
                .anyMatch(body ->
                    isCommitted(begin.site(), body) && staysInside(begin.site(), body, holders)));
  }

  /** Other code that runs in the transaction, such as a given task, may enter the class again. */
  private static boolean staysInside(Site begin, Statement body, ProducerHolders holders) {
    List<Expression.Call> later =
        TreeWalk.find(Expression.Call.class, body)
            .filter(call -> begin.compareTo(call.site()) < 0)
            .toList();
    List<Site> own =
        later.stream()
            .filter(call -> holders.isReceiverOf(call) || Reporting.isReport(call.name()))
            .map(Expression::site)
            .toList();
    return later.stream()
            .allMatch(call -> own.stream().anyMatch(site -> site.contains(call.site())))
        && TreeWalk.find(Statement.Return.class, body)
            .allMatch(exit -> exit.site().compareTo(begin) < 0);
  }

  /** Returns whether a commit follows {@code begin} under no further condition. */
  private static boolean isCommitted(Site begin, Statement code) {
    return code.site().contains(begin)
        && TreeWalk.find(Expression.Call.class, code)
            .filter(call -> call.name().equals(ProducerCall.Kind.COMMIT.method()))
            .map(Expression.Call::site)
            .filter(commit -> begin.compareTo(commit) < 0)
            .anyMatch(commit ->
                branches(code)
                    .allMatch(branch -> branch.contains(begin) == branch.contains(commit)));
  }

  private static Stream<Site> branches(Statement code) {
    return Stream.of(
            TreeWalk.find(Statement.If.class, code)
                .flatMap(it -> Stream.concat(Stream.of(it.whenTrue()), it.whenFalse().stream()))
                .map(Statement::site),
            TreeWalk.find(Statement.Loop.class, code).map(Statement::site),
            TreeWalk.find(Expression.Switch.class, code)
                .flatMap(it -> it.cases().stream())
                .map(Expression.Case::site),
            TreeWalk.find(Expression.Lambda.class, code).map(Expression::site))
        .flatMap(sites -> sites);
  }
}
