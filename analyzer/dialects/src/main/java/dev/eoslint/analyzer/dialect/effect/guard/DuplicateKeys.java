package dev.eoslint.analyzer.dialect.effect.guard;

import dev.eoslint.analyzer.dialect.effect.idempotency.KafkaTransactions;
import dev.eoslint.analyzer.dialect.effect.idempotency.SecondRun;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.query.CallStack;
import dev.eoslint.analyzer.engine.query.Syntax;
import dev.eoslint.analyzer.engine.spi.Engine;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.facts.Rejection;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Statement;
import dev.eoslint.analyzer.ir.TreeWalk;
import dev.eoslint.analyzer.knowledge.library.Exceptions;
import dev.eoslint.analyzer.knowledge.names.LibraryName;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import dev.eoslint.analyzer.symbols.TypedExpression;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The exceptions by which stores reject a duplicate, and the handlers that catch them. */
public final class DuplicateKeys {

  /** The SQL states of a violated constraint, and the error numbers of MySQL and SQL Server. */
  private static final Set<String> ERROR_CODES =
      Set.of("23", "23000", "23505", "1062", "2601", "2627");

  private DuplicateKeys() {}

  public static boolean isException(String qualifiedName) {
    return LibraryName.DUPLICATE_KEY_EXCEPTION.matches(qualifiedName);
  }

  /**
   * Returns whether a handler around {@code write} names a duplicate key. That shows that the store
   * has one, even if this client throws another exception for it.
   */
  public static boolean areCaught(Invocation write) {
    return caught(write, any -> true).isPresent();
  }

  /** Returns whether such a handler catches what the client of {@code write} throws. */
  static boolean areTaken(Invocation write) {
    return taken(write).isPresent();
  }

  /** Returns whether a call has a handler in its method for some client's duplicate key. */
  public static boolean expectsFailure(CallStack.Enclosing level) {
    return Syntax.handlersAround(level.call(), level.method())
        .flatMap(handler -> handler.types().stream())
        .anyMatch(type -> Rejection.PLAIN.caughtAs().contains(type.simpleName()));
  }

  /** Returns what {@code write} meets if a unique key has its value already. */
  public static SecondRun.Conflict conflict(
      SecondRun.OtherKey key, Rejection rejection, Invocation write) {
    return new SecondRun.Conflict(write.site(), key, areCaught(write), rejection);
  }

  /**
   * Treats an insert as a branch: a duplicate goes to the handler. Code that both ways reach is
   * therefore not guarded.
   */
  static void branch(Check claim, Invocation insert) {
    AbstractValue inserted = Checks.labelled(claim, AbstractValue.opaque(), insert);
    State rejected = insert.state().fork();
    insert.engine().decided(insert.site(), inserted, false, rejected);
    insert.engine().raise(new Engine.Raised(taken(insert).orElseThrow(), true, rejected));
    insert.engine().decided(insert.site(), inserted, true, insert.state());
  }

  private static Optional<String> taken(Invocation write) {
    List<String> classes = StoreLog.rejectionOf(write).caughtAs();
    return caught(write, name -> classes.contains(Exceptions.nameOf(name)));
  }

  private static Optional<String> caught(Invocation write, Predicate<String> fits) {
    return write.frame().handled().stream()
        .filter(fits)
        .filter(LibraryName.DUPLICATE_KEY_EXCEPTION::matches)
        .min(String::compareTo)
        .or(() ->
            Stream.of("java.sql.SQLException", "SQLException")
                .filter(write.frame().handled()::contains)
                .findFirst()
                .filter(any -> KafkaTransactions.surround(write) && testsErrorCode(write)));
  }

  /** Some drivers, such as PostgreSQL's, tell a duplicate only by the code of the exception. */
  private static boolean testsErrorCode(Invocation write) {
    return CallStack.around(write.site(), write.frame()).stream()
        .anyMatch(level ->
            Syntax.handlersAround(level.call(), level.method())
                .anyMatch(
                    handler -> namesErrorCode(handler.body(), level.method().owner(), write)));
  }

  /** The handler may leave the test to a helper, such as {@code isDuplicate(e)}. */
  private static boolean namesErrorCode(Statement handler, TypeSymbol in, Invocation write) {
    Stream<Expression> inHelpers =
        TreeWalk.find(Expression.Call.class, handler)
            .flatMap(call -> new TypedExpression(call, in).ownCallees().stream())
            .flatMap(helper -> helper.find(Expression.class));
    return Stream.concat(TreeWalk.find(Expression.class, handler), inHelpers)
        .filter(code -> code instanceof Expression.Literal || code.dottedName().isPresent())
        .flatMap(code -> write.evaluate(code, in).text().stream())
        .anyMatch(ERROR_CODES::contains);
  }
}
