package dev.eoslint.analyzer.verdict;

import dev.eoslint.analyzer.model.ApplicationModule;
import dev.eoslint.analyzer.model.Copies;
import dev.eoslint.analyzer.model.Deployment;
import dev.eoslint.analyzer.model.Grounds;
import dev.eoslint.analyzer.model.Grounds.Doubt;
import dev.eoslint.analyzer.model.Grounds.Harm;
import dev.eoslint.analyzer.model.KafkaApplication;
import dev.eoslint.analyzer.model.Peers;
import dev.eoslint.analyzer.model.Producer;
import dev.eoslint.analyzer.model.Provenance;
import dev.eoslint.analyzer.model.Service;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.TransactionalIdentity;
import dev.eoslint.analyzer.model.Value;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Whether other producers can fence the producer of a pipeline.
 *
 * <p>Source: KIP-98. A fenced {@code KafkaMessageListenerContainer} drops the rest of its poll
 * without seeking back.
 */
final class TransactionalIds {

  private static final String OWN_ID = "Give each producer an id of its own.";

  private final KafkaApplication application;
  private final Map<Site, List<Producer>> byCreation;
  private final Map<String, List<Producer>> byId = new HashMap<>();
  private final Map<ApplicationModule, Deployment> scaled = new HashMap<>();

  TransactionalIds(KafkaApplication application) {
    this.application = application;
    this.byCreation =
        application.producers().stream().collect(Collectors.groupingBy(Producer::creation));
    for (Producer producer : application.producers()) {
      producer.identities().stream()
          .map(TransactionalIdentity::value)
          .filter(Value::isConstantInProcess)
          .forEach(
              id -> byId.computeIfAbsent(id.display(), key -> new ArrayList<>()).add(producer));
    }
    for (Deployment deployment : application.deployments()) {
      deployment
          .module()
          .filter(module -> deployment.instances() > 1)
          .ifPresent(module -> scaled.putIfAbsent(module, deployment));
    }
  }

  Grounds of(Producer producer) {
    return Grounds.all(producer.identities().stream().map(identity -> of(producer, identity)));
  }

  private Grounds of(Producer producer, TransactionalIdentity identity) {
    Value id = identity.value();
    Site site = identity.site();
    Deployment deployment = scaled.get(producer.module());
    if (id.text().filter(String::isBlank).isPresent()) {
      return Grounds.open(Doubt.LOSS_AND_DUPLICATE, site, "The transactional id is empty.", OWN_ID)
          .reportedBy("blank-transactional-id");
    } else if (id.text().isPresent()
        && deployment != null
        && !producer.framework().takesCheckpoints()) {
      String text =
          "%s instances share the transactional id '%s' and fence each other."
              .formatted(deployment.instances(), id.display());
      return producer.framework().managesClients() && identity.prefix()
          ? Grounds.broken(
              Harm.LOSS, site, text + " A fenced container skips the rest of its poll.")
          : Grounds.open(Doubt.LOSS, site, text, OWN_ID)
              .reportedBy("fixed-transactional-id-with-replicas");
    } else if (deployment != null
        && !producer.framework().takesCheckpoints()
        && identity.followsGroupId(producer.module(), application)) {
      return Grounds.open(
              Doubt.LOSS,
              site,
              "%s instances in one consumer group share the transactional id '%s' and fence each other."
                  .formatted(deployment.instances(), id.display()),
              OWN_ID)
          .reportedBy("fixed-transactional-id-with-replicas");
    } else if (id.isConstantInProcess()
        && (hasCopies(producer) || isUsedByOthers(producer, identity))) {
      return Grounds.open(
              Doubt.LOSS,
              site,
              "Several producers can have the transactional id '%s' and fence each other."
                  .formatted(id.display()),
              OWN_ID)
          .reportedBy("transactional-id-shared-in-process", "transactional-id-reused-across-files");
    }
    Optional<Peers.Fact<Service.Id>> peer =
        application.peers().sharing(Service.Id.of(producer, identity)).findFirst();
    if (peer.isPresent()) {
      return Grounds.open(
              Doubt.LOSS,
              site,
              "'%s' also has the transactional id '%s', and the two can fence each other."
                  .formatted(peer.get().service(), id.display()),
              OWN_ID)
          .reportedBy("transactional-id-reused-across-files");
    }
    if (identity.fencing() == TransactionalIdentity.Fencing.BY_SHARED_ID && differsByInstance(id)) {
      return Grounds.open(
          Doubt.DUPLICATE,
          site,
          "This prefix differs between instances, so after a rebalance nothing fences the old owner of a partition.",
          "Before Spring Kafka 2.6, and with EOSMode.V1, give listeners the same prefix in all instances.");
    }
    if (identity.fencing() == TransactionalIdentity.Fencing.UNTRACED) {
      return Grounds.assumed(
          site, "Each container with this prefix has a transactional id for each partition.");
    }
    return id.hasPart(Value.PerInstance.class) || id.hasPart(Value.Random.class)
        ? Grounds.NONE
        : Grounds.assumed(
            site,
            "No two running instances share the transactional id '%s'.".formatted(id.display()));
  }

  private static boolean differsByInstance(Value id) {
    if (id instanceof Value.Composite composite) {
      return composite.parts().stream().anyMatch(TransactionalIds::differsByInstance);
    }
    return id instanceof Value.PerInstance part
        ? !part.evidence().equals(Provenance.PER_PARTITION)
        : id.hasPart(Value.PerInstance.class) || id.hasPart(Value.Random.class);
  }

  /** Each main method of a module submits a job of its own, whose tasks share its prefix. */
  private boolean hasCopies(Producer producer) {
    return byCreation.getOrDefault(producer.creation(), List.of(producer)).stream()
        .anyMatch(seen ->
            seen.module().equals(producer.module())
                && seen.identities().equals(producer.identities())
                && (seen.copies() instanceof Copies.Several
                    || (seen.framework().takesCheckpoints() && seen.programs().size() > 1)));
  }

  /** Programs with their own main methods in one module are taken to be alternatives. */
  private boolean isUsedByOthers(Producer producer, TransactionalIdentity identity) {
    return byId.getOrDefault(identity.value().display(), List.of()).stream()
        .anyMatch(other ->
            other.module().equals(producer.module())
                ? runTogether(producer, other) && isAnother(producer, other)
                : identity.value().text().isPresent());
  }

  private static boolean isAnother(Producer one, Producer other) {
    return !one.creation().equals(other.creation())
        || Collections.disjoint(one.identities(), other.identities());
  }

  private static boolean runTogether(Producer one, Producer other) {
    return one.framework().takesCheckpoints()
        || (one.programs().isEmpty() && other.programs().isEmpty())
        || !Collections.disjoint(one.programs(), other.programs());
  }
}
