package dev.eoslint.rules.identity;

import dev.eoslint.analyzer.model.FencingById;
import dev.eoslint.analyzer.model.KafkaApplication;
import dev.eoslint.analyzer.model.Producer;
import dev.eoslint.analyzer.model.SettingResolver;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.rule.FixIntent;
import dev.eoslint.analyzer.rule.Problem;
import dev.eoslint.rules.setting.Keys;
import java.util.List;
import java.util.Optional;

/**
 * The automatic fix for a constant id. It is never safe: only the user knows what names an
 * instance.
 */
final class PerInstanceId {

  private static final String TITLE = "Append the host name to the id";
  private static final String NEW_PODS =
      "HOSTNAME changes when a pod is replaced, so a transaction that a crash leaves open blocks read_committed consumers until transaction.timeout.ms. A StatefulSet avoids that.";

  private static final String KEEP_FOR_LISTENERS =
      "Keep this prefix, since only a shared one fences the listeners in this version or EOSMode. Give the template or manager that starts the other transactions one with HOSTNAME, by setTransactionIdPrefix().";

  private PerInstanceId() {}

  /** Adds the fix to {@code problem}, with the place to edit if that is another one. */
  static Problem offer(
      Problem problem,
      Identities.Identified identified,
      Identities identities,
      KafkaApplication application) {
    Problem located =
        identified.isSetElsewhere()
            ? problem.withRelated(identified.identity().assignment(), "sets the id")
            : problem;
    Optional<FencingById> fencing = identified.fencingById(application);
    if (fencing.isPresent()) {
      return located.withFix(
          fencing.get() == FencingById.SHARED_PREFIX ? KEEP_FOR_LISTENERS : fencing.get().advice());
    } else if (isCopiedToGroup(identified, application)) {
      return located.withFix(
          "group.id reads this value too, so first copy the current value there. "
              + IdentityText.perInstanceFix(identified, identities));
    }
    IdSuffix suffix = IdSuffix.of(identified, identities);
    boolean leavesTransactionsOpen =
        identities.renamingDeployment(identified).isPresent()
            && !RandomTransactionalId.toleratesNewIds(
                identified, RandomTransactionalId.producersFencedByGroup(application), application);
    if ((identified.isSetElsewhere() && isBlankInSomeProfile(identified.producer()))
        || identities.isSetForSeveralServices(identified)
        // The bare name of a pod would only turn this finding into one of random-transactional-id.
        || (leavesTransactionsOpen && !suffix.hasRandomDefault())) {
      return located;
    }
    return located.withIntent(
        FixIntent.of(TITLE, suffix.appendTo(identified))
            .withRisk(leavesTransactionsOpen ? NEW_PODS : risk(suffix)));
  }

  /**
   * Adds a fix that numbers the producers of one process, if each sets the id in a place of its
   * own.
   */
  static Problem offerNumbers(
      Problem problem,
      Identities.Identified identified,
      Identities identities,
      KafkaApplication application) {
    List<Identities.Identified> twins = identities.equalTo(identified);
    List<Site> places =
        twins.stream().map(each -> each.identity().assignment()).distinct().sorted().toList();
    if (places.size() < 2
        || places.size() < twins.size()
        || twins.stream().anyMatch(each -> each.fencingById(application).isPresent())
        || identities.isSetForSeveralServices(identified)
        || isBlankInSomeProfile(identified.producer())) {
      return problem;
    }
    return twins.stream()
        .filter(each -> each.identity().site().equals(identified.identity().site()))
        .map(each -> {
          IdSuffix suffix =
              IdSuffix.of(each, identities)
                  .withNumber(places.indexOf(each.identity().assignment()) + 1);
          return FixIntent.of(
                  "Give each producer of each instance its own id", suffix.appendTo(each))
              .withRisk(risk(suffix));
        })
        .reduce(FixIntent::and)
        .map(problem::withIntent)
        .orElse(problem);
  }

  /** A suffix would put each instance into a group of its own, and each would read all records. */
  private static boolean isCopiedToGroup(
      Identities.Identified identified, KafkaApplication application) {
    Site id = identified.identity().assignment();
    return application.consumers().stream()
        .filter(consumer -> consumer.module().equals(identified.module()))
        .flatMap(consumer -> SettingResolver.possible(consumer, Keys.GROUP_ID))
        .map(group -> group.value().origins())
        .anyMatch(origins ->
            origins.stream().anyMatch(id::contains)
                && !id.contains(origins.get(origins.size() - 1)));
  }

  /** A suffix in the code would turn transactions on in that profile. */
  private static boolean isBlankInSomeProfile(Producer producer) {
    return SettingResolver.idsOf(producer).stream()
        .anyMatch(id -> id.text().equals(Optional.of("")));
  }

  private static String risk(IdSuffix suffix) {
    return "HOSTNAME has to differ between instances, and should survive a restart, as in a StatefulSet. "
        + (suffix.hasRandomDefault()
            ? "Where it is not set, each start gets a random id."
            : "Instances that do not have it still share one id.");
  }
}
