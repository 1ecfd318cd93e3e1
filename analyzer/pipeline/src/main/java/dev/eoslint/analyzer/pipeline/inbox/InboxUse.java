package dev.eoslint.analyzer.pipeline.inbox;

import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.facts.LibraryCalls.Call;
import dev.eoslint.analyzer.facts.Occurrence;
import dev.eoslint.analyzer.model.CallStep;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.pipeline.program.FlowCode;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A call of an inbox class. Users may rename and change the class, so it is known by what it does:
 * it takes a function, and runs that in a transaction in which it also reads and writes a table.
 *
 * @param call the call in the user's code
 * @param method the method of the class that it enters
 */
record InboxUse(Occurrence call, MethodSymbol method) {

  /** Returns the calls that a listener makes, sorted by the calls that lead to them. */
  static List<InboxUse> allOf(FlowCode code) {
    List<InboxUse> candidates =
        DatabaseAccess.callsOf(code)
            .filter(call -> call.name().startsWith("TransactionTemplate.execute"))
            .flatMap(call -> around(call).stream())
            .sorted(Comparator.comparing(use -> use.call.way().toString()))
            .toList();
    if (candidates.isEmpty()) {
      return candidates;
    }
    List<DatabaseAccess> accesses = DatabaseAccess.allOf(code);
    return candidates.stream()
        .filter(use -> use.own(accesses).anyMatch(DatabaseAccess::writes))
        .filter(use -> use.own(accesses).anyMatch(access -> !access.writes()))
        .toList();
  }

  /** Returns the call that has entered the class of a template, if it passes a function. */
  private static Optional<InboxUse> around(Call transaction) {
    Frame frame = transaction.frame();
    Site type = frame.type().declaration().site();
    List<CallStep> path = frame.path();
    int depth = path.size() - 1;
    while (depth >= 0 && type.contains(path.get(depth).site())) {
      depth--;
    }
    if (depth < 0) {
      return Optional.empty();
    }
    CallStep step = path.get(depth);
    return frame.entered().stream()
        .filter(method -> method.isCalleeOf(step) && method.owner().equals(frame.type()))
        .filter(method -> method.parameterTypes().anyMatch(InboxUse::isFunction))
        .findFirst()
        .map(method -> new InboxUse(new Occurrence(step.site(), frame), method));
  }

  private static boolean isFunction(JavaType type) {
    return type.symbol()
        .map(declared -> declared.isInterface() && declared.declaredMethods().count() == 1)
        .orElseGet(() ->
            type.name().startsWith("java.util.function.")
                || type.is("java.lang.Runnable")
                || type.is("java.util.concurrent.Callable"));
  }

  TypeSymbol type() {
    return method.owner();
  }

  /** Returns whether something runs during this call, in the class or in the work. */
  boolean contains(Occurrence other) {
    List<Site> mine = call.way();
    List<Site> theirs = other.way();
    return theirs.size() > mine.size() && theirs.subList(0, mine.size()).equals(mine);
  }

  /** Returns whether something is part of the function that this call is given. */
  boolean runs(Occurrence other) {
    return contains(other) && !type().declaration().site().contains(other.site());
  }

  /** Returns the statements of the class itself. */
  Stream<DatabaseAccess> own(List<DatabaseAccess> accesses) {
    return accesses.stream().filter(access -> contains(access.at()) && !runs(access.at()));
  }
}
