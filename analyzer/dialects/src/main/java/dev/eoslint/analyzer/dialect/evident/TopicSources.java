package dev.eoslint.analyzer.dialect.evident;

import dev.eoslint.analyzer.dialect.kafka.KafkaClientSemantics;
import dev.eoslint.analyzer.dialect.spi.ModuleContext;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.query.Syntax;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.spi.LibrarySemantics;
import dev.eoslint.analyzer.facts.ClientFact;
import dev.eoslint.analyzer.facts.FactCollector;
import dev.eoslint.analyzer.facts.PipelineFact;
import dev.eoslint.analyzer.knowledge.names.Words;
import dev.eoslint.analyzer.model.Action;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.TopicSource;
import dev.eoslint.analyzer.model.Value;
import dev.eoslint.analyzer.symbols.TypedExpression;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds where sends and subscriptions take the topics from whose names the interpreter lacks. */
final class TopicSources implements LibrarySemantics {
  private static final Set<String> SUBSCRIBING = Set.of("subscribe", "assign");
  private static final Set<String> BARE_WORDS = Set.of("kafka", "topic", "topics", "name");

  private final ModuleContext module;
  private final Map<Use, Frame> uses = new LinkedHashMap<>();

  /** The user is the send itself, or the creation of the consumer. */
  private record Use(Site call, Site user) {}

  TopicSources(ModuleContext module) {
    this.module = module;
  }

  @Override
  public boolean concerns(String type, String method) {
    return type.contains(".kafka.") && (method.equals("send") || SUBSCRIBING.contains(method));
  }

  @Override
  public Optional<AbstractValue> call(Invocation invocation) {
    return Optional.empty();
  }

  @Override
  public void observe(Invocation call) {
    if (SUBSCRIBING.contains(call.method())) {
      call.receivers().stream()
          .flatMap(id -> module.facts().client(id).stream())
          .forEach(consumer ->
              uses.putIfAbsent(new Use(call.site(), consumer.creation()), call.frame()));
    } else if (KafkaClientSemantics.topicOf(call.argumentOrOpaque(0), call.state())
        .text()
        .isEmpty()) {
      uses.putIfAbsent(new Use(call.site(), call.site()), call.frame());
    }
  }

  /** Adds the sources to the facts, after all code has run. */
  void report() {
    FactCollector facts = module.facts();
    Set<Site> settled =
        Stream.concat(
                facts.plainSends().stream().map(Action.Send::site),
                facts.consumers().stream()
                    .filter(each ->
                        !each.topics().isEmpty()
                            && each.topics().stream().allMatch(topic -> topic.text().isPresent()))
                    .map(ClientFact::creation))
            .collect(Collectors.toSet());
    uses.forEach((use, frame) -> {
      if (!settled.contains(use.user())) {
        Syntax.argumentsAt(use.call(), frame)
            .limit(1)
            .forEach(topic -> report(use.user(), new TypedExpression(topic, frame.type())));
      }
    });
    for (PipelineFact pipeline : facts.pipelines()) {
      pipeline
          .consumer()
          .map(ClientFact::creation)
          .filter(user -> !settled.contains(user))
          .ifPresent(user ->
              BeanExpressions.ofListenerAt(pipeline.entry(), module.project())
                  .forEach(topic -> report(user, topic)));
    }
  }

  private void report(Site user, TypedExpression topic) {
    Value value = WrittenValues.of(topic.expression(), topic.in(), this::underKey);
    (value instanceof Value.OneOf choice ? choice.alternatives() : List.of(value))
        .stream()
            .filter(Value::isConstantInProcess)
            .forEach(source -> module.facts().see(new TopicSource(user, source)));
  }

  /**
   * Each module has settings of its own. A bare key such as {@code topic} may also be in the
   * separate settings of a reader and a writer, so it counts only for one lookup.
   */
  private Value underKey(String key, Site lookup) {
    String scope =
        BARE_WORDS.containsAll(Words.of(key))
            ? lookup.toString()
            : module.modules().owning(lookup.file()).root();
    return new Value.External(scope + ":" + key, Optional.empty(), List.of(lookup));
  }
}
