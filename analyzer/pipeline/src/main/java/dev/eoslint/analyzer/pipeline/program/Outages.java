package dev.eoslint.analyzer.pipeline.program;

import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.exception.Failures;
import dev.eoslint.analyzer.facts.LibraryCalls;
import dev.eoslint.analyzer.ir.Statement;
import dev.eoslint.analyzer.ir.TreeWalk;
import dev.eoslint.analyzer.knowledge.library.ClientFailures;
import dev.eoslint.analyzer.knowledge.library.Exceptions;
import dev.eoslint.analyzer.knowledge.names.Guess;
import dev.eoslint.analyzer.knowledge.names.Words;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Lists the exceptions that a database, HTTP or other client throws when the system behind it is
 * down. The model checker injects them as the faults of that client's calls.
 */
public final class Outages {

  private Outages() {}

  /**
   * Returns the failures of a client.
   *
   * @param client its qualified type and the name of the call
   * @param handled the exceptions that handlers around the call catch
   */
  static List<String> of(String client, boolean relational, Set<String> handled) {
    return ClientFailures.of(client)
        .or(() ->
            ClientFailures.of("org.springframework.data")
                .filter(any -> relational && Guess.REPOSITORY_CALL.matches(client)))
        .map(row -> under(row, handled))
        .orElseGet(() -> ofUnknown("", handled));
  }

  /** What code catches around a call shows what the call can throw. */
  static List<String> ofUnknown(String client, Set<String> handled) {
    return Stream.concat(
            Stream.of(Exceptions.UNCHECKED),
            handled.stream()
                .filter(name -> {
                  String simple = Words.afterLastDot(name);
                  return Failures.canThrow(client, List.of(), name) && !Failures.isOfSend(simple);
                })
                .map(Exceptions::nameOf)
                .sorted())
        .distinct()
        .toList();
  }

  /** Adds the exceptions of the client's own library that code catches around {@code call}. */
  static List<String> withOwn(List<String> failures, Optional<LibraryCalls.Call> call) {
    return Stream.concat(failures.stream(), call.stream().flatMap(Outages::own))
        .distinct()
        .toList();
  }

  private static Stream<String> own(LibraryCalls.Call call) {
    boolean listed = known(call.type() + " " + call.name()).isPresent();
    return call.frame().handled().stream()
        .filter(caught -> Failures.isOfClient(call.type(), listed, caught, call.frame().type()))
        .map(Exceptions::nameOf)
        .filter(name -> !mayBeRethrown(name, call.frame()))
        .sorted();
  }

  /** A handler that can rethrow tests the status, and only ends what a retry would not cure. */
  private static boolean mayBeRethrown(String exception, Frame frame) {
    return frame.entered().stream()
        .flatMap(method -> method.find(Statement.Try.class))
        .flatMap(attempt -> attempt.handlers().stream())
        .filter(it -> it.types().stream().anyMatch(type -> type.simpleName().equals(exception)))
        .anyMatch(it -> TreeWalk.find(Statement.Throw.class, it.body()).findAny().isPresent());
  }

  /** Returns all failures of a client of the table. */
  public static Optional<List<String>> known(String client) {
    return ClientFailures.of(client)
        .map(row -> Stream.concat(row.usual().stream(), row.rare().stream()).toList());
  }

  /** Returns the usual failures, and a rare one for each handler that those do not reach. */
  private static List<String> under(ClientFailures row, Set<String> handled) {
    Stream<String> singledOut =
        handled.stream()
            .map(Exceptions::nameOf)
            .sorted()
            .filter(caught -> row.usual().stream().noneMatch(it -> isA(it, caught)))
            .flatMap(caught -> row.rare().stream().filter(it -> isA(it, caught)).limit(1));
    return Stream.concat(row.usual().stream(), singledOut).distinct().toList();
  }

  private static boolean isA(String failure, String caught) {
    return Exceptions.lineage(failure).contains(caught);
  }
}
