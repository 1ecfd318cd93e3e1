package dev.eoslint.analyzer.engine.exception;

import dev.eoslint.analyzer.ir.Method;
import dev.eoslint.analyzer.knowledge.library.Exceptions;
import dev.eoslint.analyzer.knowledge.names.Guess;
import dev.eoslint.analyzer.knowledge.names.LibraryName;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Classifies a caught exception, mostly by its name: whether it means an outage of another system,
 * a failed send, a bad record or a duplicate, and whether a call of a given client can throw it.
 * This tells which failures a {@code catch} block handles.
 */
public final class Failures {

  private static final Set<String> ANY = Set.of("Throwable", "Exception", "RuntimeException");

  private Failures() {}

  public static boolean isAny(String exception) {
    return ANY.contains(exception);
  }

  /** Returns whether a system that is down causes it, so that good records fail with it. */
  public static boolean isOutage(String exception) {
    return isAny(exception) || LibraryName.OUTAGE_EXCEPTION.matches(exception);
  }

  /**
   * Returns false for a checked exception and a method of the project without {@code throws}, as in
   * a repository or an HTTP client. One that returns a call or a future fails in another method.
   *
   * @param client the qualified type that the call is made on
   * @param call class and method
   */
  public static boolean isDeclared(String exception, String client, String call, TypeSymbol scope) {
    if (client.isEmpty() || !isChecked(exception, scope)) {
      return true;
    }
    List<Method> declared =
        scope.named(client).symbol().stream()
            .flatMap(type -> type.lineage().stream())
            .flatMap(type -> type.declaration().methods().stream())
            .filter(method -> call.endsWith("." + method.name()))
            .toList();
    return declared.isEmpty()
        || declared.stream()
            .anyMatch(method ->
                method.modifiers().contains(Method.THROWS)
                    || Guess.DEFERRED_RESULT_TYPE.matches(method.returnType().simpleName()));
  }

  /** An exception of the project is what its base class in a library is. */
  private static boolean isChecked(String exception, TypeSymbol scope) {
    String known =
        scope.named(exception).symbol().stream()
            .flatMap(own -> own.superTypeNames().stream())
            .filter(name -> name.endsWith("Exception") && scope.named(name).symbol().isEmpty())
            .findFirst()
            .orElse(exception);
    return !Exceptions.lineage(Exceptions.nameOf(known)).contains(Exceptions.UNCHECKED);
  }

  public static boolean isOfSend(String exception) {
    return isAny(exception) || LibraryName.SEND_EXCEPTION.matches(exception);
  }

  /** Returns whether the record itself causes it, so that no retry would help. */
  public static boolean isOfBadRecord(String exception) {
    return Guess.BAD_RECORD_EXCEPTION.matches(exception) || isOfDuplicate(exception);
  }

  /** Returns the caught exceptions that say that a record is not acceptable. */
  public static List<String> rejectionsAmong(Set<String> handled) {
    return handled.stream()
        .map(Exceptions::nameOf)
        .filter(name ->
            name.equals("IllegalArgumentException") || Guess.BAD_RECORD_EXCEPTION.matches(name))
        .sorted()
        .toList();
  }

  public static boolean isOfDuplicate(String exception) {
    return Guess.DUPLICATE_EXCEPTION.matches(exception);
  }

  public static boolean isOfFuture(String exception) {
    return Set.of("ExecutionException", "TimeoutException", "InterruptedException")
        .contains(exception);
  }

  /**
   * Returns whether an outage can make a call throw {@code caught}, a qualified name. An unknown
   * client throws what code catches around it, if that is an exception of its own library.
   *
   * @param client the qualified type that the call is made on
   * @param failures what the client is known to throw; empty if it is not known
   */
  public static boolean canThrow(String client, List<String> failures, String caught) {
    String name = Exceptions.nameOf(caught);
    if (!failures.isEmpty()) {
      return failures.stream().anyMatch(failure -> Exceptions.lineage(failure).contains(name));
    }
    return isOutage(name) || (!blamesRequest(name) && shareLibrary(client, caught));
  }

  /**
   * Returns whether {@code caught} is an exception of the client's own library that an outage can
   * cause. It is, unless its name blames the request. Where the client's failures are listed, only
   * a subclass that is named for an outage adds to them.
   */
  public static boolean isOfClient(String client, boolean listed, String caught, TypeSymbol scope) {
    String name = Exceptions.nameOf(caught);
    return shareLibrary(client, caught)
        && Stream.of(client, caught).allMatch(type -> scope.named(type).symbol().isEmpty())
        && !blamesRequest(name)
        && (!listed || Guess.UNREACHABLE_EXCEPTION.matches(name));
  }

  /** Returns whether it is the answer of a system that is up, which a retry would get again. */
  public static boolean blamesRequest(String exception) {
    return blameOf(exception).isPresent();
  }

  /** Returns the guess by which an exception blames the request. */
  public static Optional<Guess> blameOf(String exception) {
    return Stream.of(Guess.BAD_RECORD_EXCEPTION, Guess.DUPLICATE_EXCEPTION, Guess.REFUSAL_EXCEPTION)
        .filter(guess -> guess.matches(exception))
        .findFirst();
  }

  private static boolean shareLibrary(String client, String caught) {
    String library = Thrown.libraryOf(client);
    return !library.isEmpty()
        && !library.equals("java.")
        && library.equals(Thrown.libraryOf(caught));
  }
}
