package dev.eoslint.rules.offsets;

import dev.eoslint.analyzer.model.Setting;
import dev.eoslint.analyzer.model.SettingResolver;
import dev.eoslint.analyzer.model.TransactionalOffsets;
import dev.eoslint.analyzer.model.Value;
import dev.eoslint.analyzer.rule.Change;
import dev.eoslint.analyzer.rule.FixIntent;
import dev.eoslint.analyzer.rule.Problem;
import dev.eoslint.rules.setting.Keys;
import java.util.List;
import java.util.Optional;

/** The automatic fix that passes the consumer's own group metadata along with its offsets. */
final class GroupMetadataFix {

  private GroupMetadataFix() {}

  /** Returns the fix for a call that is known to mean the group of the consumer that polls. */
  static FixIntent of(TransactionalOffsets offsets) {
    return FixIntent.of(
        "Pass the consumer's groupMetadata()", new Change.UseGroupMetadata(offsets.site()));
  }

  /**
   * Adds the fix to the problem of a call that names its group. Offsets that are stored under
   * another group than before would start anew.
   */
  static Problem addTo(Problem problem, TransactionalOffsets offsets, Value group) {
    List<Optional<Value>> own =
        offsets.polled().stream()
            .flatMap(consumer -> consumer.configs().stream())
            .map(config -> SettingResolver.possible(config, Keys.GROUP_ID).map(Setting::value))
            .toList();
    if (!own.isEmpty()
        && own.stream().allMatch(id -> id.filter(it -> isSame(it, group)).isPresent())) {
      return problem.withIntent(of(offsets));
    }
    boolean differs =
        group.text().isPresent()
            && own.stream().anyMatch(id -> id.flatMap(Value::text).isPresent());
    return offsets.fromGroup() && !differs
        ? problem.withIntent(
            of(offsets)
                .withRisk(
                    "The sources do not show that the consumer is in the group that is named."))
        : problem;
  }

  private static boolean isSame(Value one, Value other) {
    return !one.hasPart(Value.Unknown.class) && one.sameMeaning(other);
  }
}
