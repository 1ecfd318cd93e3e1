package dev.eoslint.analyzer.dialect.kafka.producer;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.query.CalledNames;
import dev.eoslint.analyzer.engine.state.HeapObject.Instance;
import dev.eoslint.analyzer.engine.state.Sources;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.engine.typestate.Typestate;
import dev.eoslint.analyzer.model.ProducerCall;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Objects that implement a library's interface and drive a producer. Once the library has such an
 * object, it may call it at any time, so the state of the producer is unknown.
 */
public final class LibraryHooks {
  private LibraryHooks() {}

  /** Says that code which is not run gets {@code value}. */
  public static void handedOver(AbstractValue value, State state) {
    if (state.protocol().hasClient()
        && state.objects(value, Instance.class).stream().anyMatch(it -> isHook(it.type()))) {
      Sources.kept(value, state).forEach(id -> state.changeStatuses(id, Typestate::afterUnseenUse));
    }
  }

  /** The interpreter itself knows when the JDK and Kafka call their interfaces. */
  private static boolean isHook(TypeSymbol type) {
    if (type.allSuperTypes()
        .filter(parent -> parent.symbol().isEmpty())
        .allMatch(parent ->
            Stream.of("java.", "org.apache.kafka.").anyMatch(parent.name()::startsWith))) {
      return false;
    }
    Set<String> called = CalledNames.in(type.declaration());
    return Stream.of(ProducerCall.Kind.values())
        .anyMatch(kind -> kind != ProducerCall.Kind.SEND && called.contains(kind.method()));
  }
}
