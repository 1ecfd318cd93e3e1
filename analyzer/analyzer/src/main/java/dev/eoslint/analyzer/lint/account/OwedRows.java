package dev.eoslint.analyzer.lint.account;

import dev.eoslint.analyzer.analysis.ReadApplication;
import dev.eoslint.analyzer.analysis.UnattachedSetting;
import dev.eoslint.analyzer.coverage.Endpoint;
import dev.eoslint.analyzer.model.ApplicationModule;
import dev.eoslint.analyzer.model.AssumedPipeline;
import dev.eoslint.analyzer.model.Consumer;
import dev.eoslint.analyzer.model.EvidentTransaction;
import dev.eoslint.analyzer.model.Flow;
import dev.eoslint.analyzer.model.Framework;
import dev.eoslint.analyzer.model.KafkaApplication;
import dev.eoslint.analyzer.model.Pipeline;
import dev.eoslint.analyzer.model.Producer;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.TransactionScope;
import dev.eoslint.analyzer.model.TransactionalIdentity;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Enforces that every transaction has a row for each check, wherever the analysis has lost it. A
 * row that is missing at the end of a run becomes one that was not checked.
 *
 * <p>A transaction that no consumer can feed owes no row for the settings of a consumer.
 *
 * @param rows all other rows of the run
 */
