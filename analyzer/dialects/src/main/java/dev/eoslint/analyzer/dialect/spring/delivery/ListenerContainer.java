package dev.eoslint.analyzer.dialect.spring.delivery;

import dev.eoslint.analyzer.dialect.inject.Execution;
import dev.eoslint.analyzer.dialect.kafka.api.KafkaTypes;
import dev.eoslint.analyzer.dialect.spring.bean.MergedAnnotation;
import dev.eoslint.analyzer.dialect.spring.bean.SpringTypes;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.state.HeapObject.LibraryObject;
import dev.eoslint.analyzer.facts.ClientFact;
import dev.eoslint.analyzer.ir.Variable;
import dev.eoslint.analyzer.model.Precondition.Answer;
import dev.eoslint.analyzer.model.Setting;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A listener method and what is known of its container.
 *
 * @param factory the container factory; opaque if it is unresolved
 * @param producer the producer factory of its transaction manager, if it has one that is known
 * @param configuredByBoot whether {@code spring.kafka.listener.*} and error handler beans apply
 * @param complete whether all code that configures the factory is known
 * @param plainInSources whether only a property from outside the sources could make it
 *     transactional
 */
public record ListenerContainer(
    MethodSymbol method,
    MergedAnnotation annotation,
    Optional<MergedAnnotation> retryableTopic,
    ClientFact consumer,
    AbstractValue factory,
    Optional<ClientFact> producer,
    boolean configuredByBoot,
    boolean transactional,
    boolean complete,
    boolean plainInSources,
    boolean batches) {

  /** Returns where the application creates the factory, unless Spring Boot does. */
  Optional<Site> ownFactory(Execution at) {
    return at.state().object(factory, LibraryObject.class).flatMap(LibraryObject::creation);
  }

  /** Returns whether it passes on one record at a time. A list can also be one record's value. */
  public Answer takesSingleRecords() {
    if (batches) {
      return Answer.FAILS;
    }
    return method
            .parameterTypes()
            .anyMatch(type -> type.is("java.util.List") || type.is(KafkaTypes.CONSUMER_RECORDS))
        ? Answer.UNKNOWN
        : Answer.HOLDS;
  }

  Optional<Variable> acknowledgment() {
    return method.declaration().parameters().stream()
        .filter(
            parameter -> method.owner().resolve(parameter.type()).is(SpringTypes.ACKNOWLEDGMENT))
        .findFirst();
  }

  /** Returns whether the result is of a type that a container may wait for. */
  boolean returnsFuture() {
    return Set.of("CompletableFuture", "Mono")
        .contains(method.declaration().returnType().simpleName());
  }

  /** Returns the setting that turns auto-commit on, if it is on in all profiles. */
  Optional<Setting> autoCommit() {
    List<Setting> on =
        consumer
            .settings("enable.auto.commit")
            .filter(setting ->
                !setting.conditional()
                    && setting.value().text().filter("true"::equalsIgnoreCase).isPresent())
            .toList();
    return on.size() == consumer.configs().size() ? on.stream().findFirst() : Optional.empty();
  }

  Optional<JavaType> batchElement() {
    return method.declaration().parameters().stream()
        .filter(parameter -> batches)
        .findFirst()
        .flatMap(payloads -> method.owner().resolve(payloads.type()).elementType());
  }
}
