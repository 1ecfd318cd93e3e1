package dev.eoslint.analyzer.facts;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.facts.CallMeanings.Place;
import dev.eoslint.analyzer.knowledge.names.Words;
import dev.eoslint.analyzer.model.CallStep;
import dev.eoslint.analyzer.model.Site;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The library calls of one execution, with what only their operands show. */
public final class LibraryCalls {
  private final Map<Site, Map<List<CallStep>, Call>> calls = new HashMap<>();

  /** What the operands of a call make of it. */
  public enum Role {
    NONE,
    PARSES_RECORD,
    SETS_KEY,
    COMMAND,
    /** All its arguments are constants, and it has at least one. */
    CONSTANT,
    /** Its failure goes to a fallback. */
    FALLS_BACK,
    /** A transaction template that does not join. */
    NEW_TRANSACTION,
    /** A transaction template whose manager leaves the rollback to the transaction's owner. */
    JOINS_WITHOUT_MARK
  }

  /**
   * A call. Its type is qualified, and empty if it is not known.
   *
   * @param takesObject whether its first argument is an object or a function of the program
   * @param operands the receiver, if there is one, and the arguments at its first visit
   */
  public record Call(
      Site site,
      String type,
      String method,
      int arguments,
      boolean takesObject,
      Role role,
      Frame frame,
      List<AbstractValue> operands) {
    public Occurrence at() {
      return new Occurrence(site, frame);
    }

    public String simpleType() {
      return Words.afterLastDot(type);
    }

    public String name() {
      return type.isEmpty() ? method : simpleType() + "." + method;
    }
  }

  /** Adds the first visit of a call in its calling context. */
  public void add(Invocation call, Supplier<Role> role) {
    Map<List<CallStep>, Call> here =
        calls.computeIfAbsent(call.site(), site -> new LinkedHashMap<>());
    here.computeIfAbsent(
        call.frame().path(),
        path ->
            new Call(
                call.site(),
                call.typeName(),
                call.method(),
                call.arguments().size(),
                call.arguments().stream().limit(1).anyMatch(first -> !first.references().isEmpty()),
                role.get(),
                call.frame(),
                Stream.concat(call.receiver().stream(), call.arguments().stream()).toList()));
  }

  public Optional<Call> at(Place place) {
    return Optional.ofNullable(calls.getOrDefault(place.site(), Map.of()).get(place.path()));
  }

  /** Returns where the call of this {@link Call#name name} is made. */
  public Stream<Site> sitesOf(String name) {
    return calls.keySet().stream()
        .filter(site -> at(site).anyMatch(call -> call.name().equals(name)));
  }

  /** Returns the call at {@code site} in each context. */
  public Stream<Call> all() {
    return calls.values().stream().flatMap(each -> each.values().stream());
  }

  public Stream<Call> at(Site site) {
    return calls.getOrDefault(site, Map.of()).values().stream();
  }
}
