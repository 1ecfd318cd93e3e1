package dev.eoslint.analyzer.engine.domain;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The mutable part of an abstract state that maps the local variables of the current method call to
 * their values. It also keeps those of the callers, as {@link Locals}, to restore them on return.
 */
public final class LocalVariables {

  private SharedMap<String, AbstractValue> values;
  private int activation;
  private Optional<Locals> caller;

  private LocalVariables(
      SharedMap<String, AbstractValue> values, int activation, Optional<Locals> caller) {
    this.values = values;
    this.activation = activation;
    this.caller = caller;
  }

  /** Returns the variables of no call. */
  public static LocalVariables none() {
    return new LocalVariables(SharedMap.empty(), 0, Optional.empty());
  }

  public LocalVariables copy() {
    return new LocalVariables(values.copy(), activation, caller);
  }

  public Optional<AbstractValue> get(String name) {
    return values.get(name);
  }

  public void put(String name, AbstractValue value) {
    values.put(name, value);
  }

  public void remove(String name) {
    values.remove(name);
  }

  public void keep(Set<String> names) {
    values.removeKeysIf(name -> !names.contains(name));
  }

  /** Returns the variables by name, which may change later. */
  public Map<String, AbstractValue> view() {
    return values.view();
  }

  /** Returns the number that identifies the current call; later calls have greater ones. */
  public int activation() {
    return activation;
  }

  /** Returns the variables of the calling method. */
  public Optional<Locals> caller() {
    return caller;
  }

  public Locals snapshot() {
    return new Locals(values.copy().view(), activation, caller);
  }

  public void enter(Map<String, AbstractValue> arguments, int newActivation) {
    caller = Optional.of(snapshot());
    values = SharedMap.of(arguments);
    activation = newActivation;
  }

  public void restore(Locals locals) {
    values = SharedMap.of(locals.variables());
    activation = locals.activation();
    caller = locals.caller();
  }

  /** Joins the variables that both paths have, and drops the others. */
  public void joinWith(LocalVariables other) {
    if (values.isUnchangedFrom(other.values)) {
      return;
    }
    Map<String, AbstractValue> common = new LinkedHashMap<>();
    values
        .view()
        .forEach((name, value) ->
            other.get(name).ifPresent(there -> common.put(name, AbstractValue.join(value, there))));
    values = SharedMap.of(common);
  }

  /** Gives the object {@code id} the name {@code name}. */
  public void rename(int id, int name) {
    Map.copyOf(values.view())
        .forEach((variable, value) -> {
          if (value.references().contains(id)) {
            values.put(variable, value.renamed(id, name));
          }
        });
  }
}
