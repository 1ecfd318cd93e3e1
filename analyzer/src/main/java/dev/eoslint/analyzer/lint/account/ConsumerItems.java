package dev.eoslint.analyzer.lint.account;

import dev.eoslint.analyzer.model.Action;
import dev.eoslint.analyzer.model.Candidate;
import dev.eoslint.analyzer.model.Candidate.Doubt;
import dev.eoslint.analyzer.model.Certainty;
import dev.eoslint.analyzer.model.Consumer;
import dev.eoslint.analyzer.model.ConsumerLoop;
import dev.eoslint.analyzer.model.Environments;
import dev.eoslint.analyzer.model.KafkaApplication;
import dev.eoslint.analyzer.model.MainSetting;
import dev.eoslint.analyzer.model.PassGrounds;
import dev.eoslint.analyzer.model.Pipeline;
import dev.eoslint.analyzer.model.SettingResolver;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.TransactionScope;
import dev.eoslint.analyzer.model.TransactionalWrites;
import dev.eoslint.analyzer.model.Value;
import dev.eoslint.analyzer.rule.Finding;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Accounts for auto-commit and the isolation level in one environment. */
record ConsumerItems(KafkaApplication application, MainFindings findings) {
  private static final List<MainSetting> BOTH =
      List.of(MainSetting.AUTO_COMMIT, MainSetting.ISOLATION_LEVEL);

  /** How a consumer comes to be checked. */
  private enum Part {
    IN_PIPELINE,
    IN_ASSUMED_PIPELINE,
    /** It has no transaction, and may read what one writes. */
    READER
  }

  Stream<CheckedItem> all() {
    Map<Consumer, Part> parts = new LinkedHashMap<>();
    application.pipelines().stream()
        .filter(each -> each.transaction().isPresent() || !each.ownTransactions().isEmpty())
        .forEach(each -> parts.put(each.consumer(), Part.IN_PIPELINE));
    application
        .consuming()
        .assumedPipelines()
        .forEach(each -> parts.putIfAbsent(each.consumer(), Part.IN_ASSUMED_PIPELINE));
    Set<Site> placed = parts.keySet().stream().map(Consumer::creation).collect(Collectors.toSet());
    List<Value> written =
        Stream.concat(
                new TransactionalWrites(application).all().stream().map(Action.Send::topic),
                StreamsItems.outputsOf(application))
            .toList();
    Set<Optional<String>> names = written.stream().map(Value::text).collect(Collectors.toSet());
    Stream.concat(
            application.consumers().stream(),
            Stream.concat(
                application.plainConsuming().loops().stream().map(ConsumerLoop::consumer),
                application.pipelines().stream().map(Pipeline::consumer)))
        .filter(each -> !placed.contains(each.creation()))
        .filter(
            each ->
                mayRead(each, names)
                    || findings.about(MainCheck.ISOLATION_LEVEL, each.creation()).isPresent())
        .forEach(each -> parts.put(each, Part.READER));
    return Stream.concat(
        ofOffsetsWithoutConsumer(),
        parts.entrySet().stream()
            .flatMap(
                each ->
                    BOTH.stream()
                        .filter(
                            setting ->
                                each.getValue() != Part.READER
                                    || setting == MainSetting.ISOLATION_LEVEL)
                        .flatMap(setting -> of(each.getKey(), each.getValue(), setting))));
  }

  /**
   * Takes the names of the topics that are written in transactions, and an empty one for any other.
   */
  private static boolean mayRead(Consumer consumer, Set<Optional<String>> written) {
    return !written.isEmpty()
        && (consumer.readsRecords() || consumer.subscribes())
        && (consumer.topics().isEmpty()
            || written.contains(Optional.<String>empty())
            || consumer.topics().stream()
                .map(Value::text)
                .anyMatch(name -> name.isEmpty() || written.contains(name)));
  }

  private Stream<CheckedItem> ofOffsetsWithoutConsumer() {
    Set<Site> joined =
        application.pipelines().stream()
            .flatMap(
                each -> Stream.concat(each.transaction().stream(), each.ownTransactions().stream()))
            .map(TransactionScope::begin)
            .collect(Collectors.toCollection(HashSet::new));
    application.consuming().assumedPipelines().forEach(each -> joined.add(each.producer()));
    return application.transactions().stream()
        .filter(each -> !joined.contains(each.begin()))
        .flatMap(each -> each.offsetCommits().stream().limit(1))
        .flatMap(
            offsets ->
                BOTH.stream()
                    .map(
                        setting ->
                            new Items(MainCheck.of(setting))
                                .notChecked(
                                    offsets.site(),
                                    "The consumer of these offsets was not found, so its %s is not known."
                                        .formatted(setting.key()),
                                    Items.SUPPRESS)));
  }

