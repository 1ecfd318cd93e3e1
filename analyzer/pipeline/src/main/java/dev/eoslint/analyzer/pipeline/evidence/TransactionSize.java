package dev.eoslint.analyzer.pipeline.evidence;

import dev.eoslint.analyzer.dialect.kafka.api.KafkaTypes;
import dev.eoslint.analyzer.facts.Event;
import dev.eoslint.analyzer.pipeline.program.FlowCode;
import java.util.Optional;

/** Tells how many records an aborted transaction of a pipeline delivers again. */
record TransactionSize(FlowCode code) {

  boolean isOfSeveralRecords() {
    return code.isTransactional()
        && code.flow().transactionPerRecord().isEmpty()
        && beginForEachRecord().isEmpty();
  }

  /** Returns the call that begins a transaction inside a loop over the polled records. */
  Optional<Event> beginForEachRecord() {
    return code.events(event -> event.calls("beginTransaction"))
        .filter(begin ->
            begin.frame().iterations().stream()
                .flatMap(each -> each.element().stream())
                .anyMatch(type -> type.is(KafkaTypes.CONSUMER_RECORD)))
        .findFirst();
  }
}
