package dev.eoslint.analyzer.engine.interpreter;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.entry.ClientCallers;
import dev.eoslint.analyzer.engine.spi.LibrarySemantics;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.ir.Method;
import dev.eoslint.analyzer.ir.TypeName;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Decides which code matters for Kafka and is interpreted in full, and which can only contribute a
 * value and may be pruned. Code matters if it leads to a client, or if it is <em>watched</em>: it
 * runs in a transaction, in the processing of records, or on a thread that those start.
 */
final class Relevance {

  private static final Set<String> SETTINGS = Set.of("Map", "Properties", "HashMap");

  private final ClientCallers callers;
  private final List<LibrarySemantics> semantics;
  private final Map<TypeSymbol, Boolean> acting = new HashMap<>();
  private final Set<Site> watchedLoops = new HashSet<>();
  private final Set<Site> watchedCode = new HashSet<>();
  private int libraryCalls;
  private int clientCalls;

  Relevance(ClientCallers callers, List<LibrarySemantics> semantics) {
    this.callers = callers;
    this.semantics = List.copyOf(semantics);
  }

  /** Work that watched code has started on another thread. */
  private record HandedOver() implements Frame.WatchedScope {}

  /** Returns {@code detached}, the frame of what {@code starter} starts, watched if that is. */
  Frame handedOver(Frame detached, ExecutionContext starter) {
    return isWatched(starter) ? detached.inScope(new HandedOver()) : detached;
  }

  /**
   * Returns whether this code is watched: it runs in a transaction or in the processing of records.
   */
  boolean isWatched(ExecutionContext at) {
    Frame frame = at.frame();
    if (frame.isWatched()) {
      return true;
    } else if (at.state().watches(frame)) {
      // On another path, or in the next round, the poll may be out of view.
      frame.repetitions().stream().reduce((outer, inner) -> inner).ifPresent(watchedLoops::add);
      return true;
    }
    return !watchedLoops.isEmpty() && frame.loops().stream().anyMatch(watchedLoops::contains);
  }

  /** Says that a method, closure or loop starts. */
  void enters(Site code, ExecutionContext at) {
    if (at.frame().isWatched() || at.state().watches(at.frame())) {
      watchedCode.add(code);
    }
  }

  boolean wasWatched(Site code) {
    return watchedCode.contains(code);
  }

  void startExecution() {
    watchedLoops.clear();
  }

  boolean leadsToClient(MethodSymbol method) {
    return callers.contains(method);
  }

  boolean leadsToClient(TypeSymbol type) {
    return callers.containsMemberOf(type);
  }

  List<TypeSymbol> implementationsWithClients(TypeSymbol type, String method) {
    return callers.implementing(type, method);
  }

  static boolean holdCodeOrClient(List<AbstractValue> arguments, State state) {
    return arguments.stream().anyMatch(argument -> LibraryCalls.isTask(argument, state))
        || AbstractValue.referencesOf(arguments).stream()
            .anyMatch(id -> !state.statuses(id).isEmpty());
  }

  /**
   * Returns whether {@code method} returns, takes or fills what can be the settings of a client.
   */
  static boolean handlesSettings(MethodSymbol method) {
    Method declared = method.declaration();
    return isSettings(declared.returnType())
        || declared.parameters().stream().anyMatch(parameter -> isSettings(parameter.type()))
        || (declared.body().isPresent()
            && method.owner().declaration().fields().stream()
                .anyMatch(field -> field.type().simpleName().equals("Properties")));
  }

  static boolean isSettings(TypeName type) {
    return SETTINGS.contains(type.simpleName())
        && (type.arguments().isEmpty()
            || Set.of("String", "Object")
                .containsAll(type.arguments().stream().map(TypeName::simpleName).toList()));
  }

  /**
   * Returns whether the class of {@code method} holds a repository or a client of another system.
   */
  boolean mayAct(MethodSymbol method) {
    return acting.computeIfAbsent(
        method.owner(),
        owner ->
            owner.declaration().fields().stream()
                .map(field -> owner.resolve(field.type()))
                .anyMatch(this::isActedOn));
  }

  private boolean isActedOn(JavaType type) {
    return semantics.stream()
        .anyMatch(
            each -> type.symbol().map(each::provides).orElseGet(() -> each.actsOn(type.name())));
  }

  boolean isClient(JavaType type) {
    return callers.isClient(type);
  }

  /** The most significant kind of library that some code has called. */
  enum Reach {
    /** The JDK, and libraries that no dialect knows. */
    NOTHING,
    /** A library that a dialect knows, which may have an effect. */
    LIBRARY,
    CLIENT
  }

  /** A snapshot of the call counters, to find out later what was called since. */
  record Mark(int libraryCalls, int clientCalls) {}

  void note(Reach call) {
    libraryCalls += call == Reach.LIBRARY ? 1 : 0;
    clientCalls += call == Reach.CLIENT ? 1 : 0;
  }

  Mark mark() {
    return new Mark(libraryCalls, clientCalls);
  }

  Reach since(Mark start) {
    if (clientCalls > start.clientCalls()) {
      return Reach.CLIENT;
    }
    return libraryCalls > start.libraryCalls() ? Reach.LIBRARY : Reach.NOTHING;
  }
}
