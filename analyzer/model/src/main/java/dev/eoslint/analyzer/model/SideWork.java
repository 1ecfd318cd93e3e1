package dev.eoslint.analyzer.model;

import dev.eoslint.analyzer.knowledge.names.Folders;
import dev.eoslint.analyzer.knowledge.names.Guess;
import dev.eoslint.analyzer.knowledge.names.LibraryName;
import dev.eoslint.analyzer.knowledge.names.Words;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Work whose loss or repetition rarely matters, as its names suggest. A name only ranks a finding:
 * it proves nothing, and {@link #isPurposeOf} overrules it. Later releases may add more.
 */
public enum SideWork {
  /** Alerts, and mails or chat messages that carry an error or a report. */
  ALERT(Guess.ALERT_WORD),
  /** Copies that can be loaded again. */
  CACHE(Guess.CACHE_WORD),
  /** What is pushed to whoever is watching now. */
  LIVE_VIEW(Guess.LIVE_VIEW_WORD),
  /** Logs, metrics and traces. */
  TELEMETRY(Guess.TELEMETRY_WORD),
  /** Rows that record what has happened. */
  HISTORY(Guess.HISTORY_WORD),
  /** Figures that summarize other data. */
  STATISTICS(Guess.STATISTICS_WORD);

  private final Guess word;

  SideWork(Guess word) {
    this.word = word;
  }

  /** Returns whether one of the words in {@code name} speaks of this work. */
  public boolean isNamedIn(String name) {
    return word.occursIn(name);
  }

  /** Returns what the name of a topic, class, method or client suggests. */
  public static Optional<SideWork> named(String name) {
    return named(List.of(name));
  }

  /**
   * Returns what the names on the path to some work suggest.
   *
   * @param names classes, methods, topics or calls, such as {@code "AuditService.record"}
   */
  public static Optional<SideWork> named(Collection<String> names) {
    // A method such as saveAndLog does the main work too.
    List<String> words =
        names.stream()
            .map(name -> Words.of(name.replace("WebSocket", "Websocket")))
            .filter(each -> !each.contains("and"))
            .flatMap(List::stream)
            .toList();
    if (words.stream().anyMatch(Guess.MESSAGE_WORD::matches)
        && words.stream().anyMatch(Guess.TROUBLE_WORD::matches)) {
      return Optional.of(ALERT);
    }
    return Arrays.stream(values())
        .filter(work -> words.stream().anyMatch(work.word::matches))
        .findFirst();
  }

  /**
   * Returns what an effect seems to be.
   *
   * @param call class and method, such as {@code "RedisTemplate.convertAndSend"}
   * @param names the classes and methods on the path to it
   */
  public static Optional<SideWork> of(EffectKind kind, String call, Collection<String> names) {
    if (kind == EffectKind.PAYMENT) {
      return Optional.empty();
    }
    if (isRedisPublish(kind, call)) {
      return Optional.of(LIVE_VIEW);
    }
    List<String> all = new ArrayList<>(names);
    all.add(call);
    if (kind == EffectKind.MAIL || kind == EffectKind.NOTIFICATION) {
      all.add("mail");
    }
    return named(all);
  }

  /** Returns what an effect seems to be, by its kind, its call, its file and its path. */
  public static Optional<SideWork> of(Effect effect) {
    String file = effect.site().file();
    return of(
        effect.kind(),
        effect.call(),
        Stream.concat(
                Stream.of(Folders.name(file)), namesOnPath(effect.path(), effect.site()).stream())
            .toList());
  }

  /**
   * Returns the methods on the path to some work that say what it is for. Those that only run a
   * lambda around it do not, as in {@code metrics.time(() -> orders.save(order))}.
   */
  public static List<String> namesOnPath(List<CallStep> path, Site work) {
    List<String> names = new ArrayList<>();
    List<Site> calls = Stream.concat(path.stream().map(CallStep::site), Stream.of(work)).toList();
    for (int index = 0; index < path.size(); index++) {
      Site call = calls.get(index);
      List<Site> later = calls.subList(index + 1, calls.size());
      if (later.stream().noneMatch(inner -> call.contains(inner) && !call.equals(inner))) {
        names.add(path.get(index).description());
      }
    }
    return names;
  }

  /** Returns what the records of a topic seem to be, if its name is known. */
  public static Optional<SideWork> of(Value topic) {
    return topic.text().flatMap(SideWork::named);
  }

  /** Returns whether these are dead-letter topics, whose records stay there if a reader fails. */
  public static boolean areDeadLetters(List<Value> topics) {
    return !topics.isEmpty()
        && topics.stream()
            .allMatch(topic ->
                topic.textByDefault().filter(Guess.DEAD_LETTER_TOPIC::matches).isPresent());
  }

  /**
   * Returns whether a flow consumes records and is named for such work or shows no other, as in an
   * audit or notification service. The main work of a sender is not part of its flow, and a log of
   * dead letters is only a diagnostic.
   */
  public static boolean isPurposeOf(Flow flow) {
    return flow.origin().kind() != Flow.Kind.PRODUCER
        && !areDeadLetters(flow.inputs())
        && (named(flow.origin().name()).isPresent() || showsNoOtherWork(flow));
  }

  private static boolean showsNoOtherWork(Flow flow) {
    return flow.unseenWork().gaps().isEmpty()
        && flow.outputs().stream().allMatch(output -> of(output.topic()).isPresent())
        && flow.effects().stream()
            .map(Flow.SideEffect::effect)
            .filter(effect -> effect.repetition() != Effect.Repetition.READS_ONLY)
            .allMatch(effect -> of(effect).isPresent());
  }

  /** Redis keeps no published message, so only those who are connected see it. */
  private static boolean isRedisPublish(EffectKind kind, String call) {
    return (kind == EffectKind.KEY_VALUE_STORE || kind == EffectKind.MESSAGE)
        && LibraryName.REDIS_PUBLISH.matches(call);
  }
}
