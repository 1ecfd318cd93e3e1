package dev.eoslint.analyzer.engine.jdk;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.state.Constants;
import dev.eoslint.analyzer.engine.state.HeapObject;
import dev.eoslint.analyzer.engine.state.HeapObject.Instance;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.Value;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Converts between abstract map keys (strings and enum constants) and the string names under which
 * a {@code ConfigMap} stores them. It also picks the source location at which an entry is reported.
 */
final class MapKeys {
  private static final String PLACEHOLDER = "${";

  private MapKeys() {}

  /** Returns the name of {@code key}, if it is known which keys it equals. */
  static Optional<String> name(AbstractValue key, State state) {
    return key.text()
        .or(() ->
            state
                .object(key, Instance.class)
                .flatMap(object ->
                    object
                        .constant()
                        .flatMap(AbstractValue::text)
                        .map(constant -> Constants.nameOf(object.enumType(), constant))));
  }

  /**
   * Returns the name under which {@code value} is put. A constant of another library is a key of
   * its own, and none of Kafka's. Of the objects under the constants of an enum, only functions and
   * strategies are told apart.
   */
  static Optional<String> nameToPut(AbstractValue key, AbstractValue value, State state) {
    return ((value.references().isEmpty() || isCode(value, state)) ? name(key, state) : key.text())
        .or(() -> Optional.of(key.asValue()).flatMap(MapKeys::unseenName));
  }

  /** Returns whether {@code value} is a function, or an object with a super type in the project. */
  static boolean isCode(AbstractValue value, State state) {
    return state.object(value, HeapObject.Closure.class).isPresent()
        || state
            .object(value, Instance.class)
            .filter(object -> object.type().lineage().size() > 1)
            .isPresent();
  }

  /** A prefix before such a constant gives a key of its own too. */
  private static Optional<String> unseenName(Value key) {
    List<Value> parts = key instanceof Value.Composite composite ? composite.parts() : List.of(key);
    List<Value> open = parts.stream().filter(part -> part.text().isEmpty()).toList();
    return open.size() == 1 && Value.isUnseenConstant(open.get(0))
        ? Optional.of(parts.size() == 1 ? key.display() : PLACEHOLDER + key.display() + "}")
        : Optional.empty();
  }

  /** Returns the key that has this name, as it was seen at {@code site}. */
  static AbstractValue key(String name, Site site, State state) {
    if (name.startsWith(PLACEHOLDER) && name.endsWith("}")) {
      String constant = name.substring(PLACEHOLDER.length(), name.length() - 1);
      return AbstractValue.of(new Value.External(constant, Optional.empty(), List.of(site)));
    }
    return state
        .singleton(name)
        .filter(id -> Constants.isOfEnum(new AbstractValue.Reference(id), state))
        .<AbstractValue>map(AbstractValue.Reference::new)
        .orElseGet(() -> AbstractValue.known(name, site));
  }

  /**
   * Returns the place of an entry that {@code call} puts. Code that copies entries one by one is
   * not what a user would change: that is the line from which the key and the value come.
   */
  static Site siteOfEntry(AbstractValue key, AbstractValue value, Invocation call) {
    List<Site> ofKey = key.asValue().origins();
    List<Site> ofValue = value.asValue().origins();
    if (!call.engine().isExact()
        || Stream.concat(ofKey.stream(), ofValue.stream()).anyMatch(call.site()::contains)) {
      return call.site();
    }
    return ofKey.stream()
        .filter(site -> !site.isInCode() || ofValue.stream().anyMatch(site::contains))
        .findFirst()
        .or(() -> declarationOf(ofValue))
        .orElseGet(call::site);
  }

  /** Returns the literal, or its constant: that is also the place of a plain {@code put} of it. */
  private static Optional<Site> declarationOf(List<Site> origins) {
    // The parts of a constant such as GROUP + "-tx" come before the declaration that joins them.
    Optional<Site> declaration =
        origins.stream()
            .filter(site ->
                origins.stream().anyMatch(part -> !part.equals(site) && site.contains(part)))
            .reduce((part, whole) -> whole);
    return declaration.or(() -> origins.stream().findFirst());
  }
}
