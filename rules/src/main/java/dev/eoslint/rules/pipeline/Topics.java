package dev.eoslint.rules.pipeline;

import dev.eoslint.analyzer.model.Action;
import dev.eoslint.analyzer.model.Consumer;
import dev.eoslint.analyzer.model.KafkaApplication;
import dev.eoslint.analyzer.model.Servers;
import dev.eoslint.analyzer.model.TopicNames;
import dev.eoslint.analyzer.model.TransactionalWrites;
import dev.eoslint.rules.setting.ExactlyOnce;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Who writes which topic, as far as names are known. */
final class Topics {

  private Topics() {}

  /**
   * Returns the known topics that this project writes in a transaction, each with the first send to
   * it.
   */
  static Map<String, Action.Send> writtenInTransactions(KafkaApplication application) {
    Map<String, Action.Send> written = new LinkedHashMap<>();
    for (Action.Send send : sendsInTransactions(application)) {
      TopicNames.of(send.topic()).forEach(topic -> written.putIfAbsent(topic, send));
    }
    return written;
  }

  /** Returns all that this project sends in transactions, also to topics that are not known. */
  static List<Action.Send> sendsInTransactions(KafkaApplication application) {
    return Stream.concat(
            new TransactionalWrites(application).all().stream(),
            ExactlyOnce.outputs(application).stream()
                .map(output -> new Action.Send(output.site(), output.topic(), false, List.of())))
        .toList();
  }

  /**
   * Returns the known topics that this project writes outside transactions, and nobody inside one.
   */
  static Set<String> writtenOnlyPlainly(KafkaApplication application) {
    Set<String> plain = new TreeSet<>();
    application.plainSends().forEach(send -> plain.addAll(TopicNames.of(send.topic())));
    // Dead letters are copies of the input, and no more in doubt than it is.
    plain.addAll(plain.stream().map(topic -> topic + "-dlt").toList());
    plain.removeAll(writtenInTransactions(application).keySet());
    plain.removeIf(topic ->
        application.externalTopics().stream().anyMatch(each -> each.matches(topic))
            || application
                .peers()
                .writingInTransactions(topic, Servers.UNKNOWN)
                .findAny()
                .isPresent());
    return plain;
  }

  /** Returns whether every topic of {@code consumer} is known and among {@code topics}. */
  static boolean readsOnly(Consumer consumer, Set<String> topics) {
    return !consumer.topics().isEmpty()
        && consumer.topics().stream()
            .allMatch(topic -> topic.text().filter(topics::contains).isPresent());
  }
}
