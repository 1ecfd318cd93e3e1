package dev.eoslint.analyzer.lint.account;

import dev.eoslint.analyzer.analysis.ReadApplication;
import dev.eoslint.analyzer.coverage.Endpoint;
import dev.eoslint.analyzer.model.ApplicationModule;
import dev.eoslint.analyzer.model.ConstantId;
import dev.eoslint.analyzer.model.CoverageGap;
import dev.eoslint.analyzer.model.Flow;
import dev.eoslint.analyzer.model.Grounds;
import dev.eoslint.analyzer.model.MainSetting;
import dev.eoslint.analyzer.model.Producer;
import dev.eoslint.analyzer.model.Setting;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.source.FileKind;
import dev.eoslint.analyzer.source.SourceFile;
import dev.eoslint.analyzer.source.SourceTree;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Accounts for the transactional ids that the syntax shows and no producer is seen to get.
 *
 * @param withId the modules that have an id with an outcome
 */
record UnfollowedIds(
    ReadApplication read, Set<ApplicationModule> withId, List<SharedCause> causes) {
  private static final Set<FileKind> CODE = Set.of(FileKind.JAVA, FileKind.OTHER_JVM_SOURCE);

  /** The gaps that hide no topology. Those of its calls belong to its flow. */
  private static final Set<CoverageGap.Kind> LEAVING_CODE_IN_VIEW =
      Set.of(
          CoverageGap.Kind.UNKNOWN_SETTING,
          CoverageGap.Kind.UNSEEN_CODE,
          CoverageGap.Kind.ANALYSIS_LIMIT,
          CoverageGap.Kind.UNDECIDED,
          CoverageGap.Kind.UNSUPPORTED_VERSION);

  static final String REVIEW = Items.review("each instance has its own transactional id");

  /** Takes the sends that are in no pipeline. */
  Stream<CheckedItem> all(List<Site> unreachedSends) {
    return Stream.of(
            ofIdsWithoutProducer(), ofStrayConstants(), ofPrefixesForListeners(unreachedSends))
        .flatMap(Function.identity());
  }

  private Stream<CheckedItem> ofStrayConstants() {
    List<Site> taken =
        read.application().producers().stream().flatMap(UnfollowedIds::placesOfIds).toList();
    return read.application().constantIds().stream()
        .map(ConstantId::site)
        .filter(site ->
            withId.contains(moduleOf(site))
                && taken.stream().noneMatch(each -> site.contains(each) || each.contains(site)))
        .map(site ->
            Items.IDS.notChecked(
                site,
                "This transactional id is constant, and no transaction is seen to use it.",
                "Add a part that is unique to each instance. If nothing uses it, remove it together with any code that reads it, such as a @Value."));
  }

  /** Returns where a producer gets its ids, and those that a prefix replaces. */
  private static Stream<Site> placesOfIds(Producer producer) {
    return Stream.concat(
        producer.identities().stream()
            .flatMap(id -> Stream.concat(Stream.of(id.site()), id.value().origins().stream())),
        producer.configs().stream()
            .flatMap(config -> config.settings().stream())
            .filter(setting -> setting.key().equals(MainSetting.TRANSACTIONAL_ID.key()))
            .map(Setting::site));
  }

  private Stream<CheckedItem> ofPrefixesForListeners(List<Site> unreachedSends) {
    return read.application().producers().stream()
        .filter(producer ->
            unreachedSends.stream().map(this::moduleOf).anyMatch(producer.module()::equals))
        .flatMap(producer -> producer.identities().stream())
        .filter(id -> new UniqueParts(id).includePartition())
        .map(id ->
            Items.IDS.notChecked(
                id.site(),
                "This prefix is unique only within listeners, and a send that may be outside them was not followed.",
                REVIEW));
  }

  /** One item stands for a module, as its files usually speak of the same producer. */
  private Stream<CheckedItem> ofIdsWithoutProducer() {
    Map<ApplicationModule, Site> first = firstMentions(false);
    return Stream.concat(
        first.values().stream().map(this::ofMissingId),
        firstMentions(true).entrySet().stream()
            .filter(each -> !first.containsKey(each.getKey()))
            .flatMap(each -> ofStreams(each.getValue(), each.getKey())));
  }

  private CheckedItem ofMissingId(Site mention) {
    CheckedItem item =
        Items.IDS.notChecked(
            mention,
            "This asks for Kafka transactions, but no producer is seen to get a transactional id.",
            REVIEW);
    return SharedCause.explainMissingId(item, causes, read);
  }

  /**
   * Returns the items of a setting of Kafka Streams that no application is seen to get. Whichever
   * does makes its own ids, so only what its topologies call can matter.
   */
  private Stream<CheckedItem> ofStreams(Site mention, ApplicationModule module) {
    Set<ApplicationModule> together =
        DeployedModules.with(module, read).collect(Collectors.toSet());
    List<Flow> topologies =
        read.application().flows().stream()
            .filter(flow -> flow.origin().kind() == Flow.Kind.TOPOLOGY)
            .filter(flow -> together.contains(flow.module()))
            .toList();
    boolean inView =
        !topologies.isEmpty()
            && read.gaps().stream()
                .filter(gap -> together.contains(moduleOf(gap.site())))
                .map(CoverageGap::kind)
                .allMatch(LEAVING_CODE_IN_VIEW::contains);
    String step = Items.review("it is safe to repeat");
    return Stream.concat(
        Stream.of(
            Items.IDS.notApplicable(mention, "Kafka Streams makes its own transactional ids."),
            inView
                ? Items.EFFECTS.notApplicable(
                    mention,
                    "The calls of the topologies that may get this setting are judged at their own places.")
                : Items.EFFECTS.notChecked(
                    mention,
                    "Not all topologies that may get this setting were found, so their calls were not checked.",
                    Items.review("the calls in those topologies are safe to repeat"))),
        topologies.stream()
            .flatMap(UnfollowedIds::openCallsOf)
            .map(call ->
                Items.EFFECTS.notChecked(
                    call,
                    "This call may run under exactly-once (%s), where an abort repeats it."
                        .formatted(mention.briefly()),
                    step)));
  }

  /** Returns the calls of a topology that are not seen to be safe to repeat. */
  private static Stream<Site> openCallsOf(Flow topology) {
    return Stream.of(
            topology.effects().stream()
                .map(Flow.SideEffect::effect)
                .filter(effect ->
                    effect.grounds().isEmpty() && !TransactionEffects.isProvenRead(effect))
                .map(CallItems::inOwnCode),
            topology.unseenWork().gaps().stream().map(Grounds.Gap::site),
            topology.grounds().gaps().stream()
                .filter(gap -> LoneSends.HIDE_CALLS.contains(gap.kind()))
                .map(Grounds.Gap::site))
        .flatMap(Function.identity());
  }

  /** Returns the first such line of each module without an id. One in a resource comes first. */
  private Map<ApplicationModule, Site> firstMentions(boolean ofStreams) {
    SourceTree sources = read.withLibraries();
    Map<ApplicationModule, Site> first = new LinkedHashMap<>();
    sources.files().stream()
        .filter(file -> file.matters() && !file.test() && !file.isInLibrary())
        .filter(file -> CODE.contains(file.kind()) || file.path().contains("src/main/resources/"))
        .filter(file -> !withId.contains(read.units().modules().owning(file.path())))
        .filter(
            file -> IdMentions.WORD_STEMS.stream().anyMatch(sources.text(file).content()::contains))
        .filter(file -> !(ofStreams && hasLeftovers(file)))
        .sorted(Comparator.comparing((SourceFile file) -> CODE.contains(file.kind())))
        .flatMap(file -> IdMentions.in(sources.text(file).withoutComments(), ofStreams).limit(1))
        .forEach(site -> first.putIfAbsent(moduleOf(site), site));
    return first;
  }

  /**
   * Returns whether what a file sets for Kafka Streams is left over: the Kafka code of its module
   * is in view, and has no topology.
   */
  private boolean hasLeftovers(SourceFile file) {
    ApplicationModule module = read.units().modules().owning(file.path());
    List<Endpoint.Role> roles =
        read.endpoints().stream()
            .filter(each -> moduleOf(each.site()).equals(module))
            .map(Endpoint::role)
            .toList();
    return !CODE.contains(file.kind()) && !roles.isEmpty() && !roles.contains(Endpoint.Role.SOURCE);
  }

  private ApplicationModule moduleOf(Site site) {
    return read.units().modules().owning(site.file());
  }
}
