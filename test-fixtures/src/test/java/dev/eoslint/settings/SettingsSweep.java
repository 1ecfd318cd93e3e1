package dev.eoslint.settings;

import dev.eoslint.analyzer.lint.LintRequest;
import dev.eoslint.analyzer.lint.LintResult;
import dev.eoslint.analyzer.lint.LintSession;
import dev.eoslint.analyzer.lint.LintSettings;
import dev.eoslint.analyzer.lint.Linter;
import dev.eoslint.analyzer.lint.RuleSelection;
import dev.eoslint.analyzer.model.AssumedSettings;
import dev.eoslint.analyzer.model.Client;
import dev.eoslint.analyzer.model.ClientConfig;
import dev.eoslint.analyzer.model.Consumer;
import dev.eoslint.analyzer.model.Framework;
import dev.eoslint.analyzer.model.KafkaApplication;
import dev.eoslint.analyzer.model.Producer;
import dev.eoslint.analyzer.model.Setting;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.UnseenInput;
import dev.eoslint.analyzer.model.Value;
import dev.eoslint.analyzer.rule.Confidence;
import dev.eoslint.analyzer.rule.Finding;
import dev.eoslint.analyzer.rule.Needs;
import dev.eoslint.analyzer.rule.Problem;
import dev.eoslint.analyzer.rule.Rule;
import dev.eoslint.analyzer.rule.RuleDescription;
import dev.eoslint.analyzer.rule.RuleInfo;
import dev.eoslint.analyzer.rule.RuleSet;
import dev.eoslint.analyzer.rule.Severity;
import dev.eoslint.analyzer.source.FileKind;
import dev.eoslint.analyzer.source.SourceFile;
import dev.eoslint.analyzer.source.SourceText;
import dev.eoslint.rules.BuiltInRules;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Tells how much of the three settings eoslint sees in a project. It needs no labels. */
final class SettingsSweep {
  private static final String ID = "transactional.id";
  private static final String ISOLATION = "isolation.level";
  private static final Pattern DEFINITION =
      Pattern.compile(
          "(?im)^(?![ \\t]*[#/*]).*?(?:enable.?auto.?commit|isolation.?level|transaction(?:al.?id|.?id.?prefix))"
              + "(?:_CONFIG)?\"?(?:[ \\t]*[=:,(][ \\t]*)(?:[\"']([\\w.-]+)[\"']|(true|false)\\b|([\\w.-]+)[ \\t]*$)");
  private static final Map<String, String> OPPOSITES =
      Map.of(
          "true",
          "false",
          "false",
          "true",
          "read_committed",
          "read_uncommitted",
          "read_uncommitted",
          "read_committed");

  enum Outcome {
    DECIDED,
    /** The way is lost, and the consumer is assumed to get what its application defines. */
    ASSUMED,
    /**
     * It is a variable or property that the repository does not set, or a Connect worker has it.
     */
    OUTSIDE,
    LOST,
    FOLLOWED,
    NOT_FOLLOWED
  }

  /** A client or a flipped definition, and where its value was lost. */
  record Row(Outcome outcome, Site subject, Site cause) {}

  @RuleInfo(
      name = "settings-probe",
      title = "Keeps the model",
      since = "0.1.0",
      severity = Severity.WARNING,
      confidence = Confidence.HIGH,
      tags = "sweep")
  @Needs
  private static final class Probe implements Rule {
    private List<Client> clients = List.of();
    private List<AssumedSettings> assumed = List.of();

    @Override
    public List<Problem> judge(KafkaApplication application) {
      assumed = application.consuming().assumedSettings();
      // A file that stands in for a consumer is no second client.
      clients =
          application.clients().stream()
              .filter(
                  client -> assumed.stream().map(AssumedSettings::source).noneMatch(client::equals))
              .toList();
      return List.of();
    }
  }

  private final Probe probe = new Probe();
  private final Linter linter;
  private final LintSession session;
  private final LintRequest request;
  private final LintResult result;
  private final List<Client> clients;
  private final List<AssumedSettings> assumed;

  SettingsSweep(Path project) {
    RuleSet rules = BuiltInRules.ruleSet();
    RuleDescription own = RuleDescription.of(Probe.class, "/");
    linter =
        new Linter(
            new RuleSet(
                with(rules.rules(), probe),
                with(rules.descriptions(), own),
                Set.copyOf(with(rules.onByDefault(), own.name()))));
    session = linter.openSession();
    request =
        new LintRequest(
            project,
            List.of(project),
            LintSettings.defaults().withMinimumSeverity(Severity.WARNING));
    result = session.lint(request, Thread.currentThread()::isInterrupted);
    clients = probe.clients;
    assumed = probe.assumed;
  }

  private static <T> List<T> with(Collection<T> all, T more) {
    return Stream.concat(all.stream(), Stream.of(more)).toList();
  }

  List<Finding> warnings() {
    return result.unfolded();
  }

  /** Returns the worst outcome of each place that creates a client, over its keys and profiles. */
  List<Row> clients() {
    Map<Site, Row> worst = new TreeMap<>();
    for (Client client : clients) {
      for (ClientConfig config : client.configs()) {
        for (String key : keysOf(client)) {
          worst.merge(
              client.creation(),
              classified(rowOf(client.creation(), config, key), client, key),
              BinaryOperator.maxBy(Comparator.comparing(Row::outcome)));
        }
      }
    }
    return List.copyOf(worst.values());
  }

