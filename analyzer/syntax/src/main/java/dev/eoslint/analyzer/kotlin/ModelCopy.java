package dev.eoslint.analyzer.kotlin;

import dev.eoslint.analyzer.model.Site;
import java.lang.reflect.Constructor;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Copies a part of the model with other sites and texts. The model consists of records and
 * collections, so the copy needs to know none of its types, and what is added to it later is
 * covered. A part in which nothing changes is shared.
 */
final class ModelCopy {
  private final UnaryOperator<Site> sites;
  private final UnaryOperator<String> texts;
  private final BiFunction<Site, String, String> textsAt;
  private final IdentityHashMap<Object, Object> copies = new IdentityHashMap<>();

  /**
   * Prepares a copy.
   *
   * @param textsAt further rewords a text of a record that has one site, given the original of that
   *     site
   */
  ModelCopy(
      UnaryOperator<Site> sites,
      UnaryOperator<String> texts,
      BiFunction<Site, String, String> textsAt) {
    this.textsAt = textsAt;
    this.sites = sites;
    this.texts = texts;
  }

  @SuppressWarnings("unchecked") // A copy has the type of its original, or the same interface.
  <T> T of(T part) {
    Object copy = copies.get(part);
    if (copy == null) {
      copy = copyOf(part);
      copies.put(part, copy);
    }
    return (T) copy;
  }

  private Object copyOf(Object part) {
    if (part instanceof Site site) {
      return sites.apply(site);
    } else if (part instanceof String text) {
      String other = texts.apply(text);
      return other.equals(text) ? text : other;
    } else if (part instanceof Optional<?> optional) {
      return isSame(optional.stream().toList()) ? part : optional.map(this::of);
    } else if (part instanceof Collection<?> items && !isSame(items)) {
      List<Object> others = items.stream().<Object>map(this::of).toList();
      return part instanceof Set<?>
          ? Collections.unmodifiableSet(new LinkedHashSet<>(others))
          : others;
    } else if (part instanceof Map<?, ?> map && !(isSame(map.keySet()) && isSame(map.values()))) {
      Map<Object, Object> others = new LinkedHashMap<>();
      map.forEach((key, value) -> others.put(of(key), of(value)));
      return Collections.unmodifiableMap(others);
    }
    return part instanceof Record record ? copyOfRecord(record) : part;
  }

  @SuppressWarnings(
      "ReferenceEquality") // Comparing contents would walk each part again at every level.
  private boolean isSame(Collection<?> parts) {
    return parts.stream().allMatch(part -> part == null || of(part) == part);
  }

  private Object copyOfRecord(Record record) {
    RecordComponent[] components = record.getClass().getRecordComponents();
    try {
      List<Object> parts = new ArrayList<>();
      for (RecordComponent component : components) {
        component.getAccessor().setAccessible(true);
        parts.add(component.getAccessor().invoke(record));
      }
      if (isSame(parts)) {
        return record;
      }
      Constructor<?> constructor =
          record
              .getClass()
              .getDeclaredConstructor(
                  Stream.of(components).map(RecordComponent::getType).toArray(Class<?>[]::new));
      constructor.setAccessible(true);
      List<Site> places =
          parts.stream().filter(Site.class::isInstance).map(Site.class::cast).toList();
      return constructor.newInstance(
          parts.stream()
              .map(part ->
                  part == null
                      ? null
                      : part instanceof String text && places.size() == 1
                          ? textsAt.apply(places.get(0), of(text))
                          : of(part))
              .toArray());
    } catch (ReflectiveOperationException refused) {
      throw new IllegalStateException("Cannot copy " + record.getClass().getName(), refused);
    }
  }
}
