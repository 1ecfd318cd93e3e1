package dev.eoslint.analyzer.dialect.cloudstream;

import dev.eoslint.analyzer.dialect.cloudstream.binding.Binders;
import dev.eoslint.analyzer.dialect.cloudstream.binding.Binding;
import dev.eoslint.analyzer.dialect.spi.ModuleContext;
import dev.eoslint.analyzer.dialect.spring.bean.SpringTypes;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.spi.LibrarySemantics;
import dev.eoslint.analyzer.engine.state.HeapObject.LibraryObject;
import dev.eoslint.analyzer.facts.Delivery;
import dev.eoslint.analyzer.facts.FactCollector;
import dev.eoslint.analyzer.knowledge.names.LibraryName;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.source.Deferred;
import dev.eoslint.analyzer.symbols.JavaType;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** {@code StreamBridge}, and the parts of a {@code Message}. */
final class MessagingSemantics implements LibrarySemantics {
  private static final String PACKAGE = "org.springframework.cloud.stream.function.";
  private static final Set<String> BRIDGES =
      Set.of(PACKAGE + "StreamBridge", PACKAGE + "StreamOperations");
  private static final String HEADERS = "org.springframework.messaging.MessageHeaders";
  private static final String KAFKA_HEADERS = SpringTypes.KAFKA + "support.KafkaHeaders";
  private static final String ACKNOWLEDGMENT_HEADER = "kafka_acknowledgment";

  private final FactCollector facts;
  private final Deferred<Boolean> asynchronous;
  private final Binders binders;
  private final Outputs outputs;
  private final Map<List<String>, Optional<Binding>> bindings = new HashMap<>();

  MessagingSemantics(ModuleContext module, Binders binders, Outputs outputs) {
    this.facts = module.facts();
    this.asynchronous =
        new Deferred<>(() ->
            module.project().filesContaining("StreamBridge").stream()
                .anyMatch(file -> binders.code().contains(file, ".setAsync(")));
    this.binders = binders;
    this.outputs = outputs;
  }

  @Override
  public boolean knowsType(String qualifiedName) {
    return BRIDGES.contains(qualifiedName)
        || qualifiedName.equals(SpringTypes.MESSAGE)
        || qualifiedName.equals(KAFKA_HEADERS);
  }

  @Override
  public Optional<AbstractValue> constant(String typeName, String field, Site site) {
    return typeName.equals(KAFKA_HEADERS) && field.equals("ACKNOWLEDGMENT")
        ? Optional.of(AbstractValue.known(ACKNOWLEDGMENT_HEADER, site))
        : Optional.empty();
  }

  @Override
  public Optional<AbstractValue> call(Invocation call) {
    if (call.method().equals("send") && BRIDGES.contains(call.typeName())) {
      call.argument(0).flatMap(AbstractValue::text).ifPresent(outputs::noteBridgeTarget);
      return binding(call).map(binding -> send(binding, call));
    } else if (call.calls(SpringTypes.MESSAGE, "getPayload")) {
      return call.type()
          .flatMap(message -> message.arguments().stream().findFirst())
          .map(type -> call.derivedResult(type));
    } else if (call.calls(SpringTypes.MESSAGE, "getHeaders")) {
      return Optional.of(call.derivedResult(JavaType.library(HEADERS)));
    } else if (call.calls(HEADERS, "get")
        && call.argument(0)
            .flatMap(AbstractValue::text)
            .filter(ACKNOWLEDGMENT_HEADER::equals)
            .isPresent()) {
      return Optional.of(acknowledgment(call));
    }
    return Optional.empty();
  }

  /** In a manual mode the header is always there, so a check for null filters no record. */
  private AbstractValue acknowledgment(Invocation call) {
    JavaType type = JavaType.library(SpringTypes.ACKNOWLEDGMENT);
    boolean manual =
        facts
            .trace()
            .delivery()
            .filter(delivery -> delivery.commit() != Delivery.Commit.ON_RETURN)
            .isPresent();
    return manual
        ? call.state().reference(new LibraryObject(type, Optional.of(call.site()), Map.of()))
        : call.derivedResult(type);
  }

  private AbstractValue send(Binding binding, Invocation call) {
    if (asynchronous.get()) {
      facts
          .flows()
          .running()
          .ifPresent(flow ->
              flow.leavesOpen(
                  call.site(), "StreamBridge may send on other threads.", "Remove setAsync()."));
    }
    return outputs.send(binding, call);
  }

  /** A send to an input binding calls its function and does not reach Kafka. */
  private Optional<Binding> binding(Invocation send) {
    String name = send.argument(0).flatMap(AbstractValue::text).orElse("");
    Optional<String> binder =
        send.argument(1)
            .filter(second -> send.arguments().size() > 2)
            .flatMap(AbstractValue::text)
            .filter(binders::isBinder);
    return bindings.computeIfAbsent(
        List.of(name, binder.orElse("")),
        first ->
            binders
                .binding(name, binder, binders.environment().views())
                .filter(binding -> !LibraryName.INPUT_BINDING.matches(name)));
  }
}