  private Row classified(Row row, Client client, String key) {
    if (row.outcome() == Outcome.DECIDED) {
      return row;
    }
    boolean isAssumed =
        assumed.stream()
            .anyMatch(each ->
                each.reader().equals(client.creation())
                    && each.searched().map(key::equals).orElse(true));
    Outcome unassumed =
        client.framework() == Framework.KAFKA_CONNECT ? Outcome.OUTSIDE : row.outcome();
    return new Row(isAssumed ? Outcome.ASSUMED : unassumed, row.subject(), row.cause());
  }

  private static List<String> keysOf(Client client) {
    return client instanceof Consumer
        ? List.of("enable.auto.commit", ISOLATION)
        : List.of(client instanceof Producer ? ID : ISOLATION);
  }

  private static Row rowOf(Site client, ClientConfig config, String key) {
    Setting setting = config.lastSetting(key).orElse(null);
    if (setting == null) {
      return new Row(
          config.complete() || config.unreadSource().isPresent() ? Outcome.DECIDED : Outcome.LOST,
          client,
          config.unseen().map(UnseenInput::site).orElse(client));
    }
    return new Row(outcomeOf(setting.value()), client, setting.site());
  }

  private static Outcome outcomeOf(Value value) {
    if (value instanceof Value.OneOf choice) {
      return Collections.max(choice.alternatives().stream().map(SettingsSweep::outcomeOf).toList());
    } else if (value instanceof Value.External variable && variable.defaultValue().isEmpty()) {
      return Outcome.OUTSIDE;
    }
    return value.hasPart(Value.Unknown.class)
            && !value.hasPart(Value.Random.class)
            && !value.hasPart(Value.PerInstance.class)
        ? Outcome.LOST
        : Outcome.DECIDED;
  }

  /** Flips all literal definitions at once, and looks for a client that gets each from its line. */
  List<Row> flips() {
    Map<Site, String> flipped = new TreeMap<>();
    Map<Path, String> buffers = new HashMap<>();
    for (SourceFile file : result.sources().files()) {
      SourceText text = result.sources().text(file);
      Matcher definitions = DEFINITION.matcher(text.content());
      if (file.matters() && file.kind() != FileKind.OTHER_JVM_SOURCE && definitions.find()) {
        buffers.put(file.location(), definitions.replaceAll(found -> flip(found, text, flipped)));
      }
    }
    if (!buffers.isEmpty()) {
      LintSettings probing =
          new RuleSelection(List.of("settings-probe"), List.of())
              .over(request.settings(), linter.catalogue());
      session.lint(
          request.withBuffers(buffers).withSettings(probing),
          Thread.currentThread()::isInterrupted);
    }
    List<Row> rows = new ArrayList<>();
    flipped.forEach((site, value) ->
        rows.add(
            new Row(
                isFollowed(site, value) ? Outcome.FOLLOWED : Outcome.NOT_FOLLOWED, site, site)));
    return rows;
  }

  private static String flip(MatchResult found, SourceText text, Map<Site, String> flipped) {
    int group =
        IntStream.of(1, 2, 3).filter(each -> found.group(each) != null).findFirst().orElseThrow();
    String old = found.group(group).toLowerCase(Locale.ROOT);
    String before = text.content().substring(found.start(), found.start(group));
    boolean isId = before.toLowerCase(Locale.ROOT).contains("transaction") && !old.endsWith(ID);
    if (!isId && !OPPOSITES.containsKey(old)) {
      // A constant for the name of the key defines no value.
      return "$0";
    }
    String value = OPPOSITES.getOrDefault(old, "flipped-" + old);
    flipped.put(text.site(found.start(group), found.end(group)), value);
    return Matcher.quoteReplacement(
        before + value + text.content().substring(found.end(group), found.end()));
  }

  private boolean isFollowed(Site definition, String value) {
    return Stream.<Client>concat(
            probe.clients.stream(), probe.assumed.stream().map(AssumedSettings::source))
        .flatMap(client -> client.configs().stream())
        .flatMap(config -> config.settings().stream())
        .filter(setting ->
            setting.value().textByDefault().orElseGet(setting.value()::display).contains(value))
        .flatMap(setting -> with(setting.value().origins(), setting.site()).stream())
        .anyMatch(site ->
            site.file().equals(definition.file())
                && site.startLine() <= definition.startLine()
                && definition.startLine() <= site.endLine());
  }

  /** Prints the rows and the warnings of each project that an argument names, separated by tabs. */
  public static void main(String[] projects) {
    for (String project : projects) {
      SettingsSweep sweep = new SettingsSweep(Path.of(project).toAbsolutePath());
      Stream.concat(sweep.clients().stream(), sweep.flips().stream())
          .forEach(row ->
              System.out.printf(
                  "%s\t%s\t%s\t%s%n", project, row.outcome(), row.subject(), row.cause()));
      sweep
          .warnings()
          .forEach(each ->
              System.out.printf(
                  "%s\t%s\t%s\t%s%n", project, each.severity(), each.site(), each.rule()));
    }
  }
}
