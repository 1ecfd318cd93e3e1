package dev.eoslint.analyzer.model;

import dev.eoslint.analyzer.kafka.ClientRole;
import dev.eoslint.analyzer.kafka.ConfigKeys;
import dev.eoslint.analyzer.kafka.KafkaVersion;
import dev.eoslint.analyzer.knowledge.names.Words;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * An exception handler that a Kafka Streams application uses, and what becomes of a record that it
 * is given.
 *
 * <p>Source: {@code StreamsConfig}, KIP-1034 and KIP-1056; {@code
 * AbstractRecoveringExceptionHandler} of Spring for Apache Kafka.
 *
 * @param setting the setting that names it
 * @param outcome what becomes of the record
 * @param certain whether it is the handler on every path
 * @param code the handler or recoverer of the project that drops the record
 * @param idleTopic a dead-letter topic that is configured and that the record does not reach
 */
public record StreamsHandler(
    Setting setting,
    Outcome outcome,
    boolean certain,
    Optional<Site> code,
    Optional<Setting> idleTopic) {

  /** The key of the dead-letter topic. */
  public static final String DEAD_LETTER_TOPIC = "errors.dead.letter.queue.topic.name";

  private static final String OLD_PREFIX = "default.";
  private static final String ENDING = ".exception.handler";
  private static final String KAFKA = "org.apache.kafka.streams.errors.";
  private static final Set<String> STOPPING =
      Set.of(
          KAFKA + "LogAndFailExceptionHandler",
          KAFKA + "LogAndFailProcessingExceptionHandler",
          KAFKA + "DefaultProductionExceptionHandler");
  private static final Set<String> CONTINUING =
      Set.of(
          KAFKA + "LogAndContinueExceptionHandler",
          KAFKA + "LogAndContinueProcessingExceptionHandler");
  private static final Pattern RECOVERING =
      Pattern.compile(
          "org\\.springframework\\.kafka\\.streams\\.Recovering(Deserialization|Processing|Production)ExceptionHandler");
  private static final Set<String> PUBLISHING_RECOVERERS =
      Set.of(
          "org.springframework.kafka.listener.DeadLetterPublishingRecoverer",
          "org.springframework.cloud.stream.binder.kafka.streams.SendToDlqAndContinue");

  /** What becomes of a record that fails. */
  public enum Outcome {
    /** The task stops, and reads the record again when it restarts. */
    STOPS,
    /** It is written to a dead-letter topic. */
    SETS_ASIDE,
    /** It is lost. */
    DROPS,
    /** The sources do not show it. */
    UNKNOWN
  }

  /**
   * Returns the handlers of a configuration, without those under a key that the release ignores.
   *
   * @param version the release of Kafka Streams
   * @param dropping the handlers and recoverers of the project that drop records
   */
  public static List<StreamsHandler> in(
      ClientConfig config, ConfigKeys keys, KafkaVersion version, List<DroppingHandler> dropping) {
    Reader reader = new Reader(config, keys, version, dropping);
    return Stream.of("deserialization", "production", "processing")
        .flatMap(stage -> reader.handlers(stage + ENDING))
        .toList();
  }

  /** Returns the simple name of its class. */
  public String name() {
    String name = setting.value().display().strip();
    return Words.afterLastDot(name);
  }

  private record Reader(
      ClientConfig config, ConfigKeys keys, KafkaVersion version, List<DroppingHandler> dropping) {

    /** Where a release knows both spellings, the one without the prefix wins. */
    Stream<StreamsHandler> handlers(String key) {
      Optional<Setting> current = read(key);
      Optional<Setting> old =
          read(OLD_PREFIX + key).filter(any -> current.filter(Reader::holds).isEmpty());
      return Stream.concat(
          current.stream().map(setting -> handler(setting, true)),
          old.stream().map(setting -> handler(setting, current.isEmpty())));
    }

    private Optional<Setting> read(String key) {
      return config
          .lastSetting(key)
          .filter(any -> keys.definition(ClientRole.STREAMS, key, version).isPresent());
    }

    private StreamsHandler handler(Setting setting, boolean alone) {
      String name = text(setting);
      Optional<Site> code = declaration(name);
      Outcome outcome = code.isPresent() ? Outcome.DROPS : Outcome.UNKNOWN;
      Matcher recovering = RECOVERING.matcher(name);
      if (STOPPING.contains(name)) {
        outcome = Outcome.STOPS;
      } else if (CONTINUING.contains(name)) {
        outcome = unless(read(DEAD_LETTER_TOPIC), Outcome.DROPS);
      } else if (recovering.matches()) {
        String stage = recovering.group(1).toLowerCase(Locale.ROOT);
        String prefix = "spring.kafka.streams." + stage + ENDING;
        Optional<Setting> recoverer =
            config
                .lastSetting(prefix + ".recoverer")
                .or(() -> config.lastSetting("spring." + stage + ".recoverer"));
        code = recoverer.map(Reader::text).flatMap(this::declaration);
        outcome =
            unless(
                config.lastSetting(prefix + ".dlq.destination.resolver"),
                unless(read(DEAD_LETTER_TOPIC), recovered(recoverer)));
      }
      boolean drops = outcome == Outcome.DROPS;
      return new StreamsHandler(
          setting,
          outcome,
          alone && holds(setting),
          code.filter(any -> drops),
          config.lastSetting(DEAD_LETTER_TOPIC).filter(any -> drops));
    }

    /** Without a recoverer, Spring's handlers fail. */
    private Outcome recovered(Optional<Setting> recoverer) {
      if (recoverer.isEmpty()) {
        return config.complete() ? Outcome.STOPS : Outcome.UNKNOWN;
      }
      String name = text(recoverer.get());
      if (PUBLISHING_RECOVERERS.contains(name)) {
        return Outcome.SETS_ASIDE;
      }
      return declaration(name).isPresent() && !recoverer.get().conditional()
          ? Outcome.DROPS
          : Outcome.UNKNOWN;
    }

    /** Returns {@code otherwise} if nothing names a dead-letter topic. */
    private static Outcome unless(Optional<Setting> destination, Outcome otherwise) {
      if (destination.isEmpty()) {
        return otherwise;
      } else if (holds(destination.get())) {
        return Outcome.SETS_ASIDE;
      }
      return otherwise == Outcome.DROPS ? Outcome.UNKNOWN : otherwise;
    }

    private Optional<Site> declaration(String name) {
      return dropping.stream()
          .filter(each -> each.className().equals(name))
          .map(DroppingHandler::declaration)
          .findFirst();
    }

    private static boolean holds(Setting setting) {
      return !setting.conditional() || setting.overridable();
    }

    private static String text(Setting setting) {
      return setting.value().text().orElse("").strip();
    }
  }
}
