package dev.eoslint.analyzer.pipeline.suspect;

import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Method;
import dev.eoslint.analyzer.ir.Statement;
import dev.eoslint.analyzer.ir.TreeWalk;
import dev.eoslint.analyzer.knowledge.names.Guess;
import dev.eoslint.analyzer.knowledge.names.LibraryName;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.Suspect;
import dev.eoslint.analyzer.pipeline.call.Work;
import dev.eoslint.analyzer.pipeline.suspect.Operand.Trait;
import dev.eoslint.analyzer.pipeline.suspect.Summary.Act;
import dev.eoslint.analyzer.symbols.JavaProject;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The part of the suspect pass that finds bulk writes, as to Elasticsearch, which report failed
 * items in a response or to a listener and do not throw. Such a write can lose records unless the
 * code acts on those failures.
 */
final class BulkWrites {

  private final SuspectPass pass;
  private final Map<Site, SuspectCandidate> writes = new LinkedHashMap<>();
  private final List<SuspectCandidate> batched = new ArrayList<>();

  /** The branches that test for failed items and then neither retry nor keep them. */
  private final List<Site> idle = new ArrayList<>();

  private boolean acts;
  private boolean flushes;

  BulkWrites(SuspectPass pass) {
    this.pass = pass;
  }

  void see(Call call, Optional<Work> work) {
    String type = call.target().typeName();
    if (LibraryName.BULK_PROCESSOR.matches(type)) {
      flushes |= Set.of("flush", "close", "awaitClose").contains(call.method());
      if (call.method().equals("add") && work.isPresent()) {
        String name = work.get().meaning().name();
        batched.add(pass.add(call.candidate(Suspect.Kind.BUFFER, name, List.of(work.get()))));
        if (batched.size() == 1) {
          listenerOf(call.scope().type()).ifPresent(it -> listen(it, call, work.get()));
        }
      }
    } else if (work.isPresent() && LibraryName.BULK_WRITE.matches(type + "#" + call.method())) {
      call.summary().acts.add(Act.WRITES_BULK);
      writes.putIfAbsent(call.site(), failureAt(call.site(), call, work.get()));
    } else if (!writes.isEmpty()
        && asks(call.method(), call.arguments().size())
        && idle.stream().noneMatch(branch -> branch.contains(call.site()))) {
      // The answer goes into a variable, a filter or a result, where code may act on it.
      acts = true;
    }
  }

  private static boolean asks(String method, int arguments) {
    return LibraryName.BULK_FAILURE_GETTER.matches(method)
        && (arguments == 0 || method.endsWith("For"));
  }

  private static SuspectCandidate failureAt(Site site, Call call, Work work) {
    String name = "failed items of " + work.meaning().name();
    return new SuspectCandidate(
            Suspect.Kind.HANDLER, site, name, call.scope().path(), List.of(work))
        .as(Suspect.Form.FAILED_ITEMS);
  }

  /** Returns whether an {@code if} asks for failed items, which makes it their handler. */
  boolean enter(Statement.If choice) {
    boolean handles =
        !writes.isEmpty()
            && TreeWalk.find(Expression.Call.class, choice)
                .filter(call -> choice.condition().site().contains(call.site()))
                .anyMatch(call -> asks(call.name(), call.arguments().size()));
    if (handles) {
      idle.add(choice.site());
    }
    return handles;
  }

  /** A request that is only sent once it is large enough keeps its records in the meantime. */
  void leave(Statement.If choice, boolean handles, Summary branches) {
    acts |= handles && reacts(branches, choice);
    if (!testsEmptiness(choice.condition())) {
      branches.acts.remove(Act.WRITES_BULK);
    }
  }

  private static boolean testsEmptiness(Expression test) {
    return test instanceof Expression.Unary
        || (test instanceof Expression.Binary count
            && !(count.left() instanceof Expression.Binary)
            && count.right() instanceof Expression.Literal limit
            && Set.of("0", "null").contains(limit.text()));
  }

  /** Code that only logs and counts treats a failed item like any other. */
  private static boolean reacts(Summary done, Statement code) {
    return !done.work.isEmpty()
        || done.acts.stream().anyMatch(act -> act != Act.WAITS)
        || CatchBlocks.holds(code, Statement.Break.class)
        || TreeWalk.find(Statement.Return.class, code).anyMatch(it -> it.value().isPresent())
        || TreeWalk.find(Expression.Assignment.class, code).findAny().isPresent()
        || TreeWalk.find(Expression.Call.class, code)
            .anyMatch(
                call -> call.scope().isEmpty() || Guess.BULK_FAILURE_REACTION.matches(call.name()));
  }

  /** Returns the only listener of the application. */
  private static Optional<TypeSymbol> listenerOf(TypeSymbol caller) {
    JavaProject project = caller.project();
    List<TypeSymbol> all =
        project.filesContaining("afterBulk").stream()
            .filter(file -> !file.test())
            .flatMap(file -> project.typesIn(file).stream())
            .flatMap(TypeSymbol::withAnonymous)
            .filter(type -> !callbacksOf(type).isEmpty())
            .distinct()
            .toList();
    return all.stream().findFirst().filter(any -> all.size() == 1);
  }

  private static List<Method> callbacksOf(TypeSymbol listener) {
    return listener.declaration().methods().stream()
        .filter(it -> it.name().equals("afterBulk") && it.body().isPresent())
        .toList();
  }

  /** One callback gets the failure of a whole request, and the other gets the response. */
  private void listen(TypeSymbol listener, Call add, Work work) {
    for (Method callback : callbacksOf(listener)) {
      SuspectCandidate candidate = failureAt(callback.site(), add, work);
      SuspectPass apart = new SuspectPass(pass.known, pass.consumes());
      apart.bulks.writes.put(candidate.site(), candidate);
      Summary done =
          apart.summarize(
              new MethodSymbol(listener, callback),
              Operand.of(Trait.LASTING),
              List.of(Operand.of(Trait.DATA)),
              add.scope().path());
      if (callback.parameters().stream()
          .anyMatch(it -> it.type().simpleName().equals("Throwable"))) {
        apart.bulks.idle.clear();
        apart.bulks.acts = reacts(done, callback.body().orElseThrow());
      }
      apart.bulks.finish(pass);
      pass.buffers.walked.addAll(apart.walked());
    }
  }

  /** Adds the suspects to a pass, now that all code is walked that could read a response. */
  void finish(SuspectPass into) {
    if (acts) {
      writes.values().forEach(candidate -> into.add(candidate).exempt(Exemption.READS_RESPONSE));
    } else {
      writes
          .values()
          .forEach(candidate -> into.add(idle.isEmpty() ? candidate : candidate.at(idle.get(0))));
    }
    if (flushes) {
      batched.forEach(candidate -> candidate.exempt(Exemption.AWAITED));
    }
  }
}
