package dev.eoslint.analyzer.lint.account;

import dev.eoslint.analyzer.knowledge.names.Folders;
import dev.eoslint.analyzer.model.ApplicationModule;
import dev.eoslint.analyzer.model.Candidate;
import dev.eoslint.analyzer.model.ClientConfig;
import dev.eoslint.analyzer.model.Deployment;
import dev.eoslint.analyzer.model.Environments;
import dev.eoslint.analyzer.model.FencingById;
import dev.eoslint.analyzer.model.Flow;
import dev.eoslint.analyzer.model.KafkaApplication;
import dev.eoslint.analyzer.model.MainSetting;
import dev.eoslint.analyzer.model.PassGrounds;
import dev.eoslint.analyzer.model.Producer;
import dev.eoslint.analyzer.model.Provenance;
import dev.eoslint.analyzer.model.SettingResolver;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.TransactionalIdentity;
import dev.eoslint.analyzer.rule.Finding;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Accounts for the transactional ids in one environment. {@link UndecidedSettings} has the unknown
 * ones.
 *
 * @param everywhere the deployments of all environments
 */
record IdItems(KafkaApplication application, MainFindings findings, List<Deployment> everywhere) {
  private static final String KEY = MainSetting.TRANSACTIONAL_ID.key();

  Stream<CheckedItem> all() {
    return application.producers().stream()
        .flatMap(producer ->
            producer.identities().stream()
                .flatMap(id -> of(id, producer).map(item -> inOwnCode(item, id, producer))));
  }

  /** Moves an open item from a jar, which takes no comment, to where the application uses it. */
  private CheckedItem inOwnCode(CheckedItem item, TransactionalIdentity id, Producer producer) {
    if (item.outcome() != CheckedItem.Outcome.NOT_CHECKED || item.site().library().isEmpty()) {
      return item;
    }
    return Stream.of(
            id.value().origins().stream(),
            Stream.of(producer.creation()),
            application.flows().stream()
                .filter(flow -> flow.module().equals(producer.module()))
                .map(Flow::entry))
        .flatMap(Function.identity())
        .filter(site -> site.library().isEmpty())
        .findFirst()
        .map(site ->
            Items.IDS.notChecked(site, item.reason(), item.step()).withCureSeen(item.cureSeen()))
        .orElse(item);
  }

  private Stream<CheckedItem> of(TransactionalIdentity id, Producer producer) {
    Site site = id.site();
    Finding finding =
        findings
            .about(MainCheck.TRANSACTIONAL_ID, site)
            .filter(each ->
                each.site().equals(site)
                    || Provenance.isSameInEveryInstance(id, producer.module(), application))
            .orElse(null);
    if (finding != null) {
      return MainFindings.itemOf(finding, Items.IDS, info -> ofInfo(info, id, producer));
    } else if (id.value().textByDefault().filter(String::isBlank).isPresent()) {
      return Stream.of(
          Items.IDS.setAside(site, "The transactional id is blank, so transactions are off."));
    } else if (producer.framework().takesCheckpoints()) {
      return Stream.of(
          Items.IDS.notApplicable(site, "The workers of a job share its prefix by design."));
    } else if (UnknownIds.isJudgedPerProfile(id, producer)) {
      return Stream.empty();
    } else if (UnknownIds.includes(id, producer, application)) {
      // UndecidedSettings names the expression at which the value is lost, unless that is in a jar.
      return Stream.of(
              Items.IDS
                  .notChecked(UnknownIds.gap(id, application))
                  .withCureSeen(new UniqueParts(id).includeOutsidePart()))
          .filter(any -> site.library().isPresent());
    } else if (id.fencing() == TransactionalIdentity.Fencing.UNTRACED) {
      return Stream.of(
          Items.IDS.notChecked(
              site,
              "The prefix is the same in every instance. That is safe only with an id for each partition, which depends on Spring Kafka's version and on the container's producer factory and mode. Not all of these were found.",
              Items.review("each container with this prefix has ids for each partition")));
    } else if (Provenance.differs(id.value())) {
      return Stream.of(
          unfenced(id, producer).orElseGet(() -> new UniqueParts(id).item(application)));
    }
    return Stream.of(
        Environments.holdsInProduction(producer, id)
            ? Items.IDS.notChecked(
                site,
                "The transactional id is not seen to differ between instances.",
                UnknownIds.stepFor(id, List.of(), application))
            : Items.IDS.setAside(
                site,
                "This constant id is taken for development, since another profile replaces it."));
  }

  /**
   * Returns the item of an id for each instance on a client that is too old for the group to fence
   * a zombie. Newer clients get a finding on the offsets instead.
   */
  private Optional<CheckedItem> unfenced(TransactionalIdentity id, Producer producer) {
    return FencingById.of(id, producer, application)
        .filter(reason -> reason == FencingById.OLD_CLIENT)
        .map(reason ->
            Items.IDS.notChecked(
                id.site(),
                "The id differs between instances, so on this client it is not seen to fence the old owner of a partition.",
                reason.advice()));
  }

  private CheckedItem ofInfo(Finding info, TransactionalIdentity id, Producer producer) {
    if (producer.framework().takesCheckpoints()) {
      return Items.IDS.setAside(
          info.site(), info.message() + " The workers of one job share it by design.");
    }
    List<ClientConfig> withId = SettingResolver.idsOf(producer, id).map(Candidate::config).toList();
    if (!withId.isEmpty()
        && withId.stream().allMatch(config -> Environments.isLocal(producer, config, KEY))) {
      String reason = info.message() + " Its profile is taken for development";
      return producer.identities().size() > 1
          ? Items.IDS.setAside(info.site(), reason + ".")
          : Items.IDS.notChecked(
              info.site(), reason + ", and no other has an id.", Items.NAME_FILE);
    }
    return runsAlone(producer.module()) && !isSharedWithSibling(id, producer.module())
        ? Items.IDS.passed(
            info.site(),
            PassGrounds.OfId.SINGLE_INSTANCE,
            "The id is constant, but the only instance stops before its successor starts.")
        : MainFindings.undecided(info, Items.IDS);
  }

  /**
   * Returns whether a folder deploys a module under two names, as it does a server and its worker,
   * and the id comes from neither.
   */
  private boolean isSharedWithSibling(TransactionalIdentity id, ApplicationModule module) {
    List<Deployment> all =
        everywhere.stream().filter(each -> each.module().equals(Optional.of(module))).toList();
    return all.stream()
            .noneMatch(each ->
                id.value().origins().stream()
                    .anyMatch(origin -> origin.file().equals(each.site().file())))
        && all.stream()
            .collect(
                Collectors.groupingBy(
                    each -> Folders.parent(each.site().file()),
                    Collectors.mapping(Deployment::name, Collectors.toSet())))
            .values()
            .stream()
            .anyMatch(names -> names.size() > 1);
  }

  /**
   * Returns whether production runs one instance of {@code module}, and stops it before the next.
   * Two services of one Compose file run side by side, however each is updated.
   */
  private boolean runsAlone(ApplicationModule module) {
    List<Deployment> all =
        application.deployments().stream()
            .filter(each -> each.module().equals(Optional.of(module)))
            .toList();
    return all.stream().anyMatch(Deployment::exact)
        && all.stream()
            .collect(
                Collectors.groupingBy(
                    each -> each.site().file(), Collectors.summingInt(Deployment::instances)))
            .values()
            .stream()
            .allMatch(instances -> instances <= 1);
  }
}
