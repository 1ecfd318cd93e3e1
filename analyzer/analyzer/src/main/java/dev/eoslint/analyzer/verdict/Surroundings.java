package dev.eoslint.analyzer.verdict;

import dev.eoslint.analyzer.model.Action;
import dev.eoslint.analyzer.model.ApplicationModule;
import dev.eoslint.analyzer.model.Consumer;
import dev.eoslint.analyzer.model.CoverageGap;
import dev.eoslint.analyzer.model.Flow;
import dev.eoslint.analyzer.model.Grounds;
import dev.eoslint.analyzer.model.KafkaApplication;
import dev.eoslint.analyzer.model.Peers;
import dev.eoslint.analyzer.model.Servers;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.TransactionScope;
import dev.eoslint.analyzer.model.TransactionalWrites;
import dev.eoslint.analyzer.model.Value;
import dev.eoslint.analyzer.model.Wait;
import dev.eoslint.analyzer.model.guarantee.Topic;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What the rest of the application means for one pipeline, indexed once for all of them. */
final class Surroundings {

  private static final Set<CoverageGap.Kind> HIDING_FILES =
      Set.of(CoverageGap.Kind.UNREADABLE_FILE, CoverageGap.Kind.UNSUPPORTED_LANGUAGE);

  private final KafkaApplication application;
  private final TransactionalIds ids;
  private final Set<String> transactionalTopics = new HashSet<>();
  private final Map<Site, List<CoverageGap>> gapsBySite;
  private final List<CoverageGap> hiddenFiles;
  private final Map<Site, List<Wait>> waitsBySend = new HashMap<>();

  Surroundings(KafkaApplication application, List<CoverageGap> gaps) {
    this.application = application;
    this.ids = new TransactionalIds(application);
    this.gapsBySite = gaps.stream().collect(Collectors.groupingBy(CoverageGap::site));
    this.hiddenFiles =
        gaps.stream().filter(gap -> HIDING_FILES.contains(gap.kind())).sorted().toList();
    new TransactionalWrites(application)
        .all().stream()
            .map(Action.Send::topic)
            .flatMap(Topics::of)
            .filter(Topic::resolved)
            .forEach(topic -> transactionalTopics.add(topic.name()));
    for (TransactionScope scope : application.transactions()) {
      if (!scope.waits().isEmpty()) {
        scope.sends().forEach(send -> waitsBySend.putIfAbsent(send.site(), scope.waits()));
      }
    }
  }

  KafkaApplication application() {
    return application;
  }

  TransactionalIds ids() {
    return ids;
  }

  /** Returns where code waits in the transaction of a send. */
  List<Wait> waitsAround(Site send) {
    return waitsBySend.getOrDefault(send, List.of());
  }

  /**
   * Returns why the input of {@code consumer} holds aborted records, as the start of a sentence.
   */
  Optional<String> transactionalInput(List<Value> inputs, Consumer consumer) {
    for (Topic topic : Topics.of(inputs).stream().filter(Topic::resolved).toList()) {
      if (transactionalTopics.contains(topic.name())
          || application.externalTopics().stream().anyMatch(each -> each.matches(topic.name()))) {
        return Optional.of("'%s' is written in transactions".formatted(topic.name()));
      }
      Optional<String> peer =
          application
              .peers()
              .writingInTransactions(topic.name(), Servers.of(consumer))
              .findFirst()
              .map(Peers.Fact::service);
      if (peer.isPresent()) {
        return Optional.of(
            "'%s' is written in transactions by '%s'".formatted(topic.name(), peer.get()));
      }
    }
    return (inputs.isEmpty() ? Stream.of(Value.unknown()) : inputs.stream())
        .filter(
            input -> application.externalTopics().stream().anyMatch(each -> each.matches(input)))
        .findFirst()
        .map(any -> "By the settings, the input is written in transactions");
  }

  /** A file that was not read can configure the framework that drives a flow. */
  Grounds gapsOf(Flow flow) {
    boolean wiredByFramework = flow.origin().kind() == Flow.Kind.LISTENER;
    Stream<Grounds> atEntry =
        gapsBySite.getOrDefault(flow.entry(), List.of()).stream()
            .map(gap -> Grounds.repeating(gap, gap.reason()));
    Stream<Grounds> inModule =
        hiddenFiles.stream()
            .filter(gap -> isSourceOf(flow.module(), gap.site().file()) || reaches(flow, gap))
            .map(gap ->
                wiredByFramework || reaches(flow, gap)
                    ? Grounds.repeating(
                        gap,
                        "'%s' was not analyzed and can change this pipeline."
                            .formatted(gap.site().file()))
                    : Grounds.assumed(
                        gap.site(),
                        "'%s', which was not analyzed, does not change this pipeline."
                            .formatted(gap.site().file())));
    return Grounds.all(Stream.concat(atEntry, inModule));
  }

  private static boolean reaches(Flow flow, CoverageGap gap) {
    return flow.reached().stream().anyMatch(code -> code.file().equals(gap.site().file()));
  }

  /** The sources of a nested module, and deployment files, are not on this module's class path. */
  private static boolean isSourceOf(ApplicationModule module, String file) {
    if (!module.contains(file)) {
      return false;
    }
    String inside = module.root().isEmpty() ? file : file.substring(module.root().length() + 1);
    return inside.startsWith("src/") || (inside.endsWith(".java") && !inside.contains("/src/"));
  }
}
