package dev.eoslint.analyzer.facts;

import dev.eoslint.analyzer.model.Site;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * What is seen of listener containers outside of the beans that make them: code of any bean can
 * give a manager to a factory that it was injected, and can add offsets to a transaction.
 */
public final class ContainerFacts {

  private final Set<Site> managed = new LinkedHashSet<>();
  private final Set<Site> unclear = new LinkedHashSet<>();
  private final Map<Object, List<ListenerInCode>> listeners = new LinkedHashMap<>();

  /**
   * Remembers the latest that is known of the container that {@code key} stands for.
   *
   * @param alternatives the listeners of which the code chooses one
   */
  public void describe(Object key, List<ListenerInCode> alternatives) {
    listeners.put(key, alternatives);
  }

  /** Returns the listeners that code gives to containers, once for each execution that saw them. */
  public List<ListenerInCode> listeners() {
    return listeners.values().stream().flatMap(List::stream).toList();
  }

  /** Says that the factory that {@code creation} creates is given a transaction manager. */
  public void manage(Site creation) {
    managed.add(creation);
  }

  /** Returns whether some code gives a manager to the factory that {@code creation} creates. */
  public boolean isManaged(Site creation) {
    return managed.contains(creation);
  }

  /**
   * Says that the call at {@code site} gives a manager to a container or offsets to a transaction,
   * and that nobody knows to which one.
   */
  public void addUnclear(Site site) {
    unclear.add(site);
  }

  /** Returns the calls that give a manager or offsets to something that is not known. */
  public Set<Site> unclear() {
    return Set.copyOf(unclear);
  }
}
