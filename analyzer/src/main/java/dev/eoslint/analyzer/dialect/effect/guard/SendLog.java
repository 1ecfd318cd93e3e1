package dev.eoslint.analyzer.dialect.effect.guard;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.spi.CallObserver;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.state.HeapObject.Instance;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.knowledge.names.LibraryName;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Tells the ledger on which branches the code sends to Kafka. It answers no call. */
public record SendLog(GuardLedger ledger) implements CallObserver {

  @Override
  public void observe(Invocation call) {
    if (call.method().startsWith("send") && LibraryName.KAFKA_SENDER.matches(call.typeName())) {
      ledger.branches().addSend(describe(call), Checks.guardsOf(call));
    }
  }

  /**
   * Returns a text that is equal for two sends of the same outcome: their topic, and the class and
   * constants of their payload. A send whose payload is not seen only equals itself.
   */
  private static String describe(Invocation send) {
    List<Instance> payloads =
        send.arguments().stream()
            .flatMap(each -> send.state().objects(each, Instance.class).stream())
            .toList();
    String topic = send.argument(0).flatMap(AbstractValue::text).orElse("");
    return payloads.isEmpty()
        ? topic + send.frame().path() + send.site()
        : topic
            + payloads.stream()
                .map(payload -> payload.type().displayName() + constantsOf(payload, send.state()))
                .toList();
  }

  private static Map<String, String> constantsOf(Instance payload, State state) {
    Map<String, String> constants = new TreeMap<>();
    payload
        .fields()
        .forEach(
            (name, value) ->
                state
                    .object(value, Instance.class)
                    .flatMap(Instance::constant)
                    .orElse(value)
                    .text()
                    .ifPresent(text -> constants.put(name, text)));
    return constants;
  }
}
