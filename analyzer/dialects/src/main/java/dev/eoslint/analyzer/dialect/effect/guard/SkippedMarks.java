package dev.eoslint.analyzer.dialect.effect.guard;

import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.query.Syntax;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.typestate.PathFact;
import dev.eoslint.analyzer.model.CallStep;
import dev.eoslint.analyzer.model.Site;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Finds the checks that do not guard a catch block: the failure has come before their mark was
 * written, so a retry passes the check and fails in the same way.
 */
final class SkippedMarks {
  /** For each write of a mark, the calls that lead to it. */
  private final Map<Check, Set<List<Site>>> writes = new HashMap<>();

  private record Marked(Check check) implements PathFact {}

  void addMark(Check check, Invocation write) {
    writes
        .computeIfAbsent(check, first -> new HashSet<>())
        .add(
            Stream.concat(
                    write.frame().path().stream().map(CallStep::site), Stream.of(write.site()))
                .toList());
    if (!write.frame().handled().isEmpty()) {
      write.state().addFact(new Marked(check));
    }
  }

  /** Returns a test for the checks before {@code effect}, to be asked once all code has run. */
  Predicate<Check> at(Invocation effect) {
    List<Site> failed =
        effect
            .frame()
            .scopes(Frame.ExceptionHandler.class)
            .flatMap(handler -> tryBlockOf(handler.site(), effect.frame()))
            .toList();
    if (failed.isEmpty()) {
      return check -> false;
    }
    List<Marked> made = effect.state().allStatuses(Marked.class);
    return check ->
        check.kind() == Check.Kind.LOOKUP
            && writes.containsKey(check)
            && !made.contains(new Marked(check))
            && writes.getOrDefault(check, Set.of()).stream()
                .allMatch(calls ->
                    failed.stream().anyMatch(block -> calls.stream().anyMatch(block::contains)));
  }

  private static Stream<Site> tryBlockOf(Site handler, Frame frame) {
    return Syntax.methodAround(handler, frame).stream()
        .flatMap(method -> Syntax.failedBefore(handler, method));
  }
}
