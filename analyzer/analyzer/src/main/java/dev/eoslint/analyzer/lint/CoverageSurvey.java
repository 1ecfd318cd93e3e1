package dev.eoslint.analyzer.lint;

import dev.eoslint.analyzer.analysis.ReadApplication;
import dev.eoslint.analyzer.coverage.Unreached;
import dev.eoslint.analyzer.coverage.UnsupportedCode;
import dev.eoslint.analyzer.lint.account.MainCheckAccount;
import dev.eoslint.analyzer.lint.account.UndecidedSettings;
import dev.eoslint.analyzer.lint.account.UnknownIds;
import dev.eoslint.analyzer.model.Client;
import dev.eoslint.analyzer.model.ClientConfig;
import dev.eoslint.analyzer.model.CoverageGap;
import dev.eoslint.analyzer.model.Flow;
import dev.eoslint.analyzer.model.KafkaApplication;
import dev.eoslint.analyzer.model.ReplyContainer;
import dev.eoslint.analyzer.model.SettingResolver;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.Value;
import dev.eoslint.analyzer.model.guarantee.PipelineVerdict;
import dev.eoslint.analyzer.source.Notice;
import dev.eoslint.analyzer.source.SourceTree;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Works out the {@link Coverage} of the files that a run reports on. */
record CoverageSurvey(SourceTree sources, Predicate<String> reported) {

  /**
   * The keys that decide the guarantee. An address or password from the environment hides nothing
   * from the rules.
   */
  private static final List<String> GUARANTEE_KEYS =
      List.of(
          "acks",
          "enable.auto.commit",
          "enable.idempotence",
          "isolation.level",
          "processing.guarantee",
          "transactional.id");

  /**
   * Returns the gaps of the analysis and of the verdicts.
   *
   * @param flows those of all pipelines, whether or not the run reports on them
   * @param pipelines the verdicts that the run reports
   * @param notices the notices that the run reports; each incomplete one is a gap too
   */
  VerdictGaps listed(
      ReadApplication read,
      Collection<Notice> notices,
      List<Flow> flows,
      List<PipelineVerdict> pipelines) {
    KafkaApplication application = read.application();

    List<CoverageGap> gaps = new ArrayList<>(gaps(read, notices));

    // What is left open in a library counts only where a verdict repeats it.
    gaps.removeIf(gap -> gap.site().library().isPresent());
    gaps.addAll(
        Unreached.gaps(read.endpoints(), flows, gaps).stream()
            .filter(gap ->
                !application.consuming().replyContainers().contains(new ReplyContainer(gap.site())))
            .filter(gap -> isReported(gap.site()))
            .toList());
    if (flows.isEmpty() && gaps.isEmpty()) {
      UnsupportedCode.withoutPipelines(sources, reported).ifPresent(gaps::add);
    }
    UnknownIds.gaps(application)
        .filter(gap -> isReported(gap.site()) && gap.site().library().isEmpty())
        .forEach(gaps::add);
    return new VerdictGaps(gaps, pipelines);
  }

  /** Returns the coverage, with the gaps that were {@link #listed} for the same pipelines. */
  Coverage of(KafkaApplication application, VerdictGaps listed, List<PipelineVerdict> pipelines) {
    List<Client> producers = reported(application.producers());
    List<Client> consumers = reported(application.consumers());
    List<Client> streams = reported(application.streams().applications());
    int partlyKnown =
        Stream.of(producers, consumers, streams)
            .mapToInt(clients -> count(clients.stream().filter(CoverageSurvey::isPartlyKnown)))
            .sum();
    Coverage coverage =
        new Coverage(
            count(producers.stream()),
            count(consumers.stream()),
            count(streams.stream()),
            pipelines.size(),
            partlyKnown,
            listed.all(),
            Coverage.unknownAmong(pipelines),
            List.of(),
            Set.of(),
            MainCheckAccount.NONE);
    return new UndecidedChecks(new UndecidedSettings(application, sources, this::isReported).all())
        .addedTo(coverage, listed);
  }

  private List<Client> reported(List<? extends Client> clients) {
    return clients.stream()
        .filter(client -> isReported(client.creation()))
        .map(Client.class::cast)
        .toList();
  }

  private boolean isReported(Site site) {
    return reported.test(site.file());
  }

  /** The model has a client for each route to its creation; a reader sees one in the source. */
  private static int count(Stream<Client> clients) {
    return (int) clients.map(Client::creation).distinct().count();
  }

  private static boolean isPartlyKnown(Client client) {
    return client.configs().stream().anyMatch(CoverageSurvey::isPartlyKnown);
  }

  private static boolean isPartlyKnown(ClientConfig config) {
    return !config.complete()
        || GUARANTEE_KEYS.stream()
            .flatMap(key -> SettingResolver.possible(config, key).stream())
            .anyMatch(setting ->
                setting.conditional()
                    || setting.value().hasPart(Value.Unknown.class)
                    || setting.value().hasPart(Value.External.class));
  }

  /** Returns the gaps of the analysis, of the notices and of unsupported code. */
  List<CoverageGap> gaps(ReadApplication read, Collection<Notice> notices) {
    List<CoverageGap> gaps = new ArrayList<>(read.gaps());
    gaps.removeIf(gap -> !isReported(gap.site()));
    Set<Site> recorded = gaps.stream().map(CoverageGap::site).collect(Collectors.toSet());
    notices.stream()
        .filter(notice ->
            notice.level() == Notice.Level.INCOMPLETE && !recorded.contains(notice.site()))
        .map(CoverageSurvey::gap)
        .forEach(gaps::add);
    gaps.addAll(
        UnsupportedCode.gaps(
            sources,
            reported.and(
                file -> !read.kotlin().contains(file) && !read.outdated().contains(file))));
    return gaps;
  }

  private static CoverageGap gap(Notice notice) {
    return notice.isFault()
        ? new CoverageGap(
            notice.site(),
            CoverageGap.Kind.INTERNAL_ERROR,
            notice.message(),
            "Review this code yourself until eoslint is fixed.")
        : new CoverageGap(
            notice.site(),
            CoverageGap.Kind.UNREADABLE_FILE,
            notice.message(),
            "Fix the file, or exclude it if it is not part of the application.");
  }
}
