package dev.eoslint.analyzer.verdict;

import dev.eoslint.analyzer.kafka.KafkaVersion;
import dev.eoslint.analyzer.model.Claim;
import dev.eoslint.analyzer.model.Client;
import dev.eoslint.analyzer.model.ClientConfig;
import dev.eoslint.analyzer.model.Consumer;
import dev.eoslint.analyzer.model.Flow;
import dev.eoslint.analyzer.model.Grounds;
import dev.eoslint.analyzer.model.Grounds.Doubt;
import dev.eoslint.analyzer.model.Grounds.Harm;
import dev.eoslint.analyzer.model.KafkaApplication;
import dev.eoslint.analyzer.model.Producer;
import dev.eoslint.analyzer.model.Servers;
import dev.eoslint.analyzer.model.Setting;
import dev.eoslint.analyzer.model.SettingResolver;
import dev.eoslint.analyzer.model.SettingValue;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.Value;
import dev.eoslint.analyzer.model.Wait;
import dev.eoslint.analyzer.model.guarantee.Topic;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What the settings of a flow's consumer and producers add to its verdict. */
record ClientEvidence(Flow flow, Surroundings surroundings) {

  private static final String ISOLATION = "isolation.level";
  private static final String AUTO_COMMIT = "enable.auto.commit";
  private static final String SERVERS = "bootstrap.servers";
  private static final KafkaVersion SAFE_DEFAULTS = KafkaVersion.of(3, 0);
  private static final KafkaVersion FAILED_SEND_FAILS_COMMIT = KafkaVersion.of(3, 2);

  private static SettingValue value(Client client, String key, String fallback) {
    return SettingValue.of(client.configs(), key, fallback, client.creation());
  }

  /** As for a finding, a base does not count if a profile for production overrides it. */
  private static SettingValue assumed(Client client, String key, String fallback) {
    SettingValue inAll = SettingValue.assuming(client.configs(), key, fallback, client.creation());
    if (inAll.text().isPresent()
        || client.configs().stream()
            .noneMatch(config -> SettingResolver.isLeftToDeployedProfile(client, config, key))) {
      return inAll;
    }
    List<ClientConfig> deployed =
        client.configs().stream().filter(config -> config.profile().isPresent()).toList();
    SettingValue value = SettingValue.assuming(deployed, key, fallback, client.creation());
    String profiles =
        deployed.stream()
            .flatMap(config -> config.profile().stream())
            .distinct()
            .collect(Collectors.joining("' or '"));
    return value.text().isEmpty()
        ? inAll
        : new SettingValue(
            value.text(),
            value.site(),
            value
                .caveats()
                .and(
                    Grounds.assumed(
                        value.site(),
                        "Production activates the profile '%s'.".formatted(profiles))));
  }

  /** Returns what bears on everything that the flow does with its records. */
  Grounds ofInput() {
    return flow.consumer()
        .map(consumer ->
            group(consumer).and(transactionalInput(consumer)).and(interceptors(consumer)))
        .orElse(Grounds.NONE);
  }

  /** The code of a client's interceptors is not run. */
  static Grounds interceptors(Client client) {
    return Grounds.all(
        SettingResolver.possible(client, "interceptor.classes")
            .filter(setting -> setting.value().text().filter(String::isBlank).isEmpty())
            .map(setting ->
                Grounds.assumed(
                    setting.site(),
                    "These interceptors have no effects, and neither drop nor reroute a record.")));
  }

  private static Grounds group(Consumer consumer) {
    boolean missing =
        consumer.subscribes()
            && !consumer.framework().adjustsSettings()
            && consumer.configs().stream()
                .anyMatch(config -> config.complete() && !config.mentions("group.id"));
    if (missing) {
      return Grounds.open(
              Doubt.LOSS_AND_DUPLICATE,
              consumer.creation(),
              "The consumer has no group.id, so it cannot subscribe or commit.",
              "Set group.id.")
          .reportedBy("group-id-missing");
    }
    return Grounds.all(
        SettingResolver.possible(consumer, "group.id")
            .filter(group -> group.value().hasPart(Value.Random.class))
            .map(group ->
                Grounds.open(
                        Doubt.LOSS_AND_DUPLICATE,
                        group.site(),
                        "The group id is new at each start, so no committed offset is used again.",
                        "If a restart must go on where the last run stopped, use a stable group.id.")
                    .reportedBy("group-id-missing")));
  }

