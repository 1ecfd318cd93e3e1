package dev.eoslint.analyzer.dialect.spring.factory;

import dev.eoslint.analyzer.dialect.kafka.api.KafkaTypes;
import dev.eoslint.analyzer.dialect.spi.ModuleContext;
import dev.eoslint.analyzer.dialect.spring.bean.Activation;
import dev.eoslint.analyzer.dialect.spring.bean.BootApplications;
import dev.eoslint.analyzer.dialect.spring.bean.SpringBeans;
import dev.eoslint.analyzer.dialect.spring.bean.SpringTypes;
import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.spi.FrameworkModel;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.facts.ClientFact;
import dev.eoslint.analyzer.model.Copies;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.Set;

/**
 * Marks the producers that need not live in one process with the others: those of another Boot
 * application, those of a class that no application registers, and those of beans with a profile or
 * another condition that may not hold.
 */
public record Coexistence(SpringBeans beans, ModuleContext module) implements FrameworkModel {

  @Override
  public void afterCall(Invocation call) {
    if (call.creates(KafkaTypes.KAFKA_PRODUCER)
        || call.creates(SpringTypes.DEFAULT_PRODUCER_FACTORY)) {
      module
          .facts()
          .latestProducer()
          .filter(producer -> producer.creation().equals(call.site()))
          .ifPresent(producer -> mark(producer, call.frame()));
    }
  }

  private void mark(ClientFact producer, Frame frame) {
    if (beans.activation().of(frame) != Activation.Runs.YES) {
      producer.setCopies(new Copies.Unclear());
    }
    BootApplications applications = beans.applications();
    // What a main method creates belongs to that program, whatever Spring registers.
    if (applications.all().isEmpty() || !producer.programs().isEmpty()) {
      return;
    }
    Set<TypeSymbol> running =
        applications.running(
            frame.entered().stream().findFirst().map(MethodSymbol::owner).orElseGet(frame::type));
    if (running.isEmpty()) {
      producer.setCopies(new Copies.Unclear());
    } else if (applications.all().size() > 1) {
      producer.belongsToPrograms(running.stream().map(TypeSymbol::qualifiedName).toList());
    }
  }
}
