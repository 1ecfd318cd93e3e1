package dev.eoslint.analyzer.dialect.kafka.consumer;

import dev.eoslint.analyzer.dialect.kafka.api.KafkaTypes;
import dev.eoslint.analyzer.dialect.kafka.typestate.ConsumerTypestate;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.state.HeapObject.LibraryObject;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.model.ClientConfig;
import dev.eoslint.analyzer.model.Copies;
import dev.eoslint.analyzer.model.Setting;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.Value;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Consumers that are made with the same id of a static member while an earlier one lives.
 *
 * <p>Source: KIP-345: a newer member with the same id fences the older one.
 */
public final class StaticMembers {

  /** Attribute of a consumer: its id in its group. */
  private static final String MEMBER = "group.instance.id";

  /** Attribute of a consumer: its group. */
  private static final String GROUP = "group.id";

  /** Attribute of a consumer: that it was closed, or given to code that may close it. */
  private static final String GIVEN_UP = "given up";

  private StaticMembers() {}

  /** Returns the attributes that tell a consumer with this configuration from others. */
  public static Map<String, AbstractValue> attributes(ClientConfig config) {
    Map<String, AbstractValue> attributes = new LinkedHashMap<>();
    constant(MEMBER, config).ifPresent(id -> attributes.put(MEMBER, AbstractValue.of(id)));
    constant(GROUP, config).ifPresent(group -> attributes.put(GROUP, AbstractValue.of(group)));
    return attributes;
  }

  private static Optional<Value> constant(String key, ClientConfig config) {
    return config
        .lastSetting(key)
        .filter(setting -> !setting.conditional())
        .map(Setting::value)
        .filter(Value::isConstantInProcess);
  }

  /** Returns how many consumers with these attributes live once {@code creation} has made one. */
  public static Copies copies(Map<String, AbstractValue> attributes, Invocation creation) {
    List<Site> loops = creation.frame().loops();
    if (!attributes.containsKey(MEMBER) || !attributes.containsKey(GROUP)) {
      return new Copies.One();
    } else if (creation.frame().repeatedElsewhere() && !loops.isEmpty()) {
      return new Copies.Several(loops.get(0), "several threads each create one");
    }
    return new TreeSet<>(creation.state().objectsWithStatus())
        .stream()
            .filter(other -> isTwin(other, attributes, creation.state()))
            .findFirst()
            .flatMap(other -> library(other, creation.state()).flatMap(LibraryObject::creation))
            .<Copies>map(earlier -> several(earlier, creation.site(), loops))
            .orElseGet(Copies.One::new);
  }

  private static Copies several(Site earlier, Site now, List<Site> loops) {
    return earlier.equals(now) && !loops.isEmpty()
        ? new Copies.Several(
            loops.get(loops.size() - 1),
            "a loop creates the consumer again while the earlier ones stay open")
        : new Copies.Several(earlier, "an earlier consumer with the same id is still open");
  }

  /** One that has polled on this thread may be replaced because it failed. */
  private static boolean isTwin(int other, Map<String, AbstractValue> attributes, State state) {
    return state.attribute(other, GIVEN_UP).isEmpty()
        && same(state.attribute(other, MEMBER), attributes.get(MEMBER))
        && same(state.attribute(other, GROUP), attributes.get(GROUP))
        && state.statuses(other).stream().allMatch(ConsumerTypestate.Idle.class::isInstance);
  }

  private static boolean same(Optional<AbstractValue> other, @Nullable AbstractValue mine) {
    return mine != null && other.isPresent() && mine.asValue().sameMeaning(other.get().asValue());
  }

  /** Notes that {@code consumer} is closed. */
  public static void closed(int consumer, Invocation invocation) {
    invocation
        .state()
        .setAttribute(consumer, GIVEN_UP, AbstractValue.known("true", invocation.site()));
  }

  /** Notes that a call gives its consumers to a library, which may close them. */
  public static void called(Invocation invocation) {
    if (!invocation.typeName().startsWith("java.")) {
      for (int id : invocation.givenObjects()) {
        if (KafkaTypes.isConsumer(library(id, invocation.state()).map(LibraryObject::type))) {
          closed(id, invocation);
        }
      }
    }
  }

  private static Optional<LibraryObject> library(int object, State state) {
    return state.object(object, LibraryObject.class);
  }
}
