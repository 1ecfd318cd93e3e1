package dev.eoslint.analyzer.dialect.streams;

import dev.eoslint.analyzer.dialect.kafka.KafkaClientSemantics;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.facts.Actions;
import dev.eoslint.analyzer.facts.PipelineFact;
import dev.eoslint.analyzer.facts.StreamsFacts;
import dev.eoslint.analyzer.model.Action;
import dev.eoslint.analyzer.model.Value;
import dev.eoslint.analyzer.symbols.JavaType;
import java.util.Optional;
import java.util.Set;

/** What the code of a topology sends with producers that are not those of Kafka Streams. */
record ForeignSends(StreamsFacts facts) {

  private static final Set<String> SENDERS =
      Set.of(
          "org.apache.kafka.clients.producer.KafkaProducer",
          "org.apache.kafka.clients.producer.Producer",
          "org.springframework.kafka.core.KafkaTemplate",
          "org.springframework.kafka.core.KafkaOperations");

  /** Adds a send to the code of the topology around it. What the call does is not changed. */
  void note(Invocation invocation) {
    boolean byDefault = invocation.method().equals("sendDefault");
    boolean sends =
        (byDefault || invocation.method().equals("send"))
            && invocation.type().map(JavaType::name).filter(SENDERS::contains).isPresent();
    Optional<PipelineFact> step = sends ? facts.stepAround(invocation.frame()) : Optional.empty();
    if (step.isPresent()) {
      Value topic =
          byDefault
              ? Value.unknown()
              : KafkaClientSemantics.topicOf(invocation.argumentOrOpaque(0), invocation.state());
      Action.Send send = new Action.Send(invocation.site(), topic, true, invocation.frame().path());
      step.get().add(Actions.withPath(send, step.get().pathFrom(send.path())));
    }
  }
}
