package dev.eoslint.analyzer.lint.account;

import dev.eoslint.analyzer.analysis.ReadApplication;
import dev.eoslint.analyzer.coverage.Endpoint;
import dev.eoslint.analyzer.model.ApplicationModule;
import dev.eoslint.analyzer.model.CoverageGap;
import dev.eoslint.analyzer.model.EvidentTransaction;
import dev.eoslint.analyzer.model.Producer;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.TransactionScope;
import dev.eoslint.analyzer.project.Modules;
import dev.eoslint.analyzer.source.FileKind;
import dev.eoslint.analyzer.source.SourceFile;
import dev.eoslint.analyzer.source.SourceText;
import dev.eoslint.analyzer.source.SourceTree;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Accounts for the transactional code and settings that the syntax shows and the model lacks. */
final class UnfollowedItems {
  /** A mere {@code transactionId} is most often that of a payment. */
  private static final Pattern ASKS_FOR_TRANSACTIONS =
      Pattern.compile(
          "(?i:transactional[.-]id|transaction(?:al)?[._-]?id[._-]?prefix)\\b|TRANSACTIONAL_ID_CONFIG|\\b(?:initTransactions|sendOffsetsToTransaction|new KafkaTransactionManager)\\b|(?i:exactly_once_v2)");

  /** Spares most files the slower pattern. */
  private static final List<String> WORD_STEMS =
      List.of("ransaction", "TRANSACTION", "exactly_once", "EXACTLY_ONCE");

  private static final Set<FileKind> CODE = Set.of(FileKind.JAVA, FileKind.OTHER_JVM_SOURCE);

  private final ReadApplication read;
  private final Modules modules;
  private final Set<ApplicationModule> transactional = new HashSet<>();
  private final Set<ApplicationModule> withId = new HashSet<>();

  /** Takes the items of the model. */
  UnfollowedItems(ReadApplication read, List<CheckedItem> followed) {
    this.read = read;
    this.modules = read.units().modules();
    read.application().producers().stream()
        .filter(each -> !each.identities().isEmpty())
        .map(Producer::module)
        .forEach(module -> addWithLibraries(module, withId));
    followed.stream()
        .filter(item -> item.check() == MainCheck.TRANSACTIONAL_ID)
        .forEach(item -> addWithLibraries(moduleOf(item.site()), withId));
    transactional.addAll(withId);
    followed.stream()
        .filter(item -> item.check() == MainCheck.EFFECTS)
        .forEach(item -> transactional.add(moduleOf(item.site())));
  }

  private void addWithLibraries(ApplicationModule module, Set<ApplicationModule> all) {
    all.add(module);
    all.addAll(modules.deployedWith(module));
  }

  Stream<CheckedItem> all(List<CoverageGap> gaps) {
    return Stream.of(
            ofUnattachedSettings(),
            ofIdsWithoutProducer(),
            gaps.stream()
                .filter(gap -> transactional.contains(moduleOf(gap.site())))
                .flatMap(this::of))
        .flatMap(Function.identity());
  }

  private Stream<CheckedItem> ofUnattachedSettings() {
    return read.unattached().stream()
        .filter(each -> !Collections.disjoint(each.modules(), transactional))
        .map(
            each ->
                new Items(MainCheck.of(each.setting()))
                    .notChecked(
                        each.site(),
                        "This may set %s, but no client is seen to get it."
                            .formatted(each.setting().key()),
                        "If production uses it, name the file or its rendered output under 'configuration' in .eoslint.yml."));
  }

  /** One item stands for a module, as its files usually speak of the same producer. */
  private Stream<CheckedItem> ofIdsWithoutProducer() {
    SourceTree sources = read.withLibraries();
    Map<ApplicationModule, CheckedItem> first = new LinkedHashMap<>();
    sources.files().stream()
        .filter(file -> file.matters() && !file.test() && !file.isInLibrary())
        .filter(file -> CODE.contains(file.kind()) || file.path().contains("src/main/resources/"))
        .filter(file -> !withId.contains(modules.owning(file.path())))
        .filter(file -> WORD_STEMS.stream().anyMatch(sources.text(file).content()::contains))
        .sorted(Comparator.comparing((SourceFile file) -> CODE.contains(file.kind())))
        .flatMap(file -> firstMention(sources.text(file).withoutComments()).stream())
        .forEach(
            site ->
                first.putIfAbsent(
                    moduleOf(site),
                    Items.IDS.notChecked(
                        site,
                        "This asks for Kafka transactions, but no producer is seen to get a transactional id.",
                        Items.SUPPRESS)));
    Stream.concat(
            read.application().transactions().stream()
                .filter(
                    each ->
                        each.kind() != TransactionScope.Kind.SOURCE_CONNECTOR
                            && each.kind() != TransactionScope.Kind.CHECKPOINTED_SINK)
                .filter(
                    each ->
                        each.producer().stream()
                            .allMatch(producer -> producer.identities().isEmpty()))
                .map(TransactionScope::begin),
            read.application().protocol().evident().transactions().stream()
                .filter(each -> each.reach() == EvidentTransaction.Reach.RUN)
                .map(EvidentTransaction::site))
        .filter(begin -> !withId.contains(moduleOf(begin)))
        .forEach(
            begin ->
                first.putIfAbsent(
                    moduleOf(begin),
                    Items.IDS.notChecked(
                        begin,
                        "The transactional id of this transaction's producer was not found.",
                        Items.SUPPRESS)));
    return first.values().stream();
  }

  private static Optional<Site> firstMention(SourceText text) {
    return IntStream.rangeClosed(1, text.lineCount())
        .filter(
            line ->
                ASKS_FOR_TRANSACTIONS.matcher(text.line(line)).find()
                    && !text.line(line).startsWith("import "))
        .mapToObj(line -> new Site(text.path(), line, 1, line, 1))
        .findFirst();
  }

  private Stream<CheckedItem> of(CoverageGap gap) {
    return switch (gap.kind()) {
      case DEAD_CODE ->
          listenersIn(gap.site())
              .limit(1)
              .map(listener -> Items.EFFECTS.setAside(listener.site(), gap.reason()));
      case UNREACHED_CODE ->
          listenersIn(gap.site()).limit(1).map(any -> Items.EFFECTS.notChecked(gap));
      case UNRESOLVED_FACTORY ->
          Stream.of(MainCheck.AUTO_COMMIT, MainCheck.ISOLATION_LEVEL, MainCheck.EFFECTS)
              .map(check -> new Items(check).notChecked(gap));
      case UNSUPPORTED_FRAMEWORK,
          UNSUPPORTED_LANGUAGE,
          UNREADABLE_FILE,
          INTERNAL_ERROR,
          BUDGET_EXHAUSTED ->
          Stream.of(Items.EFFECTS.notChecked(gap));
      case UNSEEN_CODE, ANALYSIS_LIMIT, UNKNOWN_SETTING, UNDECIDED, UNSUPPORTED_VERSION ->
          Stream.empty();
    };
  }

  private Stream<Endpoint> listenersIn(Site code) {
    return read.endpoints().stream()
        .filter(
            each ->
                (each.role() == Endpoint.Role.LISTENER || each.role() == Endpoint.Role.CONTAINER)
                    && code.contains(each.site()));
  }

  private ApplicationModule moduleOf(Site site) {
    return modules.owning(site.file());
  }
}
