package dev.eoslint.analyzer.lint.account;

import dev.eoslint.analyzer.analysis.ReadApplication;
import dev.eoslint.analyzer.lint.account.CheckedConsumers.Part;
import dev.eoslint.analyzer.model.Action;
import dev.eoslint.analyzer.model.AssumedPipeline;
import dev.eoslint.analyzer.model.Candidate;
import dev.eoslint.analyzer.model.Candidate.Doubt;
import dev.eoslint.analyzer.model.Certainty;
import dev.eoslint.analyzer.model.ClientConfig;
import dev.eoslint.analyzer.model.Consumer;
import dev.eoslint.analyzer.model.Environments;
import dev.eoslint.analyzer.model.Flow;
import dev.eoslint.analyzer.model.Grounds;
import dev.eoslint.analyzer.model.KafkaApplication;
import dev.eoslint.analyzer.model.MainSetting;
import dev.eoslint.analyzer.model.PassGrounds;
import dev.eoslint.analyzer.model.Pipeline;
import dev.eoslint.analyzer.model.SettingResolver;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.TransactionalWrites;
import dev.eoslint.analyzer.rule.Finding;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Accounts for auto-commit and the isolation level in one environment. */
record ConsumerItems(KafkaApplication application, ReadApplication read, MainFindings findings) {
  private static final List<MainSetting> BOTH =
      List.of(MainSetting.AUTO_COMMIT, MainSetting.ISOLATION_LEVEL);
  private static final String ON_OTHER_COMMITS = "consumer-commit-in-transactional-loop";

  Stream<CheckedItem> all() {
    return Stream.concat(
        ofOffsetsWithoutConsumer(),
        new CheckedConsumers(application, read, findings)
            .all().entrySet().stream()
                .flatMap(each ->
                    BOTH.stream()
                        .filter(setting ->
                            each.getValue() != Part.READER
                                || setting == MainSetting.ISOLATION_LEVEL)
                        .flatMap(setting -> of(each.getKey(), each.getValue(), setting))));
  }

  private Stream<CheckedItem> ofOffsetsWithoutConsumer() {
    Set<Site> joined =
        application.pipelines().stream()
            .flatMap(
                each -> Stream.concat(each.transaction().stream(), each.ownTransactions().stream()))
            .flatMap(each -> each.offsetCommits().stream())
            .map(Action::site)
            .collect(Collectors.toSet());
    Set<Site> assumed =
        application.consuming().assumedPipelines().stream()
            .map(AssumedPipeline::producer)
            .collect(Collectors.toSet());
    // A shared helper can begin the transactions of several services, so its place joins nothing.
    return application.transactions().stream()
        .filter(each -> !assumed.contains(each.begin()))
        .filter(each -> each.offsetCommits().stream().map(Action::site).noneMatch(joined::contains))
        .flatMap(each -> each.offsetCommits().stream().limit(1))
        .flatMap(offsets ->
            BOTH.stream()
                .map(setting ->
                    new Items(MainCheck.of(setting))
                        .notChecked(
                            offsets.site(),
                            "The consumer of these offsets was not found, so its %s is not known."
                                .formatted(setting.key()),
                            SafeSetting.REVIEW)));
  }

  private Stream<CheckedItem> of(Consumer consumer, Part part, MainSetting setting) {
    return new SettingResolver(application)
        .candidates(consumer, setting.key()).stream()
            .filter(each -> !each.has(Doubt.DEPLOYED_PROFILE))
            .flatMap(each -> of(each, consumer, part, setting));
  }

  private Stream<CheckedItem> of(
      Candidate candidate, Consumer consumer, Part part, MainSetting setting) {
    String value =
        candidate.value().map(text -> text.toLowerCase(Locale.ROOT).replace('-', '_')).orElse(null);
    if (value == null) {
      return ofUnknown(candidate, consumer, part, setting);
    }
    return value.equals(SafeSetting.of(setting).value())
        ? ofSafe(candidate, consumer, part, setting)
        : ofWrong(candidate, consumer, part, setting);
  }