  private Grounds transactionalInput(Consumer consumer) {
    Optional<String> written = surroundings.transactionalInput(flow.inputs(), consumer);
    if (written.isEmpty()) {
      return Grounds.NONE;
    }
    SettingValue isolation = assumed(consumer, ISOLATION, "read_uncommitted");
    return isolation.is("read_uncommitted")
        ? Grounds.broken(
                Harm.DUPLICATE,
                isolation.site(),
                written.get() + ", and read_uncommitted delivers the aborted attempts too.")
            .and(isolation.caveats())
        : isolation.caveats(Doubt.DUPLICATE);
  }

  /** Returns what a transaction that commits offsets needs of the consumer to lose nothing. */
  Grounds ofTransactionalCommit() {
    if (flow.consumer().isEmpty()) {
      return Grounds.NONE;
    }
    SettingValue assumed = assumed(flow.consumer().get(), AUTO_COMMIT, "true");
    // Code that commits in transactions expects the outside to turn it off, which nothing shows.
    SettingValue autoCommit =
        assumed.is("true") ? value(flow.consumer().get(), AUTO_COMMIT, "true") : assumed;
    Site site = autoCommit.site();
    if (autoCommit.is("false")) {
      return Grounds.shown(site, "enable.auto.commit is false.").and(autoCommit.caveats());
    } else if (autoCommit.is("true")) {
      String text =
          "enable.auto.commit is true, so offsets are also committed outside the transaction.";
      return Grounds.broken(Harm.LOSS, site, text).and(Grounds.broken(Harm.DUPLICATE, site, text));
    }
    return autoCommit.text().isEmpty() ? autoCommit.caveats() : invalid(autoCommit, AUTO_COMMIT);
  }

  /** A transaction without an output still applies the effects of records that were rolled back. */
  Grounds ofAbortedInput() {
    Grounds isolation = isolation();
    return flow.outputs().isEmpty() && !flow.effects().isEmpty() && isolation.shows(Harm.DUPLICATE)
        ? isolation
        : Grounds.NONE;
  }

  /** A fenced container skips records, and with them their effects as well as their outputs. */
  Grounds ofFencedContainer() {
    return Grounds.all(
        flow.outputs().stream()
            .filter(FlowJudge::isSentInTransaction)
            .flatMap(output -> output.producer().stream())
            .filter(producer -> producer.framework().managesClients())
            .map(surroundings.ids()::of)
            .filter(fencing -> fencing.shows(Harm.LOSS)));
  }

  private static Grounds invalid(SettingValue value, String key) {
    return Grounds.open(
        Doubt.LOSS_AND_DUPLICATE,
        value.site(),
        "Kafka rejects this value of %s.".formatted(key),
        "Set a valid value.");
  }

  /** Returns what else an output needs to be written exactly once. */
  Grounds ofTransactionalOutput(Flow.Output output) {

    return Grounds.all(
        Stream.of(
            isolation(),
            positions(),
            output.producer().map(producer -> transactional(producer, output)).orElse(Grounds.NONE),
            readers(output)));
  }

  /**
   * As inside one repository, a reader of aborted records lowers its own verdict and its routes.
   */
  private Grounds readers(Flow.Output output) {
    Servers servers = output.producer().map(Servers::of).orElse(Servers.UNKNOWN);
    String exceptions =
        Topics.of(output.topic())
            .filter(Topic::resolved)
            .flatMap(topic ->
                surroundings.application().peers().readingUncommitted(topic.name(), servers))
            .map(read -> " '%s' does not, on '%s'.".formatted(read.service(), read.what().topic()))
            .distinct()
            .collect(Collectors.joining());
    return Grounds.assumed(
        flow.entry(), "The consumers of its output read with read_committed." + exceptions);
  }

