package dev.eoslint.analyzer.lint.account;

import dev.eoslint.analyzer.analysis.UnattachedSetting;
import dev.eoslint.analyzer.model.ApplicationModule;
import dev.eoslint.analyzer.model.MainSetting;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Accounts for the settings that lie outside the jar, in files and on servers that were not read.
 */
record OutsideItems(List<UnattachedSetting> open) {

  /** Takes the places that can matter. An id from outside can make its module transactional. */
  static OutsideItems of(List<UnattachedSetting> unattached, Set<ApplicationModule> transactional) {
    Set<ApplicationModule> possible = new HashSet<>(transactional);
    unattached.stream()
        .filter(
            each -> each.setting() == MainSetting.TRANSACTIONAL_ID && !each.onlyInTransactions())
        .forEach(each -> possible.addAll(each.modules()));
    return new OutsideItems(
        unattached.stream()
            .filter(each ->
                !each.onlyInTransactions() || !Collections.disjoint(each.modules(), possible))
            .toList());
  }

  /** Returns one item for each place. */
  Stream<CheckedItem> all() {
    return open.stream()
        .map(each ->
            new Items(MainCheck.of(each.setting()))
                .notChecked(each.site(), each.reason(), each.step()));
  }

  /** Returns whether one of the places may replace the setting of a check in a module. */
  boolean mayReplace(MainCheck check, ApplicationModule module) {
    return open.stream()
        .anyMatch(each -> MainCheck.of(each.setting()) == check && each.modules().contains(module));
  }
}
