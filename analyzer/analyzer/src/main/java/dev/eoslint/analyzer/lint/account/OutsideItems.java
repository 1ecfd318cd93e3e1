package dev.eoslint.analyzer.lint.account;

import dev.eoslint.analyzer.analysis.UnattachedSetting;
import dev.eoslint.analyzer.model.ApplicationModule;
import dev.eoslint.analyzer.model.MainSetting;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Accounts for the settings that lie outside the jar, in files and on servers that were not read.
 *
 * @param idle the servers of applications in which nothing shows a transaction
 */
record OutsideItems(List<UnattachedSetting> open, List<UnattachedSetting> idle) {

  /** Takes the places that can matter. An id in a file can make its module transactional. */
  static OutsideItems of(List<UnattachedSetting> unattached, Set<ApplicationModule> transactional) {
    Set<ApplicationModule> possible = new HashSet<>(transactional);
    unattached.stream()
        .filter(each -> each.setting() == MainSetting.TRANSACTIONAL_ID && !needsTransactions(each))
        .forEach(each -> possible.addAll(each.modules()));
    Predicate<UnattachedSetting> matters =
        each -> !needsTransactions(each) || !Collections.disjoint(each.modules(), possible);
    return new OutsideItems(
        unattached.stream().filter(matters).toList(),
        unattached.stream()
            .filter(each -> !matters.test(each) && !each.onlyInTransactions())
            .toList());
  }

  private static boolean needsTransactions(UnattachedSetting place) {
    return place.onlyInTransactions() || place.basis() == UnattachedSetting.Basis.OUT_OF_VIEW;
  }

  /** Returns one item for each place. */
  Stream<CheckedItem> all() {
    return Stream.concat(
        open.stream()
            .map(each ->
                new Items(MainCheck.of(each.setting()))
                    .notChecked(each.site(), each.reason(), each.step())),
        idle.stream()
            .map(each -> Items.IDS.setAside(each.site(), each.reason() + " " + each.step())));
  }

  /** Returns whether one of the places may replace the setting of a check in a module. */
  boolean mayReplace(MainCheck check, ApplicationModule module) {
    return open.stream()
        .anyMatch(each -> MainCheck.of(each.setting()) == check && each.modules().contains(module));
  }
}