  /** Returns whether aborted records are kept out. */
  Grounds isolation() {
    if (flow.consumer().isEmpty()) {
      boolean stated =
          flow.claims().stream().anyMatch(claim -> claim.fact() instanceof Claim.Input);
      return stated
          ? Grounds.NONE
          : Grounds.open(
              Grounds.GapKind.UNKNOWN_SETTING,
              Doubt.DUPLICATE,
              flow.entry(),
              "The code that creates the consumer was not found, so its settings are not known.",
              "Include the module or library that creates it, or review its settings yourself.");
    }
    SettingValue isolation = assumed(flow.consumer().get(), ISOLATION, "read_uncommitted");
    if (isolation.is("read_committed")) {
      return Grounds.shown(isolation.site(), "isolation.level is read_committed.")
          .and(isolation.caveats());
    } else if (isolation.is("read_uncommitted")) {
      return Grounds.broken(
              Harm.DUPLICATE,
              isolation.site(),
              "isolation.level is read_uncommitted, so aborted input is processed too.")
          .and(isolation.caveats());
    }
    return isolation.text().isEmpty()
        ? isolation.caveats(Doubt.DUPLICATE)
        : invalid(isolation, ISOLATION);
  }

  private Grounds positions() {
    return flow.consumer()
        .filter(consumer -> consumer.keepsPositions() && flow.origin().kind() != Flow.Kind.JOB)
        .map(consumer ->
            flow.origin().kind() == Flow.Kind.LOOP
                ? Grounds.assumed(
                    consumer.creation(), "Each seek of this consumer goes to its committed offset.")
                : Grounds.open(
                    Doubt.DUPLICATE,
                    flow.entry(),
                    "The listener chooses its own partitions or positions.",
                    "Review that no partition has two readers, and that a restart begins at the committed offsets."))
        .orElse(Grounds.NONE);
  }

  private Grounds transactional(Producer producer, Flow.Output output) {
    boolean hasId =
        producer.configs().stream()
            .allMatch(config -> config.mentions("transactional.id") || !config.complete());
    Grounds id =
        hasId || (!producer.identities().isEmpty() && producer.configs().size() == 1)
            ? surroundings.ids().of(producer)
            : Grounds.open(
                Doubt.LOSS_AND_DUPLICATE,
                producer.creation(),
                "The producer does not have a transactional id in every profile.",
                "Set one, or name the profiles of production under 'activeProfiles' in .eoslint.yml.");
    return Grounds.all(
        Stream.of(
            id,
            conflicts(producer),
            cluster(producer),
            oldClient(output),
            duration(producer, output)));
  }

  private static Grounds conflicts(Producer producer) {
    SettingValue acks = value(producer, "acks", "all");
    SettingValue idempotence = value(producer, "enable.idempotence", "true");
    return Grounds.all(
        Stream.of(acks, idempotence)
            .filter(setting -> setting.is("0", "1", "false"))
            .map(setting ->
                Grounds.open(
                        Doubt.LOSS_AND_DUPLICATE,
                        setting.site(),
                        "A transactional producer rejects this setting.",
                        "Remove it.")
                    .reportedBy("transactional-producer-config-conflict")));
  }

  private Grounds cluster(Producer producer) {
    List<Setting> inputs =
        flow.consumer().stream().flatMap(it -> SettingResolver.possible(it, SERVERS)).toList();
    for (Setting output : SettingResolver.possible(producer, SERVERS).toList()) {
      if (!inputs.isEmpty()
          && inputs.stream().noneMatch(input -> shareServer(input.value(), output.value()))) {
        return Grounds.open(
            Doubt.DUPLICATE,
            output.site(),
            "The consumer and the producer name different servers, and a transaction cannot span clusters.",
            "If both name one cluster, give them the same bootstrap.servers; otherwise make the output safe to repeat.");
      } else if (output.value().hasPart(Value.Unknown.class)) {
        return Grounds.assumed(
            output.site(), "The consumer and the producer use the same cluster.");
      }
    }
    return Grounds.NONE;
  }

  private static boolean shareServer(Value one, Value other) {
    if (one.text().isPresent() && other.text().isPresent()) {
      return !Collections.disjoint(
          List.of(one.text().get().strip().split("\\s*,\\s*", -1)),
          List.of(other.text().get().strip().split("\\s*,\\s*", -1)));
    }
    return one.sameMeaning(other)
        || one.hasPart(Value.Unknown.class)
        || other.hasPart(Value.Unknown.class);
  }