  private Stream<CheckedItem> ofUnknown(
      Candidate candidate, Consumer consumer, Part part, MainSetting setting) {
    if (part == Part.IN_PIPELINE && hasGap(consumer, setting)) {
      return Stream.empty();
    }
    String cause =
        LostSetting.in(candidate.config(), setting.key(), consumer.creation())
            .map(lost -> ": " + lost.explanation(read.withLibraries()))
            .orElse("");
    Site site = inOwnCode(candidate.site(), consumer);
    String reason =
        "This consumer may %s, and its %s was not checked%s."
            .formatted(
                part == Part.READER
                    ? "read a topic that is written in transactions"
                    : "feed a transaction",
                setting.key(),
                cause);
    return Stream.of(
        part == Part.READER
            ? readers().of(site, consumer.topics(), reason, stepFor(consumer, setting))
            : new Items(MainCheck.of(setting))
                .notChecked(site, reason, stepFor(consumer, setting)));
  }

  /** Returns whether a gap names the expression at which the value of a pipeline is lost. */
  private boolean hasGap(Consumer consumer, MainSetting setting) {
    UndecidedSettings undecided =
        new UndecidedSettings(application, read.withLibraries(), any -> true);
    return CheckedConsumers.transactionalPipelines(application)
        .filter(pipeline -> pipeline.consumer().equals(consumer))
        .anyMatch(pipeline -> undecided.of(setting, pipeline).isPresent());
  }

  /** Passes a safe value, unless it is a guess that the consumer gets and keeps it. */
  private Stream<CheckedItem> ofSafe(
      Candidate candidate, Consumer consumer, Part part, MainSetting setting) {
    Items items = new Items(MainCheck.of(setting));
    String key = setting.key();
    String safe = SafeSetting.of(setting).value();
    Site site = inOwnCode(candidate.site(), consumer);
    if (candidate.has(Doubt.EXAMPLE)) {
      return Stream.of(
          items.notChecked(
              site,
              "Only a file that may be for development sets %s to %s.".formatted(key, safe),
              Items.NAME_FILE));
    } else if (candidate.has(Doubt.SEARCHED_SETTINGS, Doubt.PAIRED_SETTINGS, Doubt.OVERRIDABLE)) {
      return part == Part.IN_PIPELINE && hasGap(consumer, setting)
          ? Stream.empty()
          : Stream.of(ofGuess(candidate, consumer, setting));
    }
    return Stream.of(
        commitOfFramework(consumer)
            .filter(any -> setting == MainSetting.AUTO_COMMIT)
            .map(gap -> items.notChecked(gap.site(), gap.reason(), gap.remedy()))
            .orElseGet(() ->
                items.passed(
                    site,
                    groundsOf(candidate),
                    "%s is %s%s.".formatted(key, safe, conditionOf(candidate)))));
  }

  /** Returns the item at the input that has hidden the consumer's settings, for both keys alike. */
  private CheckedItem ofGuess(Candidate candidate, Consumer consumer, MainSetting setting) {
    ClientConfig own =
        candidate.source().isPresent() ? consumer.configs().get(0) : candidate.config();
    LostSetting lost = LostSetting.ofInput(own, consumer.creation());
    return new Items(MainCheck.of(setting))
        .notChecked(
            inOwnCode(lost.site(), consumer),
            "%s seems to be %s, but %s."
                .formatted(
                    setting.key(),
                    SafeSetting.of(setting).value(),
                    lost.explanation(read.withLibraries())),
            stepFor(consumer, setting));
  }

  /** Returns the doubt that a framework commits on a timer of its own, in place of the client's. */
  private Optional<Grounds.Gap> commitOfFramework(Consumer consumer) {
    return application.flows().stream()
        .filter(flow -> flow.origin().kind() == Flow.Kind.LISTENER)
        .filter(flow -> flow.consumer().filter(consumer::equals).isPresent())
        .flatMap(flow -> flow.grounds().gaps().stream())
        .filter(gap -> gap.rules().contains(ON_OTHER_COMMITS))
        .findFirst();
  }

