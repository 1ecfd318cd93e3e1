package dev.eoslint.analyzer.dialect.effect;

import dev.eoslint.analyzer.dialect.effect.origin.Label;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.spi.CallObserver;
import dev.eoslint.analyzer.engine.spi.FlowTracker;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.model.Value;
import java.util.List;

/** Marks the topic and partition of a record, which are no key because many records share them. */
record PartitionValues() implements CallObserver, FlowTracker {
  private static final String RECORD = "org.apache.kafka.clients.consumer.ConsumerRecord";

  @Override
  public List<FlowTracker> trackers() {
    return List.of(this);
  }

  @Override
  public AbstractValue unknownResult(Invocation call, AbstractValue result) {
    return modelledResult(call, result);
  }

  @Override
  public AbstractValue modelledResult(Invocation call, AbstractValue result) {
    if (!(call.calls(RECORD, "partition") || call.calls(RECORD, "topic"))
        || !GeneratedValues.handlesRecord(call.frame())) {
      return result;
    }
    AbstractValue part =
        result instanceof AbstractValue.Opaque
            ? new AbstractValue.Scalar(Value.unknown(call.site()), result.sources())
            : result;
    return Label.PARTITION.on(part, call.site(), call.method(), call.state());
  }
}
