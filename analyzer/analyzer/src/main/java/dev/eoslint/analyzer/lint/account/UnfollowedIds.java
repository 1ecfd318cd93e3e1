package dev.eoslint.analyzer.lint.account;

import dev.eoslint.analyzer.analysis.ReadApplication;
import dev.eoslint.analyzer.coverage.Endpoint;
import dev.eoslint.analyzer.model.ApplicationModule;
import dev.eoslint.analyzer.model.ConstantId;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.source.FileKind;
import dev.eoslint.analyzer.source.SourceFile;
import dev.eoslint.analyzer.source.SourceText;
import dev.eoslint.analyzer.source.SourceTree;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Accounts for the transactional ids that the syntax shows and no producer is seen to get.
 *
 * @param withId the modules that have an id with an outcome
 */
record UnfollowedIds(
    ReadApplication read, Set<ApplicationModule> withId, List<SharedCause> causes) {
  /**
   * A mere {@code transactionId} is most often that of a payment. A blank id and the declaration of
   * a method ask for nothing.
   */
  private static final Pattern ASKS_FOR_TRANSACTIONS =
      Pattern.compile(
          "(?i:transactional[.-]id|transaction(?:al)?[._-]?id[._-]?prefix)\\b(?! *[=:] *\"\" *$)|TRANSACTIONAL_ID_CONFIG|\\b(?:(?<![\\w>] )(?:initTransactions|sendOffsetsToTransaction)|new KafkaTransactionManager)\\b|(?i:exactly_once_v2)");

  private static final Pattern OF_STREAMS =
      Pattern.compile("(?i)exactly_once_v2|kafka[.-]streams\\.");

  /** Spares most files the slower pattern. */
  private static final List<String> WORD_STEMS =
      List.of("ransaction", "TRANSACTION", "exactly_once", "EXACTLY_ONCE");

  private static final Set<FileKind> CODE = Set.of(FileKind.JAVA, FileKind.OTHER_JVM_SOURCE);

  static final String REVIEW = Items.review("each instance has its own transactional id");

  /** Takes the sends that are in no pipeline. */
  Stream<CheckedItem> all(List<Site> unreachedSends) {
    return Stream.of(
            ofIdsWithoutProducer(), ofStrayConstants(), ofPrefixesForListeners(unreachedSends))
        .flatMap(Function.identity());
  }

  private Stream<CheckedItem> ofStrayConstants() {
    List<Site> taken =
        read.application().producers().stream()
            .flatMap(each -> each.identities().stream())
            .flatMap(id -> Stream.concat(Stream.of(id.site()), id.value().origins().stream()))
            .toList();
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
    SourceTree sources = read.withLibraries();
    Map<ApplicationModule, CheckedItem> first = new LinkedHashMap<>();
    sources.files().stream()
        .filter(file -> file.matters() && !file.test() && !file.isInLibrary())
        .filter(file -> CODE.contains(file.kind()) || file.path().contains("src/main/resources/"))
        .filter(file -> !withId.contains(read.units().modules().owning(file.path())))
        .filter(file -> WORD_STEMS.stream().anyMatch(sources.text(file).content()::contains))
        .sorted(Comparator.comparing((SourceFile file) -> CODE.contains(file.kind())))
        .flatMap(
            file -> firstMention(sources.text(file).withoutComments(), hasLeftovers(file)).stream())
        .forEach(site ->
            first.putIfAbsent(
                moduleOf(site),
                Items.IDS.notChecked(
                    site,
                    "This asks for Kafka transactions, but no producer is seen to get a transactional id.",
                    REVIEW)));
    return first.values().stream().map(item -> SharedCause.explainMissingId(item, causes, read));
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

  private static Optional<Site> firstMention(SourceText text, boolean withoutStreams) {
    return IntStream.rangeClosed(1, text.lineCount())
        .filter(line ->
            ASKS_FOR_TRANSACTIONS.matcher(text.line(line)).find()
                && !text.line(line).startsWith("import ")
                && !(withoutStreams && OF_STREAMS.matcher(text.line(line)).find()))
        .mapToObj(line -> new Site(text.path(), line, 1, line, 1))
        .findFirst();
  }

  private ApplicationModule moduleOf(Site site) {
    return read.units().modules().owning(site.file());
  }
}
