package dev.eoslint.analyzer.lint.account;

import dev.eoslint.analyzer.model.ApplicationModule;
import dev.eoslint.analyzer.model.CoverageGap;
import dev.eoslint.analyzer.model.MainSetting;
import dev.eoslint.analyzer.model.PassGrounds;
import dev.eoslint.analyzer.project.Modules;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Accounts for the gaps that concern a whole transactional module, and no single client or call.
 *
 * @param gaps those of the modules with transactions
 */
record ModuleGaps(List<CoverageGap> gaps, Modules modules) {

  /** Returns the items for these gaps, except in a file that has one among {@code others}. */
  Stream<CheckedItem> beside(List<CheckedItem> others) {
    Set<String> accounted =
        others.stream().map(item -> item.site().file()).collect(Collectors.toSet());
    return Stream.concat(
        ofVersions(others),
        gaps.stream()
            .filter(gap -> gap.kind() == CoverageGap.Kind.UNKNOWN_SETTING)
            .filter(gap -> gap.pipelines().isEmpty() && !accounted.contains(gap.site().file()))
            .flatMap(gap ->
                Stream.of(MainSetting.values())
                    .map(setting -> new Items(MainCheck.of(setting)).notChecked(gap))));
  }

  /**
   * Returns one item for each module on an unsupported release that has passed on a default, which
   * that release need not have.
   */
  private Stream<CheckedItem> ofVersions(List<CheckedItem> others) {
    List<ApplicationModule> onDefaults =
        others.stream()
            .filter(item -> item.grounds().equals(Optional.of(PassGrounds.OfSetting.SAFE_DEFAULT)))
            .map(item -> modules.owning(item.site().file()))
            .toList();
    Map<ApplicationModule, CoverageGap> first = new LinkedHashMap<>();
    gaps.stream()
        .filter(gap -> gap.kind() == CoverageGap.Kind.UNSUPPORTED_VERSION)
        .filter(gap -> onDefaults.stream().anyMatch(modules.owning(gap.site().file())::includes))
        .forEach(gap -> first.putIfAbsent(modules.owning(gap.site().file()), gap));
    return first.values().stream().map(new Items(MainCheck.AUTO_COMMIT)::notChecked);
  }
}