record OwedRows(
    ReadApplication read, List<CheckedItem> rows, LostCode lost, List<SharedCause> causes) {
  private static final List<MainCheck> OF_CONSUMER =
      List.of(MainCheck.AUTO_COMMIT, MainCheck.ISOLATION_LEVEL);
  private static final Set<Endpoint.Role> TAKING_RECORDS =
      Set.of(Endpoint.Role.POLL, Endpoint.Role.LISTENER, Endpoint.Role.CONTAINER);

  /** Returns the missing rows. One may repeat the place and check of another, which then counts. */
  Stream<CheckedItem> missing() {
    return Stream.of(ofTransactions(), ofLostConsumers(), ofIdsWithoutTransaction())
        .flatMap(Function.identity());
  }

  /** Returns a row for the id of the first transaction of each application that has none. */
  private Stream<CheckedItem> ofTransactions() {
    Set<ApplicationModule> settled = modulesWithId();
    return Stream.concat(
            application().transactions().stream()
                .filter(each ->
                    each.kind() != TransactionScope.Kind.SOURCE_CONNECTOR
                        && each.kind() != TransactionScope.Kind.CHECKPOINTED_SINK)
                .filter(each -> each.producer().stream().allMatch(it -> it.identities().isEmpty()))
                .map(TransactionScope::begin),
            application().evidentTransactions().stream()
                .filter(each -> each.reach() == EvidentTransaction.Reach.RUN)
                .map(EvidentTransaction::site))
        .filter(begin -> settled.add(moduleOf(begin)))
        .map(begin ->
            Items.IDS.notChecked(
                begin,
                "The transactional id of this transaction's producer was not found.",
                UnfollowedIds.REVIEW))
        .map(item -> SharedCause.explainMissingId(item, causes, read));
  }

  /** Returns the rows of the polls and listeners that were lost on their way to a transaction. */
  private Stream<CheckedItem> ofLostConsumers() {
    Set<ApplicationModule> transactional = modulesWithId();
    Set<ApplicationModule> mayBeFed = deployedWith(loneTransactions().map(this::moduleOf));
    Set<Site> judged = entriesOfJudgedConsumers();
    return takers()
        .filter(taker ->
            (taker.role() == Endpoint.Role.POLL ? mayBeFed : transactional)
                .contains(moduleOf(taker.site())))
        .filter(taker -> judged.stream().noneMatch(taker.extent()::contains))
        .flatMap(taker ->
            lost.causeAt(taker.site()).stream()
                .flatMap(cause ->
                    OF_CONSUMER.stream()
                        .map(check ->
                            new Items(check)
                                .notChecked(taker.site(), cause.reason(), cause.remedy()))));
  }

  /**
   * Returns the transactions that are in no pipeline, so that a poll may feed them. Those of a
   * framework that were followed are known to have none.
   */
  private Stream<Site> loneTransactions() {
    Set<Site> known =
        Stream.concat(
                application().pipelines().stream()
                    .flatMap(it ->
                        Stream.concat(it.transaction().stream(), it.ownTransactions().stream())),
                application().transactions().stream()
                    .filter(each -> each.kind() != TransactionScope.Kind.PRODUCER_CALLS))
            .map(TransactionScope::begin)
            .collect(Collectors.toSet());
    return Stream.concat(
            application().transactions().stream().map(TransactionScope::begin),
            application().evidentTransactions().stream()
                .filter(each ->
                    each.reach() != EvidentTransaction.Reach.SWITCHED_OFF
                        && each.reach() != EvidentTransaction.Reach.UNCALLED
                        && !each.bySend())
                .map(EvidentTransaction::site))
        .filter(begin -> !known.contains(begin));
  }

  private Set<Site> entriesOfJudgedConsumers() {
    Set<Consumer> judged =
        Stream.concat(
                CheckedConsumers.transactionalPipelines(application()).map(Pipeline::consumer),
                application().consuming().assumedPipelines().stream()
                    .map(AssumedPipeline::consumer))
            .collect(Collectors.toSet());
    return application().flows().stream()
        .filter(flow -> flow.consumer().filter(judged::contains).isPresent())
        .map(Flow::entry)
        .collect(Collectors.toSet());
  }

  /**
   * Returns the rows for an id whose application has no row on effects. Its transactions are then
   * in code that was not read, or that was not tied to the file with the id.
   */
  private Stream<CheckedItem> ofIdsWithoutTransaction() {
    Set<ApplicationModule> settled = modulesWith(MainCheck.EFFECTS);
    Set<ApplicationModule> withSettings = modulesWith(MainCheck.AUTO_COMMIT);
    Set<ApplicationModule> consuming =
        takers().map(taker -> moduleOf(taker.site())).collect(Collectors.toSet());
    Set<Site> ofServers =
        read.unattached().stream()
            .filter(each -> each.basis() == UnattachedSetting.Basis.OUT_OF_VIEW)
            .map(UnattachedSetting::site)
            .collect(Collectors.toSet());
    Set<Site> ofIdleProducers = idsOfProducersInCode();
    List<CheckedItem> missing = new ArrayList<>();
    for (CheckedItem id : rows) {
      if (id.check() != MainCheck.TRANSACTIONAL_ID
          || id.setAside()
          || ofServers.contains(id.site())
          || ofIdleProducers.contains(id.site())) {
        continue;
      }
      Set<ApplicationModule> users = usersOf(id.site());
      if (!runTogether(users, settled)) {
        settled.addAll(users);
        missing.add(besideId(MainCheck.EFFECTS, id));
        if (runTogether(users, consuming) && !runTogether(users, withSettings)) {
          OF_CONSUMER.forEach(check -> missing.add(besideId(check, id)));
        }
      }
    }
    return missing.stream();
  }

  /**
   * Returns the ids of the plain producers that the code creates. No framework begins a transaction
   * on those, and a begin in the code has a row even if it was not reached.
   */
  private Set<Site> idsOfProducersInCode() {
    return application().producers().stream()
        .filter(each -> each.framework() == Framework.KAFKA_CLIENTS && each.creation().isInCode())
        .flatMap(each -> each.identities().stream())
        .map(TransactionalIdentity::site)
        .collect(Collectors.toSet());
  }

  /** Returns a row at the place of an id. What has left the id unchecked is its cause too. */
  private static CheckedItem besideId(MainCheck check, CheckedItem id) {
    return id.outcome() == CheckedItem.Outcome.NOT_CHECKED
        ? new Items(check).notChecked(id.site(), id.reason(), id.step(), id.fixDetails())
        : new Items(check)
            .notChecked(
                id.site(),
                "This turns Kafka transactions on, but none was found in the code.",
                "Include the code that uses this setting, or review it and suppress 'not-checked' here.");
  }

  /** Returns the modules whose code may get the id at a place. */
  private Set<ApplicationModule> usersOf(Site id) {
    return Stream.of(
            Stream.of(moduleOf(id)),
            application().producers().stream()
                .filter(each -> each.identities().stream().anyMatch(it -> it.site().equals(id)))
                .map(Producer::module),
            read.unattached().stream()
                .filter(each -> each.site().equals(id))
                .flatMap(each -> each.modules().stream()))
        .flatMap(Function.identity())
        .collect(Collectors.toSet());
  }

  /** Returns whether one process has a module of each set. A common library is not enough. */
  private boolean runTogether(Set<ApplicationModule> some, Set<ApplicationModule> others) {
    // The first step leads from a library to its application, and the second to its other ones.
    return !Collections.disjoint(deployedWith(deployedWith(some.stream()).stream()), others)
        || !Collections.disjoint(some, deployedWith(others.stream()));
  }

  private Stream<Endpoint> takers() {
    return read.endpoints().stream()
        .filter(
            each -> TAKING_RECORDS.contains(each.role()) && each.use() == Endpoint.Use.ORDINARY);
  }

  private Set<ApplicationModule> modulesWithId() {
    Set<ApplicationModule> all = deployedWith(modulesWith(MainCheck.TRANSACTIONAL_ID).stream());
    all.addAll(
        deployedWith(
            application().producers().stream()
                .filter(each -> !each.identities().isEmpty())
                .map(Producer::module)));
    return all;
  }

  private Set<ApplicationModule> modulesWith(MainCheck check) {
    return rows.stream()
        .filter(row -> row.check() == check)
        .flatMap(row -> ownersOf(row.site()).stream())
        .collect(Collectors.toCollection(HashSet::new));
  }

  /**
   * Returns the modules that a row counts for. One in a library counts only for those whose
   * transactions run its code, if any are seen to, and not for all that use the library.
   */
  private List<ApplicationModule> ownersOf(Site row) {
    ApplicationModule module = moduleOf(row);
    List<ApplicationModule> callers =
        read.units().modules().isService(module)
            ? List.of()
            : application().flows().stream()
                .filter(Flow::isTransactional)
                .filter(flow -> flow.reached().stream().anyMatch(code -> code.contains(row)))
                .map(Flow::module)
                .toList();
    return callers.isEmpty() ? List.of(module) : callers;
  }

  private Set<ApplicationModule> deployedWith(Stream<ApplicationModule> modules) {
    return modules
        .distinct()
        .flatMap(module -> DeployedModules.with(module, read))
        .collect(Collectors.toCollection(HashSet::new));
  }

  private KafkaApplication application() {
    return read.application();
  }

  private ApplicationModule moduleOf(Site site) {
    return read.units().modules().owning(site.file());
  }
}
