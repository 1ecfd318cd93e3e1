package dev.eoslint.analyzer.dialect.spring.delivery;

import dev.eoslint.analyzer.dialect.inject.AnnotationValue;
import dev.eoslint.analyzer.dialect.inject.ConstantNames;
import dev.eoslint.analyzer.dialect.spring.bean.MergedAnnotation;
import dev.eoslint.analyzer.engine.query.Reporting;
import dev.eoslint.analyzer.facts.Handling;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Variable;
import dev.eoslint.analyzer.model.DeliveryHazard;
import dev.eoslint.analyzer.model.Grounds;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.source.Numerals;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The topics that {@code @RetryableTopic} consumes for a listener.
 *
 * <p>Source: {@code DestinationTopicPropertiesFactory}. A delay or an index follows the suffix if
 * there are several topics.
 */
record RetryTopics(ListenerContainer owner, MergedAnnotation annotation) {

  static Optional<RetryTopics> of(ListenerContainer owner) {
    return owner.retryableTopic().map(annotation -> new RetryTopics(owner, annotation));
  }

  /** Source: {@code DeadLetterPublishingRecovererFactory}, which then finds no destination. */
  boolean lacksDeadLetters() {
    return annotation
        .member("dltStrategy")
        .filter(strategy -> ConstantNames.of(strategy.expression()).equals("NO_DLT"))
        .isPresent();
  }

  /** Returns which exceptions are retried, if the others are dropped. */
  Optional<Handling.Classifier> classifier() {
    if (!lacksDeadLetters()) {
      return Optional.empty();
    }
    Map<String, Boolean> retried = new TreeMap<>();
    boolean once =
        annotation.member("attempts").flatMap(AnnotationValue::text).equals(Optional.of("1"));
    if (!once) {
      annotation.classNames("include", "includeNames").forEach(type -> retried.put(type, true));
      annotation.classNames("exclude", "excludeNames").forEach(type -> retried.put(type, false));
    }
    Site site = annotation.member("dltStrategy").orElseThrow().site();
    return Optional.of(
        new Handling.Classifier(
            site,
            retried,
            !once && annotation.elements("include", "includeNames").isEmpty(),
            Optional.of(
                new Handling.Drop(site, annotation.site(), SpringWording.NO_DEAD_LETTERS))));
  }

  /** The copy on a retry topic has another offset, so a key that is made of it changes. */
  static Grounds ofOffsetHeaders(ListenerContainer listener) {
    return Grounds.all(
        listener.method().declaration().parameters().stream()
            .filter(
                parameter -> isOffset(parameter) && isUsedBeyondLogs(parameter, listener.method()))
            .map(parameter ->
                Grounds.open(
                    Grounds.Doubt.DUPLICATE,
                    parameter.site(),
                    "The offset changes on a retry topic, and it is not known whether a key is made of it.",
                    "Take keys from the content of the record.")));
  }

  private static boolean isOffset(Variable parameter) {
    return parameter.annotations().stream()
        .flatMap(header -> header.member("value").or(() -> header.member("name")).stream())
        .map(ConstantNames::of)
        .anyMatch(name -> name.equals("OFFSET") || name.equals("kafka_offset"));
  }

  private static boolean isUsedBeyondLogs(Variable parameter, MethodSymbol method) {
    return method
        .usesOf(parameter)
        .anyMatch(use ->
            method
                .find(Expression.Call.class)
                .noneMatch(
                    call -> Reporting.isReport(call.name()) && call.site().contains(use.site())));
  }

  /** Returns a hazard for each of the topics that {@code other} reads too. */
  Stream<DeliveryHazard> readBy(ListenerContainer other) {
    return names(other)
        .filter(this::contains)
        .map(topic ->
            new DeliveryHazard.SecondRetryConsumer(
                other.annotation().site(), topic, annotation.site()));
  }

  private boolean contains(String topic) {
    Optional<String> suffix =
        annotation
            .member("retryTopicSuffix")
            .map(AnnotationValue::text)
            .orElse(Optional.of("-retry"));
    int dash = topic.lastIndexOf('-');
    boolean numbered = dash >= 0 && Numerals.fitsLong(topic.substring(dash + 1));
    return suffix.isPresent()
        && names(owner)
            .map(main -> main + suffix.get())
            .anyMatch(base ->
                base.equals(topic)
                    ? !hasSeveralDelays()
                    : numbered && base.equals(topic.substring(0, dash)));
  }

  private boolean hasSeveralDelays() {
    return annotation
            .member("attempts")
            .flatMap(AnnotationValue::text)
            .filter("2"::equals)
            .isEmpty()
        && annotation.elements("backoff", "backOff").stream()
            .flatMap(backOff -> backOff.annotation().stream())
            .flatMap(backOff -> backOff.members().keySet().stream())
            .anyMatch(member -> member.startsWith("multiplier"));
  }

  private static Stream<String> names(ListenerContainer listener) {
    return listener.consumer().topics().stream().flatMap(topic -> topic.text().stream());
  }
}
