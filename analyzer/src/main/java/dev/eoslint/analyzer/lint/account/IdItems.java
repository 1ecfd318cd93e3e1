package dev.eoslint.analyzer.lint.account;

import dev.eoslint.analyzer.model.ClientConfig;
import dev.eoslint.analyzer.model.Environments;
import dev.eoslint.analyzer.model.KafkaApplication;
import dev.eoslint.analyzer.model.MainSetting;
import dev.eoslint.analyzer.model.PassGrounds;
import dev.eoslint.analyzer.model.Producer;
import dev.eoslint.analyzer.model.Provenance;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.TransactionalIdentity;
import dev.eoslint.analyzer.model.Value;
import dev.eoslint.analyzer.rule.Finding;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Accounts for the transactional ids in one environment. {@link UndecidedSettings} has the unknown
 * ones.
 */
record IdItems(KafkaApplication application, MainFindings findings) {
  private static final String KEY = MainSetting.TRANSACTIONAL_ID.key();

  Stream<CheckedItem> all() {
    return application.producers().stream()
        .flatMap(producer -> producer.identities().stream().flatMap(id -> of(id, producer)));
  }

  private Stream<CheckedItem> of(TransactionalIdentity id, Producer producer) {
    Site site = id.site();
    Finding finding =
        findings
            .about(MainCheck.TRANSACTIONAL_ID, site)
            .filter(
                each ->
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
    } else if (Provenance.differs(id.value())) {
      return uniqueParts(id.value())
          .limit(1)
          .map(
              part ->
                  Items.IDS.passed(
                      site,
                      PassGrounds.OfId.UNIQUE_PART,
                      "The id differs between instances, since it includes %s.".formatted(part)));
    } else if (!Provenance.isSameInEveryInstance(id, producer.module(), application)) {
      return Stream.empty();
    }
    return Stream.of(
        Environments.holdsInProduction(producer, id)
            ? Items.IDS.notChecked(
                site,
                "The transactional id is not seen to differ between instances.",
                Items.NAME_FILE)
            : Items.IDS.setAside(
                site,
                "This constant id is taken for development, since another profile replaces it."));
  }

  private CheckedItem ofInfo(Finding info, TransactionalIdentity id, Producer producer) {
    List<ClientConfig> withId =
        producer.configs().stream()
            .filter(
                config ->
                    config.settings().stream()
                        .anyMatch(setting -> setting.site().equals(id.site())))
            .toList();
    if (!withId.isEmpty()
        && withId.stream().allMatch(config -> Environments.isLocal(producer, config, KEY))) {
      String reason = info.message() + " Its profile is taken for development";
      return producer.identities().size() > 1
          ? Items.IDS.setAside(info.site(), reason + ".")
          : Items.IDS.notChecked(
              info.site(), reason + ", and no other has an id.", Items.NAME_FILE);
    }
    return application.deployments().stream()
            .anyMatch(each -> each.exact() && each.module().equals(Optional.of(producer.module())))
        ? Items.IDS.passed(
            info.site(),
            PassGrounds.OfId.SINGLE_INSTANCE,
            "The id is constant, but the only instance stops before its successor starts.")
        : MainFindings.undecided(info, Items.IDS);
  }

  static Stream<String> uniqueParts(Value value) {
    if (value instanceof Value.Composite composite) {
      return composite.parts().stream().flatMap(IdItems::uniqueParts);
    } else if (value instanceof Value.OneOf choice) {
      return choice.alternatives().stream().flatMap(IdItems::uniqueParts);
    } else if (value instanceof Value.External variable) {
      return variable.defaultValue().stream().flatMap(IdItems::uniqueParts);
    } else if (value instanceof Value.PerInstance part) {
      return Stream.of(part.evidence());
    }
    return value instanceof Value.Random part ? Stream.of(part.evidence()) : Stream.empty();
  }
}
