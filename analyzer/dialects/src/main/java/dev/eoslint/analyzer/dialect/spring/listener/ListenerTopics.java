package dev.eoslint.analyzer.dialect.spring.listener;

import dev.eoslint.analyzer.dialect.inject.AnnotationValue;
import dev.eoslint.analyzer.dialect.inject.Execution;
import dev.eoslint.analyzer.dialect.spring.bean.BeanExpression;
import dev.eoslint.analyzer.dialect.spring.bean.BeanFactory;
import dev.eoslint.analyzer.dialect.spring.bean.ExpressionScope;
import dev.eoslint.analyzer.dialect.spring.bean.SpringBeans;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.state.HeapObject.Sequence;
import dev.eoslint.analyzer.environment.Configurations;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.Value;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The topics and patterns in a listener's annotation.
 *
 * <p>Source: {@code KafkaListenerAnnotationBeanPostProcessor.resolveExpression}.
 */
record ListenerTopics(SpringBeans beans, BeanFactory factory, Configurations configurations) {

  Stream<Value> names(Listener listener, Execution at) {
    Stream<AnnotationValue> assigned =
        listener.annotation().elements("topicPartitions").stream()
            .flatMap(partition ->
                partition
                    .annotation()
                    .flatMap(nested -> AnnotationValue.of(nested, "topic", partition.scope()))
                    .stream());
    return Stream.concat(listener.annotation().elements("topics").stream(), assigned)
        .flatMap(topic ->
            computed(topic, listener, at)
                .map(value -> items(value, topic.site(), at))
                .orElseGet(() -> Stream.of(written(topic, at))));
  }

  Stream<Value> patterns(Listener listener, Execution at) {
    return listener.annotation().elements("topicPattern").stream()
        .map(pattern ->
            computed(pattern, listener, at)
                .map(value -> value.asValue().seenAt(pattern.site()))
                .orElseGet(() -> written(pattern, at)));
  }

  /** Returns the string of an attribute with its placeholders resolved. */
  Value written(AnnotationValue attribute, Execution at) {
    return attribute
        .text(at.state(), at.frame(), at.engine())
        .map(text -> configurations.springEnvironment().resolve(text, attribute.site()))
        .orElseGet(() -> Value.unknown(attribute.site()));
  }

  /** Returns the value of an attribute with expressions that the properties alone leave open. */
  private Optional<AbstractValue> computed(
      AnnotationValue attribute, Listener listener, Execution at) {
    if (!written(attribute, at).hasPart(Value.Unknown.class)) {
      return Optional.empty();
    }
    Site site = attribute.site();
    String ownName =
        listener.text("beanRef", at.state(), at.frame(), at.engine()).orElse("__listener");
    ExpressionScope scope =
        new ExpressionScope(beans, factory, listener.bean(), ownName, site, at.atStartup());
    return attribute
        .text(at.state(), at.frame(), at.engine())
        .flatMap(text ->
            BeanExpression.evaluate(
                text, scope, part -> configurations.springEnvironment().resolve(part, site)));
  }

  /** Returns the topics of a list, or of a string with commas, which no topic's name can have. */
  private static Stream<Value> items(AbstractValue value, Site site, Execution at) {
    Optional<Sequence> list = at.state().object(value, Sequence.class);
    if (list.isPresent()) {
      return Stream.concat(
          list.get().elements().stream().map(item -> item.asValue().seenAt(site)),
          list.get().complete() ? Stream.empty() : Stream.of(Value.unknown(site)));
    }
    Value whole = value.asValue().seenAt(site);
    return whole.textByDefault().orElseGet(whole::display).contains(",")
        ? whole
            .text()
            .map(text -> Stream.of(text.split(",")).map(name -> Value.known(name.strip(), site)))
            .orElseGet(() -> Stream.of(Value.unknown(site)))
        : Stream.of(whole);
  }
}
