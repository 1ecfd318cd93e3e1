package dev.eoslint.analyzer.dialect.effect.idempotency;

import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.knowledge.names.Guess;
import dev.eoslint.analyzer.knowledge.names.Words;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;

/** Names that say what something is for. */
public final class IdempotencyNames {

  private static final Set<String> PRECONDITIONS = Set.of("ifmatch", "ifnonematch");

  private IdempotencyNames() {}

  /** Returns whether a header of this name lets the receiver recognise a repetition. */
  public static boolean isKeyHeader(String name) {
    String plain = Words.joined(name);
    return Guess.IDEMPOTENCY_NAME.matches(plain) || Guess.KEY_HEADER.matches(plain);
  }

  /** As {@link #isKeyHeader}, without the request ids that interceptors add for tracing. */
  public static boolean isExplicitKeyHeader(String name) {
    return isKeyHeader(name) && !isPrecondition(name) && !isTracingHeader(name);
  }

  /** Returns whether a header of this name usually only traces a request. */
  private static boolean isTracingHeader(String name) {
    return Guess.TRACING_HEADER.matches(Words.joined(name));
  }

  /**
   * Returns whether a key of this name has no other use. A request id may only serve tracing, and a
   * retry can fetch a new version for {@code If-Match}.
   */
  public static boolean promisesDeduplication(String key) {
    String plain = Words.joined(key);
    return !Guess.TRACING_HEADER.matches(plain) && !plain.equals("ifmatch");
  }

  /**
   * Returns whether a field of a request body with this name lets the receiver recognize a
   * repetition.
   */
  public static boolean isKeyField(String name) {
    String plain = Words.joined(name);
    return Guess.IDEMPOTENCY_NAME.matches(plain) || Guess.KEY_FIELD.matches(plain);
  }

  /** Returns whether a request body that holds {@code text} seems to have such a field. */
  static boolean holdsKeyField(String text) {
    return Guess.KEY_IN_BODY.matches(text.toLowerCase(Locale.ROOT));
  }

  /** Returns whether the file of one of {@code methods} speaks of an idempotency key. */
  public static boolean isKeyNamedIn(List<MethodSymbol> methods) {
    return methods.stream()
        .map(MethodSymbol::owner)
        .distinct()
        .map(TypeSymbol::fileText)
        .anyMatch(Guess.KEY_IN_CODE::matches);
  }

  /** Returns whether one of {@code methods} has a variable or call that is named for such a key. */
  public static boolean isKeyUsedIn(List<MethodSymbol> methods) {
    return methods.stream()
        .flatMap(method -> method.find(Expression.class))
        .flatMap(code ->
            code instanceof Expression.Call call
                ? Stream.of(call.name())
                : code.simpleName().stream())
        .anyMatch(Guess.KEY_IN_CODE::matches);
  }

  /** Returns whether a method makes, gets or takes a key, as {@code setIdempotencyKey} does. */
  public static boolean handlesKey(String method) {
    return Guess.KEY_METHOD.matches(Words.joined(method));
  }

  /** Returns whether the value of such a field comes right after {@code text}. */
  static boolean endsWithKeyField(String text) {
    return holdsKeyField(
        text.substring(Math.max(text.lastIndexOf(','), text.lastIndexOf('&')) + 1));
  }

  /** Returns whether the header makes a request conditional, whatever its value. */
  public static boolean isPrecondition(String header) {
    return PRECONDITIONS.contains(Words.joined(header));
  }

  /** Returns whether a table, class, method or key of this name seems to list processed records. */
  public static boolean isInbox(String name) {
    return Guess.INBOX_NAME.matches(Words.inSnakeCase(name));
  }

  /** Returns whether a table of this name seems to hold how far records were read. */
  public static boolean holdsPositions(String table) {
    return Guess.OFFSET_TABLE.matches(Words.inSnakeCase(table));
  }

  /**
   * Returns whether counting a field up is bookkeeping, and changes no amount. Only the version of
   * optimistic locking is.
   */
  public static boolean isBookkeeping(String field) {
    return Guess.LOCKING_FIELD.matches(Words.joined(field));
  }

  /** Returns whether a query condition or finder name selects rows by how far they have got. */
  public static boolean isStatus(String condition) {
    return Guess.STATUS_CONDITION.matches(Words.inSnakeCase(condition));
  }
}
