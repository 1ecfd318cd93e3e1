package dev.eoslint.analyzer.dialect.effect.persistence;

import dev.eoslint.analyzer.dialect.effect.call.Draft;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.domain.Term;
import dev.eoslint.analyzer.engine.state.ConfigMap;
import dev.eoslint.analyzer.engine.state.HeapObject;
import dev.eoslint.analyzer.engine.state.State;
import java.util.List;
import java.util.Optional;

/** Finds the value of a statement's placeholder, also if that is a property of a parameter. */
record BoundParameters(Draft draft, State state) {

  /** Returns the value of a position from 1, of a name, or of a path such as {@code order.id}. */
  Optional<AbstractValue> valueOf(String placeholder) {
    boolean positional = placeholder.chars().allMatch(Character::isDigit);
    if (positional && JooqQuery.hasBuilt(draft)) {
      return new JooqQuery(draft).valueAt(Integer.parseInt(placeholder));
    } else if (positional || draft.parameter(placeholder).isPresent()) {
      return draft.parameter(placeholder);
    }
    List<String> path = List.of(placeholder.split("\\.", -1));
    Optional<AbstractValue> root = draft.parameter(path.get(0));
    // MyBatis and Spring's bean sources take the names from the only parameter.
    Optional<AbstractValue> value =
        root.isPresent() || draft.parameter("2").isPresent() ? root : draft.parameter("1");
    for (String name : path.subList(root.isPresent() ? 1 : 0, path.size())) {
      value = value.flatMap(owner -> property(owner, name));
    }
    return value;
  }

  private Optional<AbstractValue> property(AbstractValue owner, String name) {
    if (owner instanceof AbstractValue.Choice) {
      // After a find-or-create, the owner is a new object or a stored one.
      return owner.alternatives().stream()
          .filter(each -> !(each instanceof AbstractValue.Null))
          .map(each -> property(each, name).orElseGet(AbstractValue::opaque))
          .reduce(AbstractValue::join);
    } else if (owner instanceof AbstractValue.Opaque) {
      return Optional.of(
          AbstractValue.derivedFrom(owner.sources()).withTerm(Term.ofMember(owner, name)));
    }
    return state
        .object(owner, HeapObject.Instance.class)
        .map(object -> object.fields().get(name))
        .or(() ->
            ConfigMap.of(owner, state)
                .map(map -> map.entries().get(name))
                .map(entry -> entry.value()));
  }
}
