package dev.eoslint.analyzer.lint.account;

import dev.eoslint.analyzer.model.ApplicationModule;
import dev.eoslint.analyzer.model.CoverageGap;
import dev.eoslint.analyzer.model.PassGrounds;
import dev.eoslint.analyzer.project.Modules;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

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
            .filter(gap ->
                gap.kind() == CoverageGap.Kind.UNKNOWN_SETTING
                    && !gap.headline()
                    && gap.site().equals(item.site()))
            .findFirst();
    if (outside.mayReplace(item.check(), module)
        || isReplacedInAFile(item, module)
        || (doubt.isPresent() && failures(item.check(), module).findAny().isPresent())) {
      return Optional.empty();
    }
    return Optional.of(doubt.map(new Items(item.check())::notChecked).orElse(item));
  }

  /**
   * Returns whether a pass rests on a default, and a file of the module has a wrong value instead.
   */
  private boolean isReplacedInAFile(CheckedItem passed, ApplicationModule module) {
    return passed.grounds().equals(Optional.of(PassGrounds.OfSetting.SAFE_DEFAULT))
        && failures(passed.check(), module).anyMatch(failed -> !failed.site().isInCode());
  }

  private Stream<CheckedItem> failures(MainCheck check, ApplicationModule module) {
    return followed.stream()
        .filter(item ->
            item.check() == check
                && item.outcome() == CheckedItem.Outcome.FAILED
                && modules.owning(item.site().file()).equals(module));
  }
}