  private Stream<CheckedItem> of(Consumer consumer, Part part, MainSetting setting) {
    return new SettingResolver(application)
        .candidates(consumer, setting.key()).stream()
            .filter(each -> !each.has(Doubt.DEPLOYED_PROFILE))
            .flatMap(each -> of(each, consumer, part, setting));
  }

  private Stream<CheckedItem> of(
      Candidate candidate, Consumer consumer, Part part, MainSetting setting) {
    Items items = new Items(MainCheck.of(setting));
    String key = setting.key();
    String safe = setting == MainSetting.AUTO_COMMIT ? "false" : "read_committed";
    Site site = candidate.site();
    String value =
        candidate.value().map(text -> text.toLowerCase(Locale.ROOT).replace('-', '_')).orElse(null);
    if (value == null) {
      // UndecidedSettings names the expression at which the value of a pipeline is lost.
      return part == Part.IN_PIPELINE
          ? Stream.empty()
          : Stream.of(
              items.notChecked(
                  site,
                  "This consumer may %s, and its %s is not known."
                      .formatted(
                          part == Part.READER
                              ? "read a topic that is written in transactions"
                              : "feed a transaction",
                          key),
                  setting == MainSetting.ISOLATION_LEVEL
                      ? "Set isolation.level to the constant read_committed, after all other settings of the consumer."
                      : Items.SUPPRESS));
    } else if (value.equals(safe)) {
      return Stream.of(
          candidate.has(Doubt.EXAMPLE)
              ? items.notChecked(
                  site,
                  "Only a file that may be for development sets %s to %s.".formatted(key, safe),
                  Items.NAME_FILE)
              : items.passed(
                  site,
                  groundsOf(candidate),
                  "%s is %s%s.".formatted(key, safe, conditionOf(candidate))));
    }
    Finding finding =
        findings
            .about(items.check(), site)
            .or(() -> findings.about(items.check(), consumer.creation()))
            .orElse(null);
    if (finding != null) {
      return MainFindings.itemOf(
          finding,
          items,
          info ->
              ofInfo(info, items, Environments.isLocal(consumer, candidate.config(), key), part));
    } else if (part == Part.READER && application.consumers().contains(consumer)) {
      // The rule has ruled its topics out. It does not see a consumer that only a poll shows.
      return Stream.empty();
    }
    boolean lacksGroup =
        setting == MainSetting.AUTO_COMMIT
            && candidate.setting().isEmpty()
            && candidate.certainty() == Certainty.PROVEN
            && !candidate.config().mentions("group.id");
    return Stream.of(
        lacksGroup
            ? items.notApplicable(site, "A consumer without a group commits no offsets.")
            : items.notChecked(
                site, "%s is not seen to be %s.".formatted(key, safe), Items.SUPPRESS));
  }

  /**
   * In a pipeline, only a fact makes an info, such as an input that is written without
   * transactions.
   */
  private static CheckedItem ofInfo(Finding info, Items items, boolean local, Part part) {
    if (local) {
      return items.setAside(
          info.site(), info.message() + " That profile is taken for development.");
    }
    return part == Part.READER
        ? items.notChecked(
            info.site(),
            info.message(),
            "Give the consumer isolation.level=read_committed, which changes nothing on topics without transactions.")
        : items.setAside(info.site(), MainFindings.explanationOf(info));
  }

  private static PassGrounds groundsOf(Candidate safe) {
    return safe.certainty() == Certainty.PROVEN && safe.setting().isPresent()
        ? PassGrounds.OfSetting.SAFE_CONSTANT
        : PassGrounds.OfSetting.SAFE_DEFAULT;
  }

  private static String conditionOf(Candidate candidate) {
    if (candidate.certainty() == Certainty.PROVEN) {
      return candidate.setting().isEmpty() ? " by default" : "";
    }
    return candidate
        .variable()
        .map(name -> " unless " + name + " is set")
        .or(() -> candidate.config().unreadSource().map(source -> " unless " + source + " sets it"))
        .orElse(" as far as the repository shows");
  }
}
