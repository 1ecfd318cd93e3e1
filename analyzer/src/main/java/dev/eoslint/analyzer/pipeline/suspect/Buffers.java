package dev.eoslint.analyzer.pipeline.suspect;

import dev.eoslint.analyzer.engine.query.FixedSuppliers;
import dev.eoslint.analyzer.engine.query.LazyGetters;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Method;
import dev.eoslint.analyzer.ir.TreeWalk;
import dev.eoslint.analyzer.knowledge.library.LibraryMethod;
import dev.eoslint.analyzer.knowledge.library.LibraryTypes;
import dev.eoslint.analyzer.knowledge.names.LibraryName;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.Suspect;
import dev.eoslint.analyzer.pipeline.call.Work;
import dev.eoslint.analyzer.pipeline.suspect.Operand.Trait;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol.FieldSymbol;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Finds record data that waits in memory for its work: in a queue, a reactive sink or a buffer. */
final class Buffers {

  /** The methods and functions of the drains. */
  final Set<Site> walked = new HashSet<>();

  private final SuspectPass pass;
  private final Map<List<Object>, List<Lead>> drains = new HashMap<>();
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

  private record Filling(Lead lead, List<FieldSymbol> holders, String type) {}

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
        Lead lead = pass.add(call.lead(kind, name, List.of()));
        call.summary().tasks.add(lead);
        filled.add(new Filling(lead, target.holders(), type));
      }
    }
  }

  /** The search does not know bulk requests, so it cannot see that one is sent in time. */
  void writtenOut(Set<Lead> earlier) {
    filled.stream()
        .filter(it -> earlier.contains(it.lead()) && LibraryName.BULK_REQUEST.matches(it.type()))
        .forEach(it -> it.lead().exempt(Exemption.AWAITED));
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
    filled.sort(Comparator.comparing(each -> each.lead().site()));
    for (Filling filling : filled) {
      Lead lead = filling.lead();
      List<FieldSymbol> holders = filling.holders();
      FieldSymbol field = holders.get(holders.size() - 1);
      lead.follows(firsts.computeIfAbsent(List.of(field, filling.type()), any -> lead.site()));
      List<Lead> drain = pass.pipeline.buffers.drainOf(field, isQueue(filling.type()), lead);
      drain.forEach(pass::add);
      List<Work> work = Lead.workOf(drain);
      // A set from which entries are removed by key is an index.
      boolean leavesByKey =
          !filling.type().endsWith("Set")
              && holders.stream().anyMatch(it -> pruned.contains(it.declaration().name()));
      boolean collects = !lead.name().endsWith(".put");
      lead.endangers(
          work.isEmpty() && collects && (emptied.contains(field) || leavesByKey) ? ownWork : work);
      if (lead.work().isEmpty() && lead.kind() == Suspect.Kind.BUFFER) {
        lead.exempt(Exemption.NOT_DRAINED);
      }
    }
  }

  /**
   * Returns the suspects of the code that empties {@code field}, such as a thread or a timer. A
   * queue is often read through a variable or by a worker, so each of its users is walked.
   */
  private List<Lead> drainOf(FieldSymbol field, boolean queue, Lead filling) {
    List<Lead> leads = new ArrayList<>();
    // A drain can fill its own buffer again.
    List<Lead> known = drains.putIfAbsent(List.of(field, queue), leads);
    if (known != null) {
      return known;
    }
    for (String name : namesOf(field)) {
      for (MethodSymbol user : usersOf(field.owner(), name)) {
        boolean empties = empties(user, name);
        if (user.owner().fieldInScope(name).orElse(field).equals(field)
            && (empties || (queue && !pass.runs(user)))) {
          SuspectPass drain = pass.ofDrain(user, filling);
          if (empties
              || drain.buffers.takesFromSomeQueue
              || drain.buffers.emptied.contains(field)) {
            walked.addAll(drain.walked());
            leads.addAll(withCallers(user, drain.leads(), filling, 3));
          }
        }
      }
    }
    leads.forEach(lead -> lead.follows(filling.site()));
    return leads;
  }

  /**
   * The callers of a method that only hands out the content do the work. Those of one that works on
   * it can still swallow the failure.
   */
  private List<Lead> withCallers(MethodSymbol method, List<Lead> own, Lead filling, int layers) {
    List<Site> work = Lead.workOf(own).stream().map(Work::site).toList();
    if (layers == 0
        || (work.isEmpty() && method.declaration().returnType().name().equals("void"))) {
      return own;
    }
    List<Lead> leads = new ArrayList<>(own);
    List<MethodSymbol> callers = usersOf(method.owner(), method.declaration().name());
    for (MethodSymbol caller : callers.stream().filter(it -> !pass.runs(it)).toList()) {
      SuspectPass drain = pass.ofDrain(caller, filling);
      if (drain.runs(method)) {
        List<Lead> outer = new ArrayList<>(drain.leads());
        if (!work.isEmpty()) {
          outer.removeIf(it -> it.work().stream().map(Work::site).noneMatch(work::contains));
        }
        walked.addAll(drain.walked());
        leads.addAll(withCallers(caller, outer, filling, layers - 1));
      }
    }
    return leads;
  }

  /** Returns the name of a field and those of its getters. */
  private static List<String> namesOf(FieldSymbol field) {
    String name = field.declaration().name();
    String type = field.declaration().type().simpleName();
    Stream<String> getters =
        field.owner().declaration().methods().stream()
            .filter(it -> it.returnType().simpleName().equals(type) && mentions(it, name))
            .map(Method::name);
    return Stream.concat(Stream.of(name), getters).distinct().toList();
  }

  private static boolean empties(MethodSymbol method, String name) {
    return TreeWalk.find(Expression.class, method.declaration())
        .flatMap(
            each ->
                each instanceof Expression.Call call && removes(call.name())
                    ? call.scope().stream()
                    : each instanceof Expression.Assignment store
                            && !method.declaration().isConstructor()
                            && !LazyGetters.isFirstValue(store, method.owner())
                        ? Stream.of(store.target())
                        : Stream.empty())
        .anyMatch(target -> names(FixedSuppliers.askedBy(target).orElse(target), name));
  }

  static List<MethodSymbol> usersOf(TypeSymbol owner, String name) {
    return owner.possibleUsersOf(name).filter(it -> mentions(it.declaration(), name)).toList();
  }

  private static boolean mentions(Method method, String name) {
    return method.mayMention(name)
        && TreeWalk.find(Expression.class, method).anyMatch(each -> names(each, name));
  }

  static boolean names(Expression code, String name) {
    return code.lastName().filter(name::equals).isPresent()
        || (code instanceof Expression.Call call && call.name().equals(name));
  }
}
