package dev.eoslint.analyzer.pipeline.suspect;

import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Statement;
import dev.eoslint.analyzer.ir.TreeWalk;
import dev.eoslint.analyzer.knowledge.library.ReactiveOperator;
import dev.eoslint.analyzer.knowledge.library.ReactiveOperator.Kind;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol.FieldSymbol;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Finds the functions that subscribe to a Reactor sink in a field, and tells whether emitted
 * elements can wait in memory for them. By default they run inside the call that emits; otherwise
 * the suspect pass treats the sink as a queue.
 */
final class SinkReaders {
  private static final Set<Kind> IN_PLACE =
      Set.of(Kind.MAP, Kind.OBSERVE, Kind.FILTER, Kind.SELECT, Kind.PASS, Kind.SUBSCRIBE);

  /** The functions that get the elements, with their methods. */
  final Map<Expression, MethodSymbol> functions = new LinkedHashMap<>();

  /** Whether elements can wait: for another thread, an operator or a reader that is not known. */
  boolean mayWait;

  SinkReaders(FieldSymbol sink) {
    FieldReads reads = new FieldReads(sink);
    boolean read = false;
    for (MethodSymbol user : reads.users()) {
      for (Expression.Call flux : callsIn(user).filter(it -> it.name().equals("asFlux")).toList()) {
        if (user.part(flux).receiver().filter(reads::include).isPresent()) {
          read = true;
          follow(flux, user, 3);
        }
      }
    }
    mayWait |= !read;
  }

  private void follow(Expression.Call flux, MethodSymbol in, int layers) {
    Optional<Expression.Call> next =
        callsIn(in).filter(it -> it.scope().equals(Optional.of(flux))).findFirst();
    if (next.isPresent()) {
      Kind kind = ReactiveOperator.ofReactor(next.get().name()).kind();
      mayWait |= !IN_PLACE.contains(kind);
      int taken = kind == Kind.PASS || kind == Kind.SELECT ? 0 : 1;
      next.get().arguments().stream().limit(taken).forEach(it -> functions.put(it, in));
      if (kind != Kind.SUBSCRIBE) {
        follow(next.get(), in, layers);
      }
    } else if (layers > 0 && isGetterOf(flux, in)) {
      for (MethodSymbol user : Buffers.callersOf(in).toList()) {
        callsIn(user)
            .filter(it -> user.part(it).mayCall(in))
            .forEach(it -> follow(it, user, layers - 1));
      }
    } else {
      mayWait = true;
    }
  }

  /** A framework subscribes to what an annotated method returns, at a pace of its own. */
  private static boolean isGetterOf(Expression flux, MethodSymbol method) {
    var code = method.declaration();
    return code.annotations().stream().allMatch(it -> it.simpleName().equals("Override"))
        && TreeWalk.find(Statement.Return.class, code.body().orElseThrow())
            .anyMatch(exit -> exit.value().equals(Optional.of(flux)));
  }

  private static Stream<Expression.Call> callsIn(MethodSymbol method) {
    return TreeWalk.find(Expression.Call.class, method.declaration().body().orElseThrow());
  }
}
