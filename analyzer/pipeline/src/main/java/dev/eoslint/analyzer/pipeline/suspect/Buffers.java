package dev.eoslint.analyzer.pipeline.suspect;

import dev.eoslint.analyzer.engine.query.FixedSuppliers;
import dev.eoslint.analyzer.engine.query.LazyGetters;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.knowledge.library.LibraryMethod;
import dev.eoslint.analyzer.knowledge.library.LibraryTypes;
import dev.eoslint.analyzer.knowledge.names.LibraryName;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.Suspect;
import dev.eoslint.analyzer.pipeline.call.Work;
import dev.eoslint.analyzer.pipeline.suspect.Operand.Trait;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol.FieldSymbol;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The part of the suspect pass that finds record data waiting in memory, in a queue, a reactive
 * sink or a buffer, where a crash after the offset commit would lose it. It also finds the code
 * that empties the buffer (its drain), to learn which sends and writes are at risk.
 */
final class Buffers {

  /** The methods and functions of the drains. */
  final Set<Site> walked = new HashSet<>();

  private final SuspectPass pass;
  private final Map<List<Object>, List<SuspectCandidate>> drains = new HashMap<>();
  private final List<Filling> filled = new ArrayList<>();

  /** The fields that the walked code empties. */
  private final Set<FieldSymbol> emptied = new HashSet<>();

  /**
   * The names of the maps from which it removes an entry, with all that was collected there. Two
   * beans can share one map.
   */
  private final Set<String> pruned = new HashSet<>();

  /** Whether it takes from a queue whose field is not known, such as that of a worker. */
  private boolean takesFromSomeQueue;

  private record Filling(SuspectCandidate candidate, List<FieldSymbol> holders, String type) {}

  Buffers(SuspectPass pass) {
    this.pass = pass;
  }

  void see(Call call) {
    Operand target = call.target();
    String type = target.typeName();
    boolean channel =
        LibraryTypes.isConcurrentQueue(type) || LibraryName.REACTOR_SINK.matches(type);
    if (removes(call.method()) || (call.method().equals("remove") && isQueue(type))) {
      emptied(target, call.summary());
      takesFromSomeQueue |= isQueue(type) && target.holders().isEmpty();
    } else if (call.method().equals("remove") && type.endsWith("Map")) {
      target.holders().forEach(field -> pruned.add(field.declaration().name()));
    } else if (adds(call.method()) && collects(type) && !target.is(Trait.LASTING)) {
      // The code that follows reads what a handler has put there.
      if (target.is(Trait.CAPTURED)) {
        call.summary().acts.add(Summary.Act.SIGNALS);
      }
    } else if ((adds(call.method()) || call.method().equals("operations"))
        && call.getsData()
        && (channel || collects(type))
        && call.arguments().stream().noneMatch(Buffers::isBookkeeping)) {
      boolean holdsObjects = !type.startsWith("java.lang.") && !call.getsFailure();
      if (holdsObjects
          && call.arguments().stream().anyMatch(it -> it.isData() && it.type().isPresent())) {
        call.summary().acts.add(Summary.Act.KEEPS);
      }
      if (target.is(Trait.LASTING) && !target.holders().isEmpty()) {
        FieldSymbol field = target.holders().get(target.holders().size() - 1);
        String name = field.declaration().name() + "." + call.method();
        if (LibraryName.REACTOR_SINK.matches(type) && pass.calls.buses.emit(call, name, field)) {
          return;
        }
        Suspect.Kind kind = channel ? Suspect.Kind.QUEUE : Suspect.Kind.BUFFER;
        SuspectCandidate candidate = pass.add(call.candidate(kind, name, List.of()));
        call.summary().tasks.add(candidate);
        filled.add(new Filling(candidate, target.holders(), type));
      }
    }
  }

  /** The search does not know bulk requests, so it cannot see that one is sent in time. */
  void writtenOut(Set<SuspectCandidate> earlier) {
    filled.stream()
        .filter(
            it -> earlier.contains(it.candidate()) && LibraryName.BULK_REQUEST.matches(it.type()))
        .forEach(it -> it.candidate().exempt(Exemption.AWAITED));
  }

  private static boolean adds(String method) {
    return LibraryMethod.INSERTS.has(method)
        || LibraryMethod.EMITS.has(method)
        || method.equals("append");
  }

  private static boolean removes(String method) {
    return LibraryMethod.TAKES.has(method) || method.equals("clear") || method.equals("setLength");
  }

  private static boolean collects(String type) {
    return LibraryTypes.isCollection(type)
        || type.startsWith("java.lang.StringB")
        || LibraryName.BULK_REQUEST.matches(type);
  }

  private static boolean isBookkeeping(Operand value) {
    // A string in a field is a prefix or a separator, which a buffer of text gets beside records.
    return !value.unfinished().isEmpty()
        || (value.isLastingField() && value.typeName().equals("java.lang.String"))
        || LibraryName.COMMIT_BOOKKEEPING_TYPE.matches(value.typeName());
  }

