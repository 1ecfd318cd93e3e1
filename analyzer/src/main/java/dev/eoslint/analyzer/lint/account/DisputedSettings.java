package dev.eoslint.analyzer.lint.account;

import dev.eoslint.analyzer.model.ApplicationModule;
import dev.eoslint.analyzer.model.CoverageGap;
import dev.eoslint.analyzer.project.Modules;
import java.util.List;
import java.util.Optional;

/**
 * Withdraws the pass of a setting that something outside the model disputes.
 *
 * @param followed the items of the model
 */
record DisputedSettings(
    Modules modules, OutsideItems outside, List<CheckedItem> followed, List<CoverageGap> gaps) {

  /**
   * Returns what is left of an item that has passed on a setting. It goes if an unread file may
   * replace the value, or another profile fails, since those have the item. A gap on the setting
   * leaves it not checked.
   */
  Optional<CheckedItem> unlessDisputed(CheckedItem item) {
    if (item.outcome() != CheckedItem.Outcome.PASSED || item.check() == MainCheck.EFFECTS) {
      return Optional.of(item);
    }
    ApplicationModule module = modules.owning(item.site().file());
    Optional<CoverageGap> doubt =
        gaps.stream()
            .filter(
                gap ->
                    gap.kind() == CoverageGap.Kind.UNKNOWN_SETTING
                        && !gap.headline()
                        && gap.site().equals(item.site()))
            .findFirst();
    if (outside.mayReplace(item.check(), module)
        || (doubt.isPresent() && fails(item.check(), module))) {
      return Optional.empty();
    }
    return Optional.of(doubt.map(new Items(item.check())::notChecked).orElse(item));
  }

  private boolean fails(MainCheck check, ApplicationModule module) {
    return followed.stream()
        .anyMatch(
            item ->
                item.check() == check
                    && item.outcome() == CheckedItem.Outcome.FAILED
                    && modules.owning(item.site().file()).equals(module));
  }
}
