package dev.eoslint.analyzer.pipeline.suspect;

import dev.eoslint.analyzer.engine.record.Visit;
import dev.eoslint.analyzer.model.DeadBranch;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.Suspect;
import dev.eoslint.analyzer.pipeline.call.CallDefaults;
import dev.eoslint.analyzer.pipeline.call.KnownCalls;
import dev.eoslint.analyzer.pipeline.program.FlowCode;
import dev.eoslint.analyzer.pipeline.program.Programs;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Finds the sends and side effects that code would lead to which the interpreter took for
 * unreachable, so that they can be listed for the user. The interpreter has not been there, so a
 * suspect pass follows all its calls by their declared types.
 */
public final class SkippedCalls implements KnownCalls {

  private final FlowCode code;
  private final CallDefaults defaults;
  private final KnownCalls known;
  private final Map<String, Set<Site>> skippedByFile = new HashMap<>();
  private final Map<String, Map<Site, Set<Site>>> calleesByFile = new HashMap<>();
  private final Map<Site, DeadBranch.Call> work = new TreeMap<>();

  public SkippedCalls(FlowCode code, CallDefaults defaults, List<Site> dead) {
    this.code = code;
    this.defaults = defaults;
    this.known = new FlowCalls(code, defaults);
    dead.forEach(this::skip);
  }

  private void skip(Site region) {
    skippedByFile.computeIfAbsent(region.file(), first -> new HashSet<>()).add(region);
  }

  public void walk(List<Programs.Plan> plans) {
    for (Programs.Plan plan : Suspects.partsOf(code, plans)) {
      SuspectPass pass = new SuspectPass(this, !code.onlyProduces());
      Suspects.walk(plan, pass);
      pass.candidates().stream()
          .filter(candidate -> candidate.kind() == Suspect.Kind.CALL)
          .flatMap(candidate -> candidate.work().stream())
          .filter(call -> call.meaning().role() != Role.READ)
          .forEach(call ->
              work.put(call.site(), new DeadBranch.Call(call.site(), call.meaning().name())));
    }
  }

  /** Returns the work in some code and in all that it calls, in the order of the sites. */
  public List<DeadBranch.Call> workFrom(Site start) {
    Set<Site> reached = new HashSet<>(Set.of(start));
    Deque<Site> open = new ArrayDeque<>(reached);
    while (!open.isEmpty()) {
      Site caller = open.pop();
      calleesByFile
          .getOrDefault(caller.file(), Map.of())
          .forEach((call, methods) -> {
            if (caller.contains(call)) {
              methods.stream().filter(reached::add).forEach(open::add);
            }
          });
    }
    Map<String, Set<Site>> reachedByFile =
        reached.stream().collect(Collectors.groupingBy(Site::file, Collectors.toSet()));
    return work.values().stream().filter(call -> isIn(reachedByFile, call.site())).toList();
  }

  private static boolean isIn(Map<String, Set<Site>> regionsByFile, Site call) {
    return regionsByFile.getOrDefault(call.file(), Set.of()).stream()
        .anyMatch(region -> region.contains(call));
  }

  /** In a jar, only a record is worth decompiling further classes for. */
  @Override
  public boolean isSkipped(Site call) {
    return call.library().isEmpty() && isIn(skippedByFile, call);
  }

  @Override
  public void enters(Site call, MethodSymbol method) {
    // A generated method has the site of its whole class.
    if (!method.declaration().isGenerated()) {
      calleesByFile
          .computeIfAbsent(call.file(), first -> new HashMap<>())
          .computeIfAbsent(call, first -> new HashSet<>())
          .add(method.declaration().site());
      if (isSkipped(call)) {
        skip(method.declaration().site());
      }
    }
  }

  @Override
  public List<Visit> visitsOf(Site call, String method) {
    return known.visitsOf(call, method);
  }

  @Override
  public Optional<Meaning> observed(Site call) {
    return known.observed(call);
  }

  @Override
  public Meaning assumed(OutwardCall call, boolean visited) {
    Meaning meaning = known.assumed(call, visited);
    boolean idle = meaning.role() == Role.NONE || meaning.role() == Role.READ;
    return idle && !visited && mayAct(call) ? Meaning.of(Role.WORK, call.name(), "") : meaning;
  }

  /**
   * The suspects leave out a sender's effects and those without record data, and verdicts do not.
   */
  private boolean mayAct(OutwardCall call) {
    return !CallDefaults.isQuery(call)
        && (defaults.isListedToAct(call)
            || defaults.of(call).filter(risk -> call.dropped() || risk.isWork(false)).isPresent());
  }

  @Override
  public Optional<Meaning> ifAwaited(OutwardCall call) {
    return known.ifAwaited(call);
  }
}