  private static boolean isQueue(String type) {
    return collects(type) && (type.endsWith("Queue") || type.endsWith("Deque"));
  }

  void emptied(Operand target, Summary summary) {
    if (!pass.pipeline.equals(pass) && collects(target.typeName())) {
      summary.acts.add(Summary.Act.EMPTIES);
    }
    target.holders().stream().reduce((outer, inner) -> inner).ifPresent(emptied::add);
  }

  /**
   * Gives each buffer the work that its content waits for. A collection that nothing empties is a
   * cache or a view.
   *
   * @param ownWork the work of the pipeline itself
   */
  void findDrains(List<Work> ownWork) {
    Map<List<Object>, Site> firsts = new HashMap<>();
    filled.sort(Comparator.comparing(each -> each.candidate().site()));
    for (Filling filling : filled) {
      SuspectCandidate candidate = filling.candidate();
      List<FieldSymbol> holders = filling.holders();
      FieldSymbol field = holders.get(holders.size() - 1);
      candidate.follows(
          firsts.computeIfAbsent(List.of(field, filling.type()), any -> candidate.site()));
      List<SuspectCandidate> drain =
          pass.pipeline.buffers.drainOf(field, isQueue(filling.type()), candidate);
      drain.forEach(pass::add);
      List<Work> work = SuspectCandidate.workOf(drain);
      // A set from which entries are removed by key is an index.
      boolean leavesByKey =
          !filling.type().endsWith("Set")
              && holders.stream().anyMatch(it -> pruned.contains(it.declaration().name()));
      boolean collects = !candidate.name().endsWith(".put");
      candidate.endangers(
          work.isEmpty() && collects && (emptied.contains(field) || leavesByKey) ? ownWork : work);
      if (candidate.work().isEmpty() && candidate.kind() == Suspect.Kind.BUFFER) {
        candidate.exempt(Exemption.NOT_DRAINED);
      }
    }
  }

  /**
   * Returns the suspects of the code that empties {@code field}, such as a thread or a timer. A
   * queue is often read through a variable or by a worker, so each of its users is walked.
   */
  private List<SuspectCandidate> drainOf(
      FieldSymbol field, boolean queue, SuspectCandidate filling) {
    List<SuspectCandidate> candidates = new ArrayList<>();
    // A drain can fill its own buffer again.
    List<SuspectCandidate> known = drains.putIfAbsent(List.of(field, queue), candidates);
    if (known != null) {
      return known;
    }
    FieldReads reads = new FieldReads(field);
    for (MethodSymbol user : reads.users()) {
      boolean empties = empties(user, reads);
      if (empties || (queue && !pass.runs(user))) {
        SuspectPass drain = pass.ofDrain(user, filling);
        if (empties || drain.buffers.takesFromSomeQueue || drain.buffers.emptied.contains(field)) {
          walked.addAll(drain.walked());
          candidates.addAll(withCallers(user, drain.candidates(), filling, 3));
        }
      }
    }
    candidates.forEach(candidate -> candidate.follows(filling.site()));
    return candidates;
  }

  /**
   * The callers of a method that only hands out the content do the work. Those of one that works on
   * it can still swallow the failure.
   */
  private List<SuspectCandidate> withCallers(
      MethodSymbol method, List<SuspectCandidate> own, SuspectCandidate filling, int layers) {
    List<Site> work = SuspectCandidate.workOf(own).stream().map(Work::site).toList();
    if (layers == 0
        || (work.isEmpty() && method.declaration().returnType().name().equals("void"))) {
      return own;
    }
    List<SuspectCandidate> candidates = new ArrayList<>(own);
    for (MethodSymbol caller : callersOf(method).filter(it -> !pass.runs(it)).toList()) {
      SuspectPass drain = pass.ofDrain(caller, filling);
      if (drain.runs(method)) {
        List<SuspectCandidate> outer = new ArrayList<>(drain.candidates());
        if (!work.isEmpty()) {
          outer.removeIf(it -> it.work().stream().map(Work::site).noneMatch(work::contains));
        }
        walked.addAll(drain.walked());
        candidates.addAll(withCallers(caller, outer, filling, layers - 1));
      }
    }
    return candidates;
  }

  private static boolean empties(MethodSymbol method, FieldReads buffer) {
    return method
        .find(Expression.class)
        .flatMap(each ->
            each instanceof Expression.Call call && removes(call.name())
                ? call.scope().stream()
                : each instanceof Expression.Assignment store
                        && !method.declaration().isConstructor()
                        && !LazyGetters.isFirstValue(store, method.owner())
                    ? Stream.of(store.target())
                    : Stream.empty())
        .anyMatch(
            target -> buffer.include(method.part(FixedSuppliers.askedBy(target).orElse(target))));
  }

  static Stream<MethodSymbol> callersOf(MethodSymbol method) {
    return method
        .owner()
        .possibleUsersOf(method.declaration().name())
        .filter(it -> it.mayCall(method));
  }
}