  /** A container whose transaction times out is fenced, and skips the rest of its poll. */
  private Grounds duration(Producer producer, Flow.Output output) {
    if (flow.origin().kind() != Flow.Kind.LISTENER) {
      return Grounds.NONE;
    }
    long interval =
        flow.consumer()
            .map(consumer -> number(consumer, "max.poll.interval.ms", 300_000))
            .orElse(Long.MAX_VALUE);
    long limit = Math.min(number(producer, "transaction.timeout.ms", 60_000), interval);
    long records =
        flow.consumer().map(consumer -> number(consumer, "max.poll.records", 500)).orElse(1L);
    long total = 0;
    long ofPoll = 0;
    for (Wait wait : surroundings.waitsAround(output.site())) {
      long once =
          wait.length() instanceof Wait.Length.Exactly exactly
              ? Math.min(exactly.milliseconds(), limit)
              : 0;
      total += wait.forEachRecord() ? once * records : once;
      ofPoll += wait.delaysPollForEachRecord() ? once * records : 0;
      if (total >= limit || ofPoll > interval) {
        return Grounds.open(
                Doubt.LOSS,
                wait.site(),
                "The listener waits for longer than its transaction or poll may take.",
                "Shorten the wait, or raise the timeouts.")
            .reportedBy("transaction-outlives-timeout", "poll-interval-shorter-than-transaction");
      }
    }
    return Grounds.assumed(flow.entry(), "No transaction outlasts transaction.timeout.ms.");
  }

  private static long number(Client client, String key, long fallback) {
    return value(client, key, "")
        .text()
        .filter(text -> text.matches("\\d{1,9}"))
        .map(Long::parseLong)
        .orElse(fallback);
  }

  /** Source: KAFKA-9279. */
  private Grounds oldClient(Flow.Output output) {
    KafkaApplication application = surroundings.application();
    boolean old =
        application
            .versions()
            .shownAt(output.site())
            .filter(version -> !version.isMinorOrLater(FAILED_SEND_FAILS_COMMIT))
            .isPresent();
    if (!old) {
      return Grounds.NONE;
    }
    return application.protocol().uncheckedSends().stream()
            .anyMatch(send -> send.site().equals(output.site()))
        ? Grounds.broken(
            Harm.LOSS,
            output.site(),
            "Before kafka-clients 3.2, the commit succeeds without a record that the producer rejected.")
        : Grounds.assumed(
            output.site(),
            "The producer rejects no record as too large, which fails no commit before kafka-clients 3.2.");
  }

  /** Returns what the producer of a send outside the offsets' transaction can lose or repeat. */
  Grounds ofPlainOutput(Flow.Output output) {
    if (output.producer().isEmpty()) {
      return flow.origin().kind() == Flow.Kind.TOPOLOGY
              || flow.origin().kind() == Flow.Kind.JOB
              || flow.origin().kind() == Flow.Kind.CONNECTOR
          ? Grounds.NONE
          : Grounds.assumed(
              output.site(),
              "The producer, which is created outside the sources, is idempotent and has acks=all.");
    }
    Producer producer = output.producer().get();
    if (!producer.identities().isEmpty()) {
      return Grounds.NONE;
    }
    boolean safeDefaults =
        surroundings.application().versions().at(producer.creation()).isMinorOrLater(SAFE_DEFAULTS);
    SettingValue idempotence = value(producer, "enable.idempotence", String.valueOf(safeDefaults));
    SettingValue acks =
        value(producer, "acks", idempotence.is("true") || safeDefaults ? "all" : "1");
    SettingValue assumedAcks = assumed(producer, "acks", "all");
    if (assumedAcks.is("0", "1")) {
      acks = assumedAcks;
    }
    Grounds grounds;
    if (acks.is("0", "1")) {
      grounds =
          Grounds.broken(
                  Harm.LOSS,
                  acks.site(),
                  "With acks=%s, a broker failure loses records that count as sent."
                      .formatted(acks.text().orElseThrow()))
              .and(acks.caveats());
    } else {
      grounds =
          acks.text().isPresent()
              ? Grounds.shown(acks.site(), "The producer has acks=all.")
              : Grounds.assumed(acks.site(), "The producer is idempotent and has acks=all.");
    }
    boolean retries = !acks.is("0") && !value(producer, "retries", "").is("0");
    return retries && (idempotence.is("false") || acks.is("1"))
        ? grounds.and(
            Grounds.broken(
                Harm.DUPLICATE,
                idempotence.site(),
                "The producer is not idempotent, so its retries can write a record twice."))
        : grounds;
  }
}