  private Stream<CheckedItem> ofWrong(
      Candidate candidate, Consumer consumer, Part part, MainSetting setting) {
    Items items = new Items(MainCheck.of(setting));
    String key = setting.key();
    Finding finding =
        findings
            .about(items.check(), candidate.site())
            .or(() -> findings.about(items.check(), consumer.creation()))
            .orElse(null);
    if (finding != null) {
      return MainFindings.itemOf(
          finding,
          items,
          info ->
              ofInfo(
                  info,
                  items,
                  Environments.isLocal(consumer, candidate.config(), key),
                  consumer,
                  part));
    } else if (part == Part.READER && application.consumers().contains(consumer)) {
      // The rule has ruled its topics out. It does not see a consumer that only a poll shows.
      return Stream.empty();
    }
    Site site = inOwnCode(candidate.site(), consumer);
    boolean lacksGroup =
        setting == MainSetting.AUTO_COMMIT
            && candidate.setting().isEmpty()
            && candidate.certainty() == Certainty.PROVEN
            && !consumer.getsGroupFromContainer()
            && !candidate.config().mentions("group.id");
    return Stream.of(
        lacksGroup
            ? items.notApplicable(site, "A consumer without a group commits no offsets.")
            : items.notChecked(
                site,
                "%s %s %s for a consumer that may feed or read a transaction."
                    .formatted(
                        key,
                        candidate.setting().isPresent() ? "is" : "defaults to",
                        candidate.value().orElseThrow()),
                stepFor(consumer, setting)));
  }

  /**
   * Returns the item of an info. In a pipeline, only a fact makes one, such as a listener that
   * changes nothing.
   */
  private CheckedItem ofInfo(
      Finding info, Items items, boolean local, Consumer consumer, Part part) {
    if (local) {
      return items.setAside(
          info.site(), info.message() + " That profile is taken for development.");
    }
    return part == Part.READER
        ? readers().of(info, consumer.topics())
        : items.setAside(info.site(), MainFindings.explanationOf(info));
  }

  /**
   * Returns the items of the infos on readers that are no consumer of the model, as that of a
   * topology. An info at a send is on the reader in another repository, which has the item.
   *
   * @param listed the items of all environments
   */
  Stream<CheckedItem> ofOtherInfos(List<CheckedItem> listed) {
    Set<Site> settled =
        listed.stream()
            .filter(item -> item.check() == MainCheck.ISOLATION_LEVEL)
            .filter(item -> item.outcome() != CheckedItem.Outcome.PASSED)
            .map(CheckedItem::site)
            .collect(Collectors.toCollection(HashSet::new));
    new TransactionalWrites(application).all().forEach(send -> settled.add(send.site()));
    application.streams().outputs().forEach(output -> settled.add(output.site()));
    Items items = new Items(MainCheck.ISOLATION_LEVEL);
    return findings
        .at(items.check())
        .filter(info -> !settled.contains(info.site()))
        .flatMap(info -> MainFindings.itemOf(info, items, each -> readers().of(each, List.of())));
  }

  private ReaderItems readers() {
    return new ReaderItems(new SharedTopics(application, read));
  }

  /** Returns the place, or for one in a jar, which no report shows, where the records are used. */
  private Site inOwnCode(Site site, Consumer consumer) {
    return Stream.concat(
            Stream.of(site, consumer.creation()),
            application.pipelines().stream()
                .filter(pipeline -> pipeline.consumer().equals(consumer))
                .map(Pipeline::entry))
        .filter(each -> each.library().isEmpty())
        .findFirst()
        .orElse(site);
  }

  private String stepFor(Consumer consumer, MainSetting setting) {
    return SafeSetting.of(setting).stepFor(consumer, application);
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
        .orElse("");
  }
}
